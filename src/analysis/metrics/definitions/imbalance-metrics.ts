import { exact } from "#src/core/engine/model/accuracy.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import { metricsOf } from "./metric-definition.ts";

export const imbalanceMetrics = metricsOf<NonNullable<NodeReport["imbalance"]>>()({
  busiestOverMean: {
    title: "peak-to-mean instance load",
    shortTitle: "Busiest instance",
    unit: "multiple",
    formula: "the busiest instance's fraction of requests × instances",
    exactness: exact("Load distribution across instances", "The design's keys, weights, or hash ring"),
  },
});
