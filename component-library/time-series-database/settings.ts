import * as v from "valibot";
import { machineOrServiceSettings } from "#src/core/component-api/machine-settings.ts";
import { assumedDatabaseFailover, replicationWithStandbys, standbys } from "#src/core/component-api/replication.ts";
import { readFrom } from "#src/core/component-api/sharding.ts";
import {
  backupSettings,
  diskAndMemorySettings,
  fencing,
  initialDataSettings,
} from "#src/core/component-api/storage-settings.ts";
import { byDefinition, estimate, positiveCount, published, quantity } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  machineOrServiceSettings("as-concurrency", ["managed", "machines"], {
    concurrency: 8,
    capacityPerSecond: 300,
    latencyMs: 30,
    mtbfHours: 4380,
    mttrMinutes: 60,
    sources: {
      capacity: estimate("An 8-core node ingests 300,000 points/s, or 300 writes/s of 1,000 points."),
      latency: estimate("30 ms to acknowledge a write of 1,000 points."),
      failure: estimate("Two crashes per year (4,380 h MTBF), and 60 minutes to restore without a standby."),
    },
  }),
  v.object({
    pointsPerWrite: quantity({
      title: "Points per write",
      ...positiveCount,
      default: 1000,
      maximum: 1_000_000,
      help: "The write batch size, used to compute disk usage. Capacity counts writes, not points.",
      source: estimate("Assumes 1,000 points. Recommended batch sizes are in the thousands."),
      group: "Data points",
    }),
    queryWork: quantity({
      title: "Query cost",
      unit: "factor",
      default: 10,
      minimum: 0.001,
      maximum: 10_000,
      help: "Service time of a query, as a multiple of a write.",
      source: estimate(
        "A dashboard query over a few series and hours costs about 10 writes. Longer ranges cost much more.",
      ),
      group: "Capacity",
    }),
    retentionDays: quantity({
      title: "Retention",
      unit: "days",
      default: 15,
      minimum: 0.01,
      maximum: 100_000,
      help: "How long points are stored. It's used to compute disk usage.",
      source: published("Prometheus retains data for 15 days by default.", "vendor", "2026-12"),
      group: "Data points",
    }),
    bytesPerPoint: quantity({
      title: "Point size",
      unit: "bytes",
      default: 2,
      minimum: 0.01,
      maximum: 10_000,
      help: "Compressed size of one point, used to compute disk usage.",
      source: published(
        "Gorilla uses 1.37 bytes per point (Pelkonen et al., VLDB 2015). Prometheus documents 1 to 2 bytes.",
        "secondary",
        "2015",
      ),
      group: "Data points",
      advanced: true,
    }),
    replication: replicationWithStandbys,
    replicationFactor: quantity({
      title: "Replication factor",
      ...positiveCount,
      default: 1,
      maximum: 99,
      help: "Instances that store each series. A write loads all of them and waits for the first. With 1, a failed instance's series are unavailable.",
      source: byDefinition,
      group: "Shards and replicas",
    }),
    readFrom,
    standbys,
    ...assumedDatabaseFailover,
  }),
  v.object({ ...initialDataSettings, ...diskAndMemorySettings, ...backupSettings, fencing }),
]);
