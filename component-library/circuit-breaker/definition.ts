import * as v from "valibot";
import { minInstancesSetting } from "#src/core/component-api/autoscaling.ts";
import { formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import { noCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import {
  detectionMsOf,
  healthCheckSettings,
  kubernetesProbes,
  rejoinMsOf,
} from "#src/core/component-api/health-checks.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { servingOf, servingSettings } from "#src/core/component-api/serving-settings.ts";
import { restartReliability, serveThenRoute } from "#src/core/component-api/visit-programs.ts";
import { breakerOf, breakerSettings } from "#src/core/design/circuit-breaker.ts";
import { estimate, published } from "#src/core/design/setting-builders.ts";
import { formatPercent } from "#src/core/util/format.ts";

const settings = v.intersect([
  servingSettings({
    concurrency: 4,
    capacityPerSecond: 100000,
    latencyMs: 0.05,
    sources: {
      capacity: estimate(
        "100,000 calls/s, well above the host proxy's capacity. Each call only updates and compares a counter.",
      ),
      latency: estimate("0.05 ms. An in-process circuit breaker is faster."),
    },
  }),
  v.object({ ...breakerSettings, ...healthCheckSettings(kubernetesProbes) }),
  minInstancesSetting,
]);

export default defineKind({
  id: "circuit-breaker",
  title: "Circuit breaker",
  category: "traffic",
  role: "router",
  tags: ["stateless"],
  summary: "Forwards calls, and fails fast while the error rate is too high.",
  keywords: ["polly", "sentinel", "outlier detection", "fail fast", "bulkhead", "fault tolerance"],
  settings,
  cost: () => noCost("A circuit breaker runs inside its callers, so it has no separate cost."),
  serving: servingOf,
  visit: (context) => serveThenRoute(context, "by-journey"),
  edges: (config) => ({ outgoingBreaker: breakerOf(config) }),
  routing: () => "random",
  detectionMs: detectionMsOf,
  returnMs: rejoinMsOf,
  reliability: restartReliability,
  caption: ({ instances, failureRatio, failuresInRow }) =>
    joinClauses(
      instances > 1 && formatUnits(instances, "instance"),
      failuresInRow === null
        ? `opens at ${formatPercent(failureRatio)} errors`
        : `opens after ${formatUnits(failuresInRow, "error")}`,
    ),
  // biome-ignore format: a table
  presets: [
    preset("hystrix-defaults", "Hystrix defaults",
      { failureRatio: 0.5, minimumCalls: 20, windowMs: 10_000, openMs: 5000 },
      published("Netflix Hystrix configuration: opens for 5 s if 50% of at least 20 calls in 10 s fail.", "vendor", "2026-12")),
    preset("resilience4j-defaults", "Resilience4j defaults",
      { failureRatio: 0.5, minimumCalls: 100, windowMs: 60_000, openMs: 60_000, halfOpenCalls: 10 },
      published("Resilience4j opens for 60 s if 50% of the last 100 calls fail, and then allows 10 trial calls. This preset approximates the 100 calls with a one-minute window.", "vendor", "2026-12")),
    preset("polly-defaults", "Polly defaults", { failureRatio: 0.1, minimumCalls: 100, windowMs: 30_000, openMs: 5000 },
      published("Polly 8 opens for 5 s if 10% of at least 100 calls in 30 s fail.", "vendor", "2026-12")),
  ],
});
