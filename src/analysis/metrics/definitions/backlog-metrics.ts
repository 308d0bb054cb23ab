import type { BacklogReport } from "#src/core/results/data-report.ts";
import { fluidLimit, metricsOf } from "./metric-definition.ts";

export const backlogMetrics = metricsOf<BacklogReport>()({
  growthPerSecond: {
    title: "backlog growth",
    unit: "rate",
    formula: "arrival rate − max consumer throughput, or 0 if the consumers keep up",
    exactness: fluidLimit,
  },
  deadLettersPerSecond: {
    title: "dead-letter rate",
    unit: "rate",
    formula: "arrival rate × the probability that the first attempt and every retry fail",
    exactness: fluidLimit,
  },
  losesAfterMs: {
    title: "time to message loss",
    unit: "time",
    digits: 2,
    nullText: "never",
    formula:
      "The time until the growing backlog reaches the broker's message limit, or its oldest message outlasts the retention",
    exactness: fluidLimit,
  },
  idleInstances: {
    title: "idle consumers",
    unit: "count",
    formula: "instances − partitions, because a partition has at most one consumer",
  },
  losesAfterOutageMs: {
    title: "time to message loss in a consumer outage",
    unit: "time",
    digits: 2,
    nullText: "never",
    formula: "The lower of the broker's retention and its message limit / arrival rate",
    exactness: fluidLimit,
  },
});
