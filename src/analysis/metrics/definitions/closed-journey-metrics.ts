import { exact } from "#src/core/engine/model/accuracy.ts";
import type { ClosedJourneyReport } from "#src/core/results/closed-journey-report.ts";
import { metricsOf } from "./metric-definition.ts";

const asymptotic = exact("Asymptotic bounds of a closed network", "Muntz and Wong 1974; Lazowska et al. 1984, ch. 5");

/** Metrics of a journey that has a fixed number of users instead of a rate. */
export const closedJourneyMetrics = metricsOf<ClosedJourneyReport>()({
  users: {
    title: "users",
    unit: "number",
    formula: "the journey's users × load",
  },
  saturationUsers: {
    title: "users at saturation",
    unit: "number",
    read: ({ bounds }) => bounds?.saturationUsers ?? null,
    formula: "the bottleneck's capacity × (think time + latency without queueing)",
    exactness: asymptotic,
  },
  maxPerSecond: {
    title: "upper bound on throughput",
    unit: "rate",
    read: ({ bounds }) => bounds?.maxPerSecond ?? null,
    formula: "The lower of the bottleneck's capacity and users / (think time + latency without queueing)",
    exactness: asymptotic,
  },
});
