import * as v from "valibot";
import { minInstancesSetting } from "#src/core/component-api/autoscaling.ts";
import { formatRateLimit, formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import { machineCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import {
  detectionMsOf,
  healthCheckSettings,
  kubernetesProbes,
  rejoinMsOf,
} from "#src/core/component-api/health-checks.ts";
import type { RateLimit } from "#src/core/component-api/kind.ts";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { burstSetting, limiterPolicySetting, rateLimitSettings } from "#src/core/component-api/rate-limit.ts";
import { servingOf } from "#src/core/component-api/serving-settings.ts";
import { restartReliability, serveThenRoute } from "#src/core/component-api/visit-programs.ts";
import {
  choice,
  defined,
  estimate,
  optionalQuantity,
  published,
  quantity,
  toggle,
} from "#src/core/design/setting-builders.ts";

const group = "Rate limit";
const nginxSource = published("Default of nginx's limit_req directive.", "vendor", "2026-12");

const settings = v.intersect([
  machineSettings(4, {
    concurrency: 4,
    capacityPerSecond: 80000,
    latencyMs: 0.5,
    sources: {
      capacity: estimate("80,000 req/s, the same as an in-memory store with one counter operation per request."),
      latency: estimate("0.5 ms for a round trip to a shared counter in the same zone."),
    },
  }),
  v.object({
    rateLimitPerSecond: optionalQuantity({
      title: "Rate limit",
      unit: "per second",
      minimum: 1e-6,
      maximum: 1e12,
      help: "Maximum request rate across all instances. If not set, every request passes.",
      group,
    }),
    limiterPolicy: choice({
      ...limiterPolicySetting,
      choices: [...limiterPolicySetting.choices, { value: "nginx", title: "nginx limit_req" }],
      help: `${limiterPolicySetting.help} For nginx limit_req, copy the rate, burst, and nodelay from your configuration.`,
    }),
    burst: quantity({
      ...burstSetting,
      minimum: 0,
      help: `${burstSetting.help} A bucket always fits at least one. nginx limit_req admits one request plus the burst.`,
    }),
    nodelay: toggle({
      title: "No delay (nodelay)",
      default: false,
      help: "nginx limit_req only. If on, requests within the burst pass immediately. If off, they're delayed to the limit rate.",
      source: nginxSource,
      group,
    }),
    windowMs: rateLimitSettings.entries.windowMs,
    ...healthCheckSettings(kubernetesProbes),
  }),
  minInstancesSetting,
]);

type RateLimiterSettings = v.InferOutput<typeof settings>;
type Algorithm = Pick<RateLimit, "policy" | "burst" | "isPacer">;

/**
 * nginx counts the requests in excess of the rate, and rejects one if that count would exceed `burst`. The first
 * request isn't in excess, so the bucket fits one more.
 */
function algorithmOf({ limiterPolicy, burst, nodelay }: RateLimiterSettings): Algorithm {
  if (limiterPolicy !== "nginx") return { policy: limiterPolicy, burst: Math.max(1, burst) };
  return nodelay || burst === 0
    ? { policy: "token-bucket", burst: burst + 1 }
    : { policy: "leaky-bucket", burst: burst + 1, isPacer: true };
}

function rateLimitOf(config: RateLimiterSettings): RateLimit | null {
  const { rateLimitPerSecond, windowMs } = config;
  return rateLimitPerSecond === null ? null : { ratePerSecond: rateLimitPerSecond, windowMs, ...algorithmOf(config) };
}

export default defineKind({
  id: "rate-limiter",
  title: "Rate limiter",
  category: "traffic",
  role: "router",
  tags: ["stateless"],
  summary: "Limits the request rate by rejecting or delaying excess requests.",
  keywords: [
    "throttle",
    "throttling",
    "quota",
    "token bucket",
    "leaky bucket",
    "fixed window",
    "sliding window",
    "sliding log",
    "envoy ratelimit",
    "traffic shaping",
    "429",
    "limiter",
    "limit_req",
    // Former preset names stay searchable.
    "fixed window of a second",
    "sliding log of a second",
    "sliding counter of a minute",
  ],
  settings,
  cost: machineCost,
  serving: servingOf,
  /** Routes admitted requests by journey, or returns to the caller if there's no target. */
  visit: (context) => serveThenRoute(context, "by-journey"),
  edges: (config) => ({ admission: "asks", quotaPolicy: algorithmOf(config).policy }),
  rateLimit: rateLimitOf,
  hasUnknownLimit: () => true,
  routing: () => "random",
  detectionMs: detectionMsOf,
  returnMs: rejoinMsOf,
  reliability: restartReliability,
  caption: ({ instances, rateLimitPerSecond, limiterPolicy }) =>
    joinClauses(
      instances > 1 && formatUnits(instances, "instance"),
      formatRateLimit(rateLimitPerSecond),
      limiterPolicy,
    ),
  // biome-ignore format: a table
  presets: [
    preset("token-bucket", "Token bucket, bursts of 100", { burst: 100 },
      defined("Sets the algorithm, but not the rate.")),
    preset("leaky-bucket", "Leaky bucket, bursts are delayed", { limiterPolicy: "leaky-bucket", burst: 100 },
      defined("Sets the algorithm, but not the rate.")),
    preset("fixed-window", "Fixed window, 1 second", { limiterPolicy: "fixed-window", windowMs: 1000 },
      defined("Sets the algorithm, but not the rate.")),
    preset("sliding-log", "Sliding log, 1 second", { limiterPolicy: "sliding-log", windowMs: 1000 },
      defined("Sets the algorithm, but not the rate.")),
    preset("sliding-counter", "Sliding counter, 1 minute", { limiterPolicy: "sliding-counter", windowMs: 60_000 },
      defined("Sets the algorithm, but not the rate.")),
    preset("counters-in-redis", "Counters in Redis",
      { concurrency: 1, capacityPerSecond: 80_000, latencyMs: 0.7, limiterPolicy: "sliding-counter" },
      estimate("0.7 ms for a Redis round trip that accesses two counters.")),
    preset("nginx-limit-req", "nginx limit_req", { limiterPolicy: "nginx", burst: 0, latencyMs: 0.1 },
      estimate("Copy the rate, burst, and nodelay from your configuration. As in nginx, the burst defaults to 0. The 0.1 ms latency is an estimate for a counter in shared memory.")),
    preset("envoy-rate-limit-service", "Envoy rate limit service",
      { instances: 2, capacityPerSecond: 20_000, latencyMs: 1, limiterPolicy: "fixed-window" },
      estimate("20,000 decisions/s per instance and 1 ms latency, backed by Redis.")),
  ],
});
