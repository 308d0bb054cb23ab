import * as v from "valibot";
import { machineOrServiceSettings } from "#src/core/component-api/machine-settings.ts";
import { replicationMode } from "#src/core/component-api/replication.ts";
import {
  backupSettings,
  dataLifecycleSettings,
  diskBytes,
  recordSettings,
} from "#src/core/component-api/storage-settings.ts";
import { writeWorkSetting } from "#src/core/component-api/visit-programs.ts";
import { durationRange, estimate, optionalQuantity, published, quantity } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  machineOrServiceSettings(8, ["data", "machines"], {
    concurrency: 55,
    capacityPerSecond: 55_000,
    latencyMs: 1,
    mtbfHours: 999,
    mttrMinutes: 60,
    sources: {
      capacity: published(
        "Amazon EFS with provisioned throughput: 55,000 reads/s or 25,000 writes/s.",
        "vendor",
        "2026-11",
      ),
      latency: published("An Amazon EFS read takes about 1 ms.", "vendor", "2026-11"),
      failure: published(
        "Amazon EFS has a 99.9% SLA (2019 SLA list), which allows a one-hour outage every 999 h. Fewer are expected.",
        "vendor",
        "2019",
      ),
    },
  }),
  v.object({
    extraWriteMs: quantity({
      title: "Extra write latency",
      ...durationRange,
      default: 1.7,
      help: "Extra time that a write waits for replicas to acknowledge it. This time uses no capacity.",
      source: published("Amazon EFS takes about 2.7 ms per write and 1 ms per read.", "vendor", "2026-11"),
      group: "Capacity",
      advanced: true,
    }),
    throughputBytesPerSecond: optionalQuantity({
      title: "Max throughput in bytes",
      unit: "per second",
      minimum: 1,
      maximum: 1e15,
      help: "Bytes per second for the file system, for reads and writes combined. If empty, only the IOPS limit applies.",
      group: "Capacity",
    }),
    operationBytes: quantity({
      title: "I/O size",
      unit: "bytes",
      default: 131_072,
      minimum: 1,
      maximum: 1e12,
      help: "Bytes per read or write. Applies only if a throughput limit is set.",
      source: estimate("128 KiB is a typical NFS read size."),
      group: "Capacity",
    }),
    writeWork: writeWorkSetting(
      2.2,
      published("Amazon EFS with provisioned throughput: 55,000 reads/s or 25,000 writes/s.", "vendor", "2026-11"),
    ),
    replication: replicationMode("asynchronous"),
  }),
  v.object({ ...recordSettings, diskBytes, ...backupSettings, ...dataLifecycleSettings }),
]);

export type FileStorageSettings = v.InferOutput<typeof settings>;
