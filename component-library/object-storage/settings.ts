import * as v from "valibot";
import { replicationMode } from "#src/core/component-api/replication.ts";
import { servingSettings } from "#src/core/component-api/serving-settings.ts";
import { backupSettings, dataLifecycleSettings, recordSettings } from "#src/core/component-api/storage-settings.ts";
import { writeWorkSetting } from "#src/core/component-api/visit-programs.ts";
import { byDefinition, choice, published, quantity } from "#src/core/design/setting-builders.ts";
import { storageClassSettings } from "./storage-classes.ts";

export const settings = v.intersect([
  servingSettings({
    concurrency: 550,
    capacityPerSecond: 5500,
    latencyMs: 100,
    mtbfHours: 999,
    mttrMinutes: 60,
    sources: {
      capacity: published(
        "Amazon S3 serves 5,500 reads/s and 3,500 writes/s per prefix. Each instance is one prefix.",
        "vendor",
        "2026-12",
      ),
      latency: published("Amazon S3 has a time to first byte of 100 to 200 ms.", "vendor", "2026-12"),
      failure: published("The Amazon S3 SLA is 99.9% (2019 list), or a one-hour outage every 999 h.", "vendor", "2019"),
    },
  }),
  v.object({
    writeWork: writeWorkSetting(
      1,
      published(
        "By default, a write costs the same as a read. For Amazon S3, the ratio is 5,500 reads/s to 3,500 writes/s, or 1.57.",
        "vendor",
        "2026-12",
      ),
    ),
    replication: replicationMode("asynchronous"),
    transferBytesPerSecond: quantity({
      title: "Transfer rate in bytes",
      unit: "per second",
      default: 85_000_000,
      minimum: 1,
      maximum: 1e15,
      help: "Speed of one transfer over one connection. Use less for home uploads. It's used to check large transfers against timeouts and doesn't affect latency.",
      source: published("Amazon S3 transfers 85 to 90 MB/s per request.", "vendor", "2026-12"),
      group: "Capacity",
      advanced: true,
    }),
    transfers: choice({
      title: "Large object transfers",
      default: "not-stated",
      choices: [
        { value: "not-stated", title: "Not set" },
        { value: "in-parts", title: "Multipart (resumable)" },
        { value: "whole", title: "Single request" },
      ],
      help: "Whether an interrupted transfer can resume. It doesn't affect metrics.",
      source: byDefinition,
      group: "Failure",
      advanced: true,
    }),
  }),
  v.object({ ...recordSettings, ...backupSettings, ...dataLifecycleSettings }),
  storageClassSettings,
]);
