import { nodeName } from "#src/core/design/names.ts";
import type { ClosedBounds } from "#src/core/engine/closed-network/throughput-bounds.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import type { ClosedJourneyReport } from "#src/core/results/closed-journey-report.ts";
import { formatDurationMs, formatNumber, formatRate } from "#src/core/util/format.ts";
import { findReportedJourney } from "./element-lookup.ts";
import type { Explanation, ExplanationContext } from "./explanation.ts";
import { buildExplanation, byDefinition, exact, type MetricDefinition } from "./metric-definition.ts";

type ClosedJourney = JourneyReport & { readonly closed: ClosedJourneyReport };

const asymptotic = exact("Asymptotic bounds of a closed network", "Muntz and Wong 1974; Lazowska et al. 1984, ch. 5");
const balanced = exact(
  "Balanced-job bounds of a closed network of exponential single servers",
  "Zahorjan, Sevcik, Eager, and Galler 1982; Lazowska et al. 1984, table 5.2",
);

/** Returns the assumption row for a journey that has a fixed number of users instead of a rate. */
export function usersAssumption({ users, thinkTimeMs }: ClosedJourneyReport): Explanation["assumptions"][number] {
  return {
    setting: "Users and think time",
    value: `${formatNumber(users)} users, ${formatDurationMs(thinkTimeMs)} think time`,
    source: "set in this design, multiplied by the load",
    isDefault: false,
  };
}

type RateFormula = Pick<MetricDefinition<JourneyReport>, "formula" | "substituted" | "exactness">;

/** Formulas that replace the usual rate formulas if a journey has a fixed number of users. */
export const closedRateFormulas: Readonly<Record<string, RateFormula>> = {
  offeredPerSecond: {
    formula: "X = N / (Z + R), because each user waits for the response and the think time before the next request",
    substituted: ({ offeredPerSecond, closed, latencyMs }) =>
      `${formatRate(offeredPerSecond)} = ${formatNumber(closed?.users)} / (${formatDurationMs(closed?.thinkTimeMs)} + ${formatDurationMs(latencyMs.mean)})`,
    exactness: ({ errorRate, exactness }) =>
      errorRate === 0 ? exact("Little's law for one user cycle", "Little 1961") : exactness,
  },
  maxPerSecond: {
    formula: "1 / D_max, the bottleneck's capacity, regardless of the number of users",
    substituted: ({ bottleneck, closed }, context) =>
      bottleneck === null
        ? "No component limits this journey"
        : `${nodeName(context.design, bottleneck)} is the bottleneck. Users at saturation: ${formatSaturationUsers(closed, "no limit")}`,
    exactness: asymptotic,
  },
};

const formatSaturationUsers = (closed: ClosedJourneyReport | null, fallback: string): string => {
  const users = closed?.bounds?.saturationUsers ?? null;
  return users === null ? fallback : formatNumber(users);
};

export function closedJourneySymbols({ closed, latencyMs }: JourneyReport, _context: ExplanationContext) {
  return [
    { symbol: "N", meaning: "users at this load", value: formatNumber(closed?.users) },
    { symbol: "Z", meaning: "mean think time", value: formatDurationMs(closed?.thinkTimeMs) },
    { symbol: "R", meaning: "mean latency", value: formatDurationMs(latencyMs.mean) },
    {
      symbol: "X ≤",
      meaning: "asymptotic throughput bound",
      value: formatRate(closed?.bounds?.asymptotic.throughputPerSecond.most),
    },
    {
      symbol: "N*",
      meaning: "users at saturation",
      value: formatSaturationUsers(closed, "no limit"),
    },
  ];
}

/**
 * Formulas that bound a user's cycle time (pause Z plus response time), and when each applies. Throughput is N users /
 * cycle time, and latency is cycle time − Z.
 */
const cycles = {
  "asymptotic.least": ["(N · D + Z)", "a request queues behind every other user at every component"],
  "asymptotic.most": ["max(D + Z, N · D_max)", "no request queues, or the bottleneck is always busy"],
  "balancedJob.least": [
    "(D + Z + (N − 1) · D_max / (1 + Z / (N · D)))",
    "all components are as slow as the bottleneck",
  ],
  "balancedJob.most": ["max(N · D_max, D + Z + (N − 1) · D_mean / (1 + Z / D))", "all components are equally slow"],
} as const;

type Bounds = "asymptotic" | "balancedJob";
type BoundSide = "least" | "most";

/** Defines a lower or upper bound on throughput or mean latency that is valid for any service time distribution. */
function boundMetric(
  bounds: Bounds,
  quantity: "throughputPerSecond" | "responseMs",
  side: BoundSide,
): MetricDefinition<ClosedJourney> {
  const isRate = quantity === "throughputPerSecond";
  // The longest time per request gives the lower bound on throughput and the upper bound on latency.
  const rateSide = isRate ? side : side === "least" ? "most" : "least";
  const [cycle, condition] = cycles[`${bounds}.${rateSide}`];
  return {
    title: `${side === "least" ? "lower" : "upper"} bound on ${isRate ? "throughput" : "mean latency"}${bounds === "balancedJob" ? " (balanced jobs)" : ""}`,
    unit: isRate ? "rate" : "time",
    read: ({ closed }) => closed.bounds?.[bounds]?.[quantity][side] ?? null,
    formula: `${isRate ? "X" : "R"} ${side === "least" ? "≥" : "≤"} ${isRate ? `N / ${cycle}` : `${cycle} − Z`} (assuming ${condition})`,
    substituted: ({ closed, offeredPerSecond, latencyMs }) => {
      const { users, thinkTimeMs } = closed;
      const rate = closed.bounds?.[bounds]?.throughputPerSecond[rateSide] ?? Number.NaN;
      const cycleText = formatDurationMs((users / rate) * 1000);
      return isRate
        ? `${formatRate(rate)} = ${formatNumber(users)} / ${cycleText} (actual: ${formatRate(offeredPerSecond)})`
        : `${formatDurationMs(closed.bounds?.[bounds]?.responseMs[side])} = ${cycleText} − ${formatDurationMs(thinkTimeMs)} (actual: ${formatDurationMs(latencyMs.mean)})`;
    },
    exactness: bounds === "asymptotic" ? asymptotic : balanced,
  };
}

