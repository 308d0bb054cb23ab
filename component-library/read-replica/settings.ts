import * as v from "valibot";
import { machineOrServiceSettings } from "#src/core/component-api/machine-settings.ts";
import { ownWritesVisible } from "#src/core/component-api/sharding.ts";
import { diskAndMemorySettings } from "#src/core/component-api/storage-settings.ts";
import { byDefinition, estimate, published, toggle } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  machineOrServiceSettings("as-concurrency", ["managed", "machines"], {
    concurrency: 8,
    capacityPerSecond: 32_000,
    latencyMs: 0.5,
    mtbfHours: 4380,
    mttrMinutes: 60,
    sources: {
      capacity: published(
        "Read-only pgbench exceeds 70,000 transactions/s on 8 cores. The default assumes 4,000 simple reads/s per vCPU on 8 vCPUs.",
        "secondary",
        "2015",
      ),
      latency: estimate("0.5 ms for a simple in-memory read."),
      failure: estimate("Two crashes per year (4,380 h MTBF), and 60 minutes to rebuild the replica."),
    },
  }),
  v.object({
    failoverOnly: toggle({
      title: "Failover only",
      default: false,
      help: "The replica applies writes and can be promoted, but its primary sends it no reads.",
      source: byDefinition,
      group: "Shards and replicas",
    }),
    ownWritesVisible,
    ...diskAndMemorySettings,
  }),
]);
