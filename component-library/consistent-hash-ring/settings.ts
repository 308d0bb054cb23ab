import * as v from "valibot";
import { hashedKeysSettings } from "#src/core/component-api/hashed-keys.ts";
import { healthCheckSettings, kubernetesProbes } from "#src/core/component-api/health-checks.ts";
import { servingSettings } from "#src/core/component-api/serving-settings.ts";
import { virtualNodes } from "#src/core/component-api/virtual-nodes.ts";
import { routingPolicy } from "#src/core/component-api/visit-programs.ts";
import { estimate } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  servingSettings({
    concurrency: 4,
    capacityPerSecond: 100_000,
    latencyMs: 0.05,
    mtbfHours: 4380,
    mttrMinutes: 5,
    sources: {
      capacity: estimate("25,000 req/s per core in a client library or thin proxy. A ring lookup takes microseconds."),
      latency: estimate("0.05 ms to hash the key, search the ring, and forward the request."),
      failure: estimate(
        "Each instance crashes twice a year (MTBF 4,380 h), and an orchestrator replaces it in 5 minutes.",
      ),
    },
  }),
  v.object({ policy: routingPolicy("hash"), virtualNodes, ...healthCheckSettings(kubernetesProbes) }),
  hashedKeysSettings("the nodes"),
]);