export const closedJourneyMetrics = {
  users: {
    title: "users",
    unit: "number",
    read: ({ closed }) => closed.users,
    formula: "N = journey users × load",
    substituted: ({ closed: { users } }, { report: { load } }) =>
      `${formatNumber(users)} = ${formatNumber(users / load)} × ${formatNumber(load)}`,
    exactness: byDefinition,
  },
  throughputPerSecond: {
    title: "throughput",
    unit: "rate",
    read: ({ closed }) => closed.throughputPerSecond,
    formula: "X = N / (Z + R), because each user waits for the response and the think time before the next request",
    ...closedRateFormulas["offeredPerSecond"],
    values: closedJourneySymbols,
  },
  saturationUsers: {
    title: "users at saturation",
    unit: "number",
    read: ({ closed }) => closed.bounds?.saturationUsers ?? null,
    formula: "N* = (D + Z) / D_max, the number of users that would saturate the bottleneck if no request queued",
    substituted: ({ closed }) => {
      const cycle = closed.bounds === null ? null : cycleOf(closed, closed.bounds);
      return cycle === null || cycle.bottleneckMs === null
        ? "No component limits this journey."
        : `${formatSaturationUsers(closed, "")} = ${formatDurationMs(cycle.unqueuedMs)} / ${formatDurationMs(cycle.bottleneckMs)}`;
    },
    exactness: asymptotic,
  },
  "asymptotic.throughputPerSecond.least": boundMetric("asymptotic", "throughputPerSecond", "least"),
  "asymptotic.throughputPerSecond.most": boundMetric("asymptotic", "throughputPerSecond", "most"),
  "asymptotic.responseMs.least": boundMetric("asymptotic", "responseMs", "least"),
  "asymptotic.responseMs.most": boundMetric("asymptotic", "responseMs", "most"),
  "balancedJob.throughputPerSecond.least": boundMetric("balancedJob", "throughputPerSecond", "least"),
  "balancedJob.throughputPerSecond.most": boundMetric("balancedJob", "throughputPerSecond", "most"),
  "balancedJob.responseMs.least": boundMetric("balancedJob", "responseMs", "least"),
  "balancedJob.responseMs.most": boundMetric("balancedJob", "responseMs", "most"),
} as const satisfies Readonly<Record<string, MetricDefinition<ClosedJourney>>>;

/** Explains a journey's user count, throughput, or bounds. Returns null unless it has a fixed number of users. */
export function explainClosedJourney(
  context: ExplanationContext,
  id: string,
  name: keyof typeof closedJourneyMetrics,
): Explanation | null {
  const found = findReportedJourney(context, id);
  const closed = found?.report.closed ?? null;
  if (found === null || closed === null) return null;
  const row: ClosedJourney = { ...found.report, closed };
  const metric: MetricDefinition<ClosedJourney> = closedJourneyMetrics[name];
  if (name.includes(".") && metric.read(row) === null) return null;
  return buildExplanation(context, metric, {
    row,
    name: found.name,
    values: cycleSymbols(closed),
    assume: () => [usersAssumption(closed)],
    exactness: byDefinition,
  });
}

/**
 * Recovers the time per request without queueing (D + Z) and the bottleneck's service demand (D_max) from the upper
 * throughput bound, N / max(D + Z, N · D_max).
 */
function cycleOf(
  { users }: ClosedJourneyReport,
  { asymptotic: { throughputPerSecond }, saturationUsers }: ClosedBounds,
): { readonly unqueuedMs: number; readonly bottleneckMs: number | null } {
  const minCycleMs = (users / throughputPerSecond.most) * 1000;
  if (saturationUsers === null) return { unqueuedMs: minCycleMs, bottleneckMs: null };
  const unqueuedMs = users <= saturationUsers ? minCycleMs : (saturationUsers * minCycleMs) / users;
  return { unqueuedMs, bottleneckMs: unqueuedMs / saturationUsers };
}

function cycleSymbols(closed: ClosedJourneyReport): Explanation["values"] {
  const { users, thinkTimeMs, bounds } = closed;
  const cycle = bounds === null ? null : cycleOf(closed, bounds);
  return [
    { symbol: "N", meaning: "users at this load", value: formatNumber(users) },
    { symbol: "Z", meaning: "mean think time", value: formatDurationMs(thinkTimeMs) },
    ...(cycle === null
      ? []
      : [
          {
            symbol: "D + Z",
            meaning: "cycle time without queueing",
            value: formatDurationMs(cycle.unqueuedMs),
          },
          {
            symbol: "D_max",
            meaning: "service demand per request at the bottleneck, divided by its server count",
            value: formatDurationMs(cycle.bottleneckMs),
          },
        ]),
  ];
}
