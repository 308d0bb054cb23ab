import type { CircuitBreakerReport } from "#src/core/results/traffic-control-reports.ts";
import { metricsOf, trafficEquations } from "./metric-definition.ts";

export const circuitBreakerMetrics = metricsOf<CircuitBreakerReport>()({
  refusedShare: {
    title: "circuit breaker rejection rate",
    shortTitle: "Rejected",
    unit: "share",
    formula: "The fraction of calls that arrive while the breaker is open or half-open, excluding its probes",
  },
  rejectedPerSecond: {
    title: "attempts rejected by the circuit breaker",
    shortTitle: "Rejected attempts",
    unit: "rate",
    formula: "call rate × rejection rate × (retries + 1), because every attempt of a rejected call is rejected",
  },
  failureRatio: {
    title: "error rate of allowed calls",
    shortTitle: "Error rate",
    unit: "share",
    formula: "The probability that an allowed call fails, times out, or is rejected by the callee",
    exactness: ({ failureRatio, exactness }) => (failureRatio === 0 ? trafficEquations : exactness),
  },
  meanClosedMs: {
    title: "mean time until the circuit breaker opens",
    shortTitle: "Time closed",
    unit: "time",
    formula:
      "The mean time from a counter reset until the breaker observes enough failures, consecutively or within the window. A breaker that flaps has no single value.",
  },
});
