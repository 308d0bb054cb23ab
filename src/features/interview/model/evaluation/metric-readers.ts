import { formatAmount, type MetricUnit } from "#src/analysis/metrics/definitions/metric-definition.ts";
import { limitsOf, maxLoadOf } from "#src/analysis/metrics/headline-metrics.ts";
import { formatRateAndLoad } from "#src/analysis/metrics/text/format-verdict.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import type { AnalysisReport, JourneyReport, NodeReport } from "#src/core/results/analysis-report.ts";
import { idsOf, indexById, minOf, sumBy } from "#src/core/util/collections.ts";
import { formatMoney } from "#src/core/util/format.ts";
import { digitsOfLimit } from "#src/core/util/format-limit.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { digitsAgainst, formatLatency } from "#src/core/util/precision.ts";
import type { QuestionMetricName, TestOfType } from "../questions/question.ts";
import type { AnalyzedDesign } from "./analyzed-design.ts";
import { declaredRolesIn, matchNodes, pathOf } from "./match-nodes.ts";

/** A metric value and the nodes and journeys that it comes from. */
interface MetricReading {
  /** Null if the metric grows without bound or never stabilizes. */
  readonly value: number | null;
  /** IDs of the nodes and journeys that the value comes from. Empty if the metric doesn't apply to this design. */
  readonly sourceIds: readonly string[];
}

interface MetricReader {
  readonly unit: MetricUnit;
  /** Describes the metric's value in words. For a journey's metric, the caller prefixes the journey name. */
  readonly describe: (amount: string, component?: string) => string;
  readonly read: (analyzed: AnalyzedDesign, journey: string | undefined, patterns: readonly string[]) => MetricReading;
}

const highest = (values: readonly (number | null)[]): number | null =>
  values.includes(null) ? null : Math.max(...values.flatMap((value) => value ?? []));

function journeyMetric(
  describe: MetricReader["describe"],
  unit: MetricUnit,
  read: (journey: JourneyReport) => number | null,
): MetricReader {
  return {
    describe,
    unit,
    read: ({ report }, id) => {
      const journey = itemById(report.journeys, id);
      return journey === undefined ? { value: null, sourceIds: [] } : { value: read(journey), sourceIds: [journey.id] };
    },
  };
}

const latencyMetric = (percentile: "p50" | "p95" | "p99"): MetricReader =>
  journeyMetric(
    (time) => `${percentile} latency is ${time}`,
    "time",
    ({ latencyMs }) => latencyMs[percentile],
  );

function nodeMetric(
  describe: MetricReader["describe"],
  unit: MetricUnit,
  read: (node: NodeReport, analyzed: AnalyzedDesign) => number | null | undefined,
  aggregate: (values: readonly (number | null)[]) => number | null = highest,
): MetricReader {
  return {
    describe,
    unit,
    read: (analyzed, _, patterns) => {
      const matches = indexById(matchNodes(analyzed, patterns));
      const readings = analyzed.report.nodes.flatMap((node) => {
        const value = matches.has(node.id) ? read(node, analyzed) : undefined;
        return value === undefined ? [] : [{ id: node.id, value }];
      });
      return {
        value: readings.length === 0 ? null : aggregate(readings.map(({ value }) => value)),
        sourceIds: idsOf(readings),
      };
    },
  };
}

