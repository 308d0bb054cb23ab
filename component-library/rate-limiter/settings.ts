import * as v from "valibot";
import { healthCheckSettings, kubernetesProbes } from "#src/core/component-api/health-checks.ts";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { rateLimitSettings } from "#src/core/component-api/rate-limit.ts";
import { estimate, quantity } from "#src/core/design/setting-builders.ts";

const { limiterPolicy, burst, windowMs } = rateLimitSettings.entries;

export const settings = v.intersect([
  machineSettings(4, {
    concurrency: 4,
    capacityPerSecond: 80000,
    latencyMs: 0.5,
    mtbfHours: 4380,
    mttrMinutes: 5,
    sources: {
      capacity: estimate("80,000 req/s, the same as an in-memory store with one counter operation per request."),
      latency: estimate("0.5 ms for a round trip to a shared counter in the same zone."),
      failure: estimate("Two crashes per instance per year (4,380 h MTBF), and 5 minutes to restart."),
    },
  }),
  v.object({
    rateLimitPerSecond: quantity({
      title: "Rate limit",
      unit: "per second",
      default: 1000,
      minimum: 1e-6,
      maximum: 1e12,
      help: "Maximum request rate across all instances.",
      source: estimate("1,000 req/s is a placeholder. Replace it with your downstream capacity or contractual limit."),
      group: "Rate limit",
    }),
    limiterPolicy,
    burst,
    windowMs,
    ...healthCheckSettings(kubernetesProbes),
  }),
]);
