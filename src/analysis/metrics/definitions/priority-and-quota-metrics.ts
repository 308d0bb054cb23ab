import type { PriorityReport, QuotaReport } from "#src/core/results/traffic-control-reports.ts";
import { metricsOf, trafficEquations } from "./metric-definition.ts";

export const priorityMetrics = metricsOf<PriorityReport>()({
  arrivalsPerSecond: {
    title: "arrival rate",
    unit: "rate",
    formula: "The sum of the visit rates of the journeys with this priority",
    exactness: trafficEquations,
  },
  completedPerSecond: {
    title: "throughput",
    unit: "rate",
    formula: "This priority's arrival rate, limited by the servers and queue slots that higher priorities leave free",
  },
  "waitMs.mean": {
    title: "mean queueing delay",
    shortTitle: "Queueing (mean)",
    unit: "queueDelay",
    nullText: "unbounded",
    read: ({ waitMs }) => waitMs.mean,
    formula:
      "time until a server is free / ((1 − utilization from higher priorities) × (1 − utilization including this priority)). A queue that rejects requests uses Little's law on the queue length that this priority adds.",
  },
  "waitMs.p99": {
    title: "p99 queueing delay",
    shortTitle: "Queueing (p99)",
    unit: "queueDelay",
    nullText: "unbounded",
    read: ({ waitMs }) => waitMs.p99,
    formula: "p99 of the queued work of equal or higher priority, plus later arrivals that overtake the request",
  },
});

export const quotaMetrics = metricsOf<QuotaReport>()({
  refusedShare: {
    title: "per-user quota rejection rate",
    shortTitle: "Rejection rate",
    unit: "share",
    formula:
      "The probability that a user is over the quota, averaged over users and weighted by their request rates, which follow the skew",
  },
  refusedPerSecond: {
    title: "requests over the per-user quota",
    shortTitle: "Rejected",
    unit: "rate",
    formula: "the journey's request rate at this component × rejection rate",
  },
  usersOver: {
    title: "users over quota",
    shortTitle: "Users over quota",
    unit: "rounded",
    formula:
      "The users whose mean request rate exceeds the quota, at this load. Other users reach it only occasionally.",
  },
});