export const metricReaders: Readonly<Record<QuestionMetricName, MetricReader>> = {
  p50Ms: latencyMetric("p50"),
  p95Ms: latencyMetric("p95"),
  p99Ms: latencyMetric("p99"),
  availability: journeyMetric(
    (percentage) => `availability is ${percentage}`,
    "availability",
    ({ availability }) => availability,
  ),
  answered: journeyMetric(
    (percentage) => `success rate is ${percentage}`,
    "share",
    ({ outcome, offeredPerSecond }) =>
      outcome === null || offeredPerSecond === 0 ? null : 1 - sharesOf(outcome).failed,
  ),
  maxLoad: {
    describe: (multiple) => `The design saturates at ${multiple}`,
    unit: "limit",
    read: ({ report }) => ({
      // A design with no bottleneck can handle any load.
      value: report.isUnsolved === true ? null : (report.maxLoad ?? Number.POSITIVE_INFINITY),
      sourceIds: report.breaksFirst.slice(0, 1),
    }),
  },
  loadLimit: {
    describe: (limit) => `Max throughput is ${limit}`,
    unit: "limit",
    read: ({ report }) => {
      const { loadLimit } = limitsOf(report);
      const load = maxLoadOf(report) ?? loadLimit?.load ?? Number.POSITIVE_INFINITY;
      return {
        value: report.isUnsolved === true ? null : load,
        sourceIds: [loadLimit?.node ?? loadLimit?.journey].flatMap((id) => id ?? []),
      };
    },
  },
  monthlyCost: {
    describe: (money) => `The monthly cost is ${money}`,
    unit: "money",
    read: ({ report: { cost } }) => ({
      value: cost.monthlyTotal,
      sourceIds: cost.monthlyTotal === null ? [] : ["cost"],
    }),
  },
  visits: {
    describe: (visits, component = "it") =>
      `a request calls ${component} ${visits === "1" ? "once" : `${visits} times`} on average`,
    unit: "number",
    read: (analyzed, id, patterns) => {
      const journey = itemById(analyzed.report.journeys, id);
      const matches = indexById(matchNodes(analyzed, patterns));
      // In a sketch, a database's replicas belong to it, and async work counts for the question's own roles.
      const isMatch = (node: string): boolean =>
        matches.has(node) || (analyzed.sketch !== null && matches.has(ownerId(node)));
      const path = pathOf(analyzed, id);
      const later = declaredRolesIn(analyzed, patterns)
        .flatMap(({ nodes }) => nodes)
        .filter((node) => path?.laterNodes.includes(node) === true && !path.nodes.includes(node))
        .map((node) => ({ node, visits: 1 }));
      const visited = [...(journey?.breakdown.filter(({ node }) => isMatch(node)) ?? []), ...later];
      const value = sumBy(visited, ({ visits }) => visits);
      return { value, sourceIds: journey === undefined ? [] : [journey.id, ...visited.map(({ node }) => node)] };
    },
  },
  utilization: nodeMetric(
    (percentage, name) =>
      `The busiest component${name === undefined ? "" : `, ${name},`} is at ${percentage} utilization`,
    "utilization",
    (node) => (node.capacityPerSecond === null ? undefined : node.demandUtilization),
  ),
  capacityPerSecond: nodeMetric(
    (rate) => `The highest capacity is ${rate}`,
    "rate",
    (node) => node.capacityPerSecond ?? undefined,
  ),
  units: nodeMetric(
    (units) => `The lowest instance count is ${units}`,
    "count",
    ({ units }) => units,
    (values) => minOf(values, (value) => value ?? 0),
  ),
  lostWrites: nodeMetric(
    (writes) => `Acknowledged writes lost if one replica fails: ${writes}`,
    "count",
    ({ id }, { report }) => report.data.stores.find(({ node }) => node === id)?.oneLost.lostWrites,
  ),
  drainMs: nodeMetric(
    (time) => `The backlog drain time after a 1-minute outage is ${time}`,
    "time",
    ({ backlog }) => (backlog === null ? undefined : backlog.outageMinute.drainMs),
  ),
  stampedeCalls: nodeMetric(
    (calls) => `Origin calls when the hottest key expires: ${calls}`,
    "count",
    ({ cache }) => cache?.stampedeCalls,
  ),
};

export function describeMetricValue(
  test: TestOfType<"figure">,
  value: number | null,
  report: AnalysisReport,
  component?: string,
): string {
  const { unit } = metricReaders[test.figure];
  const describe = (amount: string): string => metricReaders[test.figure].describe(amount, component);
  if (value === null) return describe("unknown");
  if (value === Number.POSITIVE_INFINITY) return describe("unlimited");
  const bound = test.atMost ?? test.atLeast ?? 0;
  const limitDigits = digitsOfLimit(value, { digits: report.limitDigits, loads: [bound] });
  if (unit === "limit") return describe(formatRateAndLoad({ ...report, limitDigits }, value));
  const digits = unit === "money" ? digitsAgainst(formatMoney, value, bound, report.cost.digits) : undefined;
  return describe(unit === "time" ? formatLatency(value, [{ ms: bound }]) : formatAmount(unit, value, digits));
}
