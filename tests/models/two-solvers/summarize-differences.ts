import type { SimulatedMetricName } from "#src/analysis/metrics/simulation/simulation-comparison.ts";
import type { SolverDifferenceRow, SolverDifferences } from "../accuracy/published/solver-differences.ts";
import {
  ALLOWED_PERCENT,
  ALLOWED_TYPICAL_ERRORS,
  type SolverComparison,
  type SolverMetric,
} from "./compare-solvers.ts";

const metricGroups: readonly (readonly [name: string, figures: readonly SimulatedMetricName[]])[] = [
  ["Throughput", ["offeredPerSecond", "completedPerSecond"]],
  ["Arrival and call rates", ["arrivalsPerSecond", "callsPerSecond"]],
  ["Error rate", ["errorRate"]],
  ["Rejection rate", ["rejectedPerSecond"]],
  ["Utilization", ["utilization"]],
  ["Mean queueing delay", ["waitMean"]],
  ["Queue length", ["queueLength"]],
  ["Mean component latency", ["residenceMean"]],
  ["Hit ratio", ["hitRatio"]],
  ["Mean latency", ["mean"]],
  ["p50 latency", ["p50"]],
  ["p95 latency", ["p95"]],
  ["p99 latency", ["p99"]],
  ["Other percentiles", ["p90", "p999", "waitP99", "residenceP99"]],
];

const styleNames: Readonly<Record<string, string>> = {
  plain: "No special features",
  joined: "Parallel calls",
  protected: "Timeouts, retries, and hedging",
  looping: "Call loops",
  holding: "Blocking I/O",
  waiting: "Processor sharing, abandonment, and contention",
  pooled: "Connection pools and bandwidth",
  guarded: "Circuit breakers",
  limited: "Rate limits",
  flowing: "Messaging, batching, replication, and autoscaling",
  keyed: "Key-based caching and sharding",
  crowded: "Fixed number of users",
};

export interface NamedSolution {
  readonly name: string;
  readonly solved: SolverComparison;
  /** Behavior in the design that the analysis doesn't model. */
  readonly unmodeled: readonly string[];
}

interface DesignMetric {
  readonly design: string;
  readonly style: string;
  readonly metric: SolverMetric;
}

/**
 * Summarizes how far the analysis and the simulation differ: percentiles by metric and design style, and designs over
 * the tolerance.
 */
export function summarizeSolverDifferences(solutions: readonly NamedSolution[]): SolverDifferences {
  const compared = solutions.filter(({ solved }) => solved.metrics.length > 0);
  const named = new Set<SimulatedMetricName>(metricGroups.flatMap(([, metrics]) => metrics));
  const found = compared.flatMap(({ name, solved: { style, metrics } }) =>
    metrics.filter(({ metric }) => named.has(metric)).map((metric): DesignMetric => ({ design: name, style, metric })),
  );
  return {
    designs: compared.length,
    cases: found.length,
    allowedTypicalErrors: ALLOWED_TYPICAL_ERRORS,
    allowedPercent: ALLOWED_PERCENT,
    allowedCases: found.filter(({ metric }) => metric.isAllowed).length,
    beyond: compared.flatMap(({ name, solved, unmodeled }) => {
      const [worst] = solved.metrics
        .filter(({ isAllowed }) => !isAllowed)
        .sort((first, second) => second.differencePercent - first.differencePercent);
      if (worst === undefined) return [];
      return [
        {
          design: name,
          worstPercent: roundToThreeDigits(worst.differencePercent),
          where: `${metricLabel(worst.metric)} of ${worst.subject} (${formatResults(worst)})`,
          leftOut: unmodeled,
        },
      ];
    }),
    byFigure: metricGroups.flatMap(([name, metrics]) =>
      rowOf(
        name,
        found.filter(({ metric }) => metrics.includes(metric.metric)),
      ),
    ),
    byStyle: Object.entries(styleNames).flatMap(([style, name]) =>
      rowOf(
        name,
        found.filter((entry) => entry.style === style),
      ),
    ),
  };
}

function rowOf(name: string, found: readonly DesignMetric[]): readonly SolverDifferenceRow[] {
  const sorted = [...found].sort((first, second) => first.metric.differencePercent - second.metric.differencePercent);
  const last = sorted[sorted.length - 1];
  if (last === undefined) return [];
  const percentileAt = (fraction: number): number =>
    roundToThreeDigits(sorted[Math.floor(fraction * (sorted.length - 1))]?.metric.differencePercent ?? Number.NaN);

  return [
    {
      name,
      cases: sorted.length,
      withinIntervalPercent: roundToThreeDigits(
        (100 * found.filter(({ metric }) => metric.beyondPercent === 0).length) / found.length,
      ),
      medianPercent: percentileAt(0.5),
      p90Percent: percentileAt(0.9),
      p99Percent: percentileAt(0.99),
      worstPercent: percentileAt(1),
      worstCase: `${last.design}, ${last.metric.subject} (${formatResults(last.metric)})`,
    },
  ];
}

function formatResults({ theory, measured }: SolverMetric): string {
  const format = (value: number): string => value.toLocaleString("en-US", { maximumSignificantDigits: 3 });
  return `analysis ${format(theory)}, simulation ${format(measured)}`;
}

function metricLabel(metric: SimulatedMetricName): string {
  return (metricGroups.find(([, metrics]) => metrics.includes(metric))?.[0] ?? metric).toLowerCase();
}

function roundToThreeDigits(value: number): number {
  return Number(value.toPrecision(3));
}
