import { exact } from "#src/core/engine/model/accuracy.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import type { MetricDefinitions } from "./metric-definition.ts";

export const imbalanceMetrics = {
  busiestOverMean: {
    title: "peak-to-mean instance load",
    shortTitle: "Busiest instance",
    unit: "multiple",
    read: ({ busiestOverMean }) => busiestOverMean,
    formula: "the busiest instance's fraction of requests × instances",
    exactness: exact("Load distribution across instances", "The design's keys, weights, or hash ring"),
  },
} satisfies MetricDefinitions<NonNullable<NodeReport["imbalance"]>>;
