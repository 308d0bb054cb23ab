import * as v from "valibot";
import { replicationMode } from "#src/core/component-api/replication.ts";
import { servingSettings } from "#src/core/component-api/serving-settings.ts";
import {
  backupSettings,
  dataLifecycleSettings,
  diskBytes,
  recordSettings,
} from "#src/core/component-api/storage-settings.ts";
import { writeWorkSetting } from "#src/core/component-api/visit-programs.ts";
import { byDefinition, optionalQuantity, published, quantity } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  servingSettings({
    concurrency: 3,
    capacityPerSecond: 3000,
    latencyMs: 1,
    mtbfHours: 4_380_000,
    mttrMinutes: 240,
    sources: {
      capacity: published("Amazon EBS gp3 has a baseline of 3,000 IOPS.", "vendor", "2026-11"),
      latency: published(
        "Amazon EBS gp3 has single-digit millisecond latency, about 1 ms for 16 KiB.",
        "vendor",
        "2026-11",
      ),
      failure: published(
        "Amazon EBS volumes have an annual failure rate of 0.1% to 0.2% (MTBF 4,380,000 h). The four-hour restore time is an estimate.",
        "vendor",
        "2026",
      ),
    },
    commonCauses: {
      share: 0.08,
      source: published(
        "In a two-disk array, 8% of failures took out both disks because of heat (ReliaSoft, Reliability HotWire 115).",
        "secondary",
        "2010",
      ),
    },
  }),
  v.object({
    throughputBytesPerSecond: optionalQuantity({
      title: "Max throughput in bytes",
      unit: "per second",
      minimum: 1,
      maximum: 1e15,
      help: "Bytes per second per volume, for reads and writes combined. If empty, only the IOPS limit applies.",
      group: "Capacity",
    }),
    operationBytes: quantity({
      title: "I/O size",
      unit: "bytes",
      default: 16_384,
      minimum: 1,
      maximum: 1e12,
      help: "Bytes per read or write. Applies only if a throughput limit is set.",
      source: published("Amazon EBS specifies latencies and limits for 16 KiB operations.", "vendor", "2026-11"),
      group: "Capacity",
    }),
    writeWork: writeWorkSetting(1, byDefinition),
    replication: replicationMode("synchronous"),
  }),
  v.object({ ...recordSettings, diskBytes, ...backupSettings, ...dataLifecycleSettings }),
]);
