import { exact } from "#src/core/engine/model/accuracy.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import { formatNumber } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { latencyDigits } from "#src/core/util/precision.ts";
import { type MetricDefinition, metricsOf, trafficEquations } from "./metric-definition.ts";

export const percentileFormula =
  "A percentile of the combined latency distribution: sequential calls add up, parallel calls count the slowest, and branches count by their probability";

type LatencyContribution = JourneyReport["breakdown"][number];

export const hopMetrics = metricsOf<LatencyContribution>()({
  visits: {
    title: "visits",
    unit: "number",
    formula: "Mean sync visits per successful request: calls × probabilities × attempts along the path",
    exactness: trafficEquations,
  },
  serviceMs: {
    title: "service time",
    shortTitle: "Service time",
    unit: "time",
    formula: "visits × (service time + fixed delay)",
    exactness: exact("Service demand law", "Lazowska et al. 1984, ch. 3"),
  },
  waitMs: {
    title: "queueing delay",
    shortTitle: "Queueing",
    unit: "queueDelay",
    nullText: "Unbounded",
    formula: "visits × the component's mean queueing delay, including failed attempts",
    exactness: ({ node }, { nodes }) => itemById(nodes, node)?.exactness,
  },
  networkMs: {
    title: "network time",
    shortTitle: "Network",
    unit: "time",
    formula: "The sum over incoming connections of calls × round-trip time",
  },
});

export const latencyTargetMetric: MetricDefinition<JourneyReport["targets"][number]> = {
  title: ({ percentile }) => `p${formatNumber(percentile, { digits: 5 })} latency vs. SLO`,
  unit: "time",
  read: ({ actualMs }) => actualMs,
  precision: (target) => latencyDigits(target.actualMs, [target]),
  formula: `${percentileFormula}. A failed request misses any latency SLO.`,
};
