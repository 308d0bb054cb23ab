import type { NodeReport } from "#src/core/results/analysis-report.ts";
import { formatCount, formatMultiple, formatRateOf } from "#src/core/util/format.ts";
import { findReportedNode } from "./element-lookup.ts";
import type { Explanation, ExplanationContext } from "./explanation.ts";
import { buildExplanation, exact, type MetricDefinition } from "./metric-definition.ts";

type ImbalancedNode = NodeReport & { readonly imbalance: NonNullable<NodeReport["imbalance"]> };

/** Fields shared by the metrics that describe a typical random hash ring instead of this design's ring. */
const randomRingBase = {
  unit: "multiple",
  formula: "The distribution of load if each of n instances has v virtual nodes at random positions on the ring",
  substituted: ({ imbalance: { busiestOverMean, expectedOverMean, range99OverMean } }: ImbalancedNode) =>
    `This ring's peak-to-mean load is ${formatMultiple(busiestOverMean)}. Random rings average ${formatMultiple(expectedOverMean)}, and 99% of their instances get ${formatMultiple(range99OverMean?.[0])} to ${formatMultiple(range99OverMean?.[1])} the mean load.`,
  exactness: exact("Load distribution on a consistent hash ring: Beta(v, (n − 1)v)", "Karger et al. 1997"),
} as const;

export const imbalanceMetrics = {
  busiestOverMean: {
    title: "peak-to-mean instance load",
    shortTitle: "Busiest instance",
    unit: "multiple",
    read: ({ imbalance }) => imbalance.busiestOverMean,
    formula: "s = busiest instance's fraction of requests × instances",
    substituted: ({ arrivalsPerSecond, instances, imbalance }) => {
      const meanPerSecond = arrivalsPerSecond / (instances ?? 1);
      return `${formatRateOf(imbalance.busiestOverMean * meanPerSecond)} on the busiest of ${formatCount(instances ?? 1)} instances (mean: ${formatRateOf(meanPerSecond)})`;
    },
  },
  expectedOverMean: {
    ...randomRingBase,
    title: "expected peak-to-mean load on a random ring",
    read: ({ imbalance }) => imbalance.expectedOverMean,
  },
  "range99OverMean.low": {
    ...randomRingBase,
    title: "relative instance load, low end of the 99% range",
    read: ({ imbalance }) => imbalance.range99OverMean?.[0] ?? null,
  },
  "range99OverMean.high": {
    ...randomRingBase,
    title: "relative instance load, high end of the 99% range",
    read: ({ imbalance }) => imbalance.range99OverMean?.[1] ?? null,
  },
} as const satisfies Readonly<Record<string, MetricDefinition<ImbalancedNode>>>;

/**
 * Explains load imbalance across a node's instances. Returns null if the load is even, or for a ring metric without a
 * hash ring.
 */
export function explainImbalance(
  context: ExplanationContext,
  id: string,
  name: keyof typeof imbalanceMetrics,
): Explanation | null {
  const component = findReportedNode(context, id);
  if (component === null || component.report.imbalance === null) return null;
  const row: ImbalancedNode = { ...component.report, imbalance: component.report.imbalance };
  const metric: MetricDefinition<ImbalancedNode> = imbalanceMetrics[name];
  if (metric.read(row) === null) return null;
  return buildExplanation(context, metric, {
    ...component,
    row,
    values: [{ symbol: "n", meaning: "active instances", value: formatCount(row.instances ?? 1) }],
    settings: ["instances", "instanceWeights", "dispatch", "keys", "keySkew"],
    exactness: exact("Load distribution across instances", "The design's keys, weights, or hash ring"),
  });
}
