import * as v from "valibot";
import { contentSettings } from "#src/core/component-api/cached-content.ts";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { byDefinition, estimate, published } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  machineSettings(4, {
    concurrency: 4,
    capacityPerSecond: 20000,
    latencyMs: 0.5,
    mtbfHours: 4380,
    mttrMinutes: 5,
    sources: {
      capacity: estimate(
        "5,000 req/s per core, a third of a TLS proxy's rate, because of DNS lookups and policy checks.",
      ),
      latency: estimate("0.5 ms to check a policy and forward the request."),
      failure: estimate(
        "Each instance crashes twice a year (MTBF 4,380 h), and an orchestrator replaces it in 5 minutes.",
      ),
    },
  }),
  contentSettings({
    hitRatio: 0,
    memoryBytes: 10_000_000_000,
    objectBytes: 20_000,
    skew: 0.8,
    sources: {
      hitRatio: byDefinition,
      memory: estimate("10 GB of storage for cached responses."),
      skew: published(
        "Web requests follow Zipf's law, with exponents of 0.64 to 0.83 in six traces (Breslau et al., INFOCOM 1999).",
        "secondary",
        "1999",
      ),
    },
  }),
]);
