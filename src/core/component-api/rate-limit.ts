import * as v from "valibot";
import {
  byDefinition,
  choice,
  estimate,
  optionalQuantity,
  quantity,
  timeoutRange,
} from "#src/core/design/setting-builders.ts";
import type { RateLimit } from "./kind.ts";

const group = "Rate limit";

export const limiterPolicySetting = {
  title: "Rate limit algorithm",
  default: "token-bucket",
  choices: [
    { value: "token-bucket", title: "Token bucket" },
    { value: "leaky-bucket", title: "Leaky bucket: delays bursts" },
    { value: "fixed-window", title: "Fixed window" },
    { value: "sliding-log", title: "Sliding window log" },
    { value: "sliding-counter", title: "Sliding window counter" },
  ],
  help: "A token bucket allows bursts. A leaky bucket queues them and releases requests at the limit rate. Windows count accepted requests. Applies to the rate limit and to per-user quotas at gateways and rate limiters.",
  source: byDefinition,
  group,
  advanced: true,
} as const;

export const burstSetting = {
  title: "Burst",
  unit: "count",
  default: 10,
  minimum: 1,
  maximum: 1e9,
  integer: true,
  help: "Number of requests that a token bucket allows, or a leaky bucket queues, in one burst.",
  source: estimate("10 requests. Providers vary and rarely publish this value."),
  group,
} as const;

export const rateLimitSettings = v.object({
  rateLimitPerSecond: optionalQuantity({
    title: "Rate limit",
    unit: "per second",
    minimum: 1e-6,
    maximum: 1e12,
    help: "Maximum total rate across all instances. After the burst is used up, excess requests are rejected. If not set, only capacity limits the rate.",
    group,
  }),
  limiterPolicy: choice(limiterPolicySetting),
  burst: quantity(burstSetting),
  windowMs: quantity({
    title: "Window",
    ...timeoutRange,
    default: 1000,
    help: "Window length for window-based algorithms. Each window allows a whole number of requests, at least one.",
    source: estimate("Most limits are per second. Per-minute limits are also common."),
    group,
    advanced: true,
  }),
});

export function rateLimitOf(settings: v.InferOutput<typeof rateLimitSettings>): RateLimit | null {
  const { rateLimitPerSecond, limiterPolicy, burst, windowMs } = settings;
  if (rateLimitPerSecond === null) return null;
  return { policy: limiterPolicy, ratePerSecond: rateLimitPerSecond, burst, windowMs: windowMs };
}
