import * as v from "valibot";
import { healthCheckSettings, kubernetesProbes } from "#src/core/component-api/health-checks.ts";
import { machineOrServiceSettings } from "#src/core/component-api/machine-settings.ts";
import { byDefinition, estimate, quantity } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  machineOrServiceSettings(8, ["machines", "requests"], {
    concurrency: 8,
    capacityPerSecond: 20000,
    latencyMs: 1,
    mtbfHours: 4380,
    mttrMinutes: 60,
    sources: {
      capacity: estimate(
        "20,000 req/s on eight cores. Inspecting a whole request costs several times as much as forwarding it.",
      ),
      latency: estimate("1 ms to match a request against the rules. Large bodies take longer."),
      failure: estimate(
        "Each appliance fails twice a year (MTBF 4,380 h), and a manual restart or replacement takes an hour.",
      ),
    },
  }),
  v.object({
    blockedRatio: quantity({
      title: "Blocked requests",
      unit: "ratio",
      default: 0,
      minimum: 0,
      maximum: 1,
      help: "Percentage of requests that are rejected after inspection. Use 0 if the journeys include only legitimate traffic.",
      source: byDefinition,
      group: "Rules",
    }),
    ...healthCheckSettings(kubernetesProbes),
  }),
]);
