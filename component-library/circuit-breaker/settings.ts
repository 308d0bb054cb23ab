import * as v from "valibot";
import { healthCheckSettings, kubernetesProbes } from "#src/core/component-api/health-checks.ts";
import { servingSettings } from "#src/core/component-api/serving-settings.ts";
import { breakerSettings } from "#src/core/design/circuit-breaker.ts";
import { estimate } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  servingSettings({
    concurrency: 4,
    capacityPerSecond: 100000,
    latencyMs: 0.05,
    mtbfHours: 4380,
    mttrMinutes: 5,
    sources: {
      capacity: estimate(
        "100,000 calls/s, well above the host proxy's capacity. Each call only updates and compares a counter.",
      ),
      latency: estimate("0.05 ms. An in-process circuit breaker is faster."),
      failure: estimate(
        "Each instance crashes twice a year (MTBF 4,380 h), and an orchestrator replaces it in 5 minutes.",
      ),
    },
  }),
  v.object({ ...breakerSettings, ...healthCheckSettings(kubernetesProbes) }),
]);
