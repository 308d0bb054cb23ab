import type { RateLimitReport } from "#src/core/results/analysis-report.ts";
import { byDefinition, metricsOf, trafficEquations } from "./metric-definition.ts";

const rejectionModels: Record<RateLimitReport["policy"], string> = {
  "token-bucket": "the token bucket is empty, from an M/D/1 queue bounded by the burst size",
  "leaky-bucket": "the leaky bucket is full, from an M/D/1 queue bounded by the burst size",
  "fixed-window": "the fixed window's limit is used up, for Poisson arrivals",
  "sliding-log": "the sliding log is full, from Erlang B",
  "sliding-counter": "the sliding window counter is at its limit, from Hayward's approximation of Erlang B",
};

const burstFormulas: Record<RateLimitReport["policy"], string> = {
  "token-bucket": "bucket size + rate limit × window: a full bucket plus the refill during the window",
  "leaky-bucket": "bucket size + 1: a full bucket plus the request in progress",
  "fixed-window": "2 × the limit per window: the full limit on each side of a window boundary",
  "sliding-log": "The limit per window, which applies regardless of when the window starts",
  "sliding-counter":
    "At most 2 × the limit per window − 1, because the estimate assumes that the previous window's requests were evenly spaced",
};

export const rateLimitMetrics = metricsOf<RateLimitReport>()({
  ratePerSecond: {
    title: "rate limit",
    shortTitle: "Rate limit",
    unit: "rate",
    formula: "The bucket's refill or drain rate, or the whole requests allowed per window / window length",
    exactness: byDefinition,
  },
  rejectedPerSecond: {
    title: "rate-limited requests",
    unit: "rate",
    formula: ({ policy }) => `request rate × the probability that ${rejectionModels[policy]}`,
  },
  utilization: {
    title: "rate limit utilization",
    shortTitle: "Limit usage",
    unit: "utilization",
    formula: "request rate at the limiter, including retries / rate limit",
    exactness: trafficEquations,
  },
  "waitMs.mean": {
    title: "mean rate limiter delay",
    shortTitle: "Limiter delay",
    unit: "queueDelay",
    read: ({ waitMs }) => waitMs.mean,
    formula: "The mean time in a leaky bucket that drains at the rate limit",
  },
  "mostAtOnce.requests": {
    title: "max requests per window",
    shortTitle: "Max burst",
    unit: "count",
    read: ({ mostAtOnce }) => mostAtOnce.requests,
    formula: ({ policy }) => burstFormulas[policy],
    exactness: byDefinition,
  },
});
