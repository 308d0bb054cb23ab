import type { DesignNode } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import {
  byDefinition,
  choice,
  notSetChoice,
  optionalQuantity,
  quantity,
  ratioRange,
} from "#src/core/design/setting-builders.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { KeyPlacement, ServingSettings, StorageSpec } from "./kind.ts";
import { servingOf } from "./serving-settings.ts";

const group = "Data";

/** The initial data size for growth planning. */
export const initialDataSettings = {
  storedBytes: optionalQuantity({
    title: "Current data size",
    unit: "bytes",
    minimum: 0,
    maximum: 1e20,
    help: "Total data across all instances, excluding replicas. If not set, storage starts empty.",
    group,
    advanced: true,
  }),
};

/** Data size and growth settings. */
export const recordSettings = {
  recordBytes: optionalQuantity({
    title: "Record size",
    unit: "bytes",
    minimum: 0,
    maximum: 1e15,
    help: "Disk space per new record, including indexes. Defaults to the record size in the requirements, or else the payload size of incoming connections.",
    group,
    advanced: true,
  }),
  newRecordRatio: quantity({
    title: "Insert ratio",
    ...ratioRange,
    default: 1,
    help: "Percentage of writes that add a record. Updates use no extra space. If the requirements set records per day, each request adds one record, so set this if a request adds many, as in a fan-out.",
    source: byDefinition,
    group,
    advanced: true,
  }),
  retentionDays: optionalQuantity({
    title: "Retention",
    unit: "days",
    minimum: 0,
    maximum: 100_000,
    help: "Days until a record is deleted, or 0 for never. Defaults to the retention in the requirements.",
    group,
    advanced: true,
  }),
  ...initialDataSettings,
};

export const diskBytes = optionalQuantity({
  title: "Disk per instance",
  unit: "bytes",
  minimum: 1,
  maximum: 1e18,
  help: "Data capacity of one instance. Used to predict when the disk fills.",
  group,
  advanced: true,
});

/** Settings for data stores that are fast only while the working set fits in memory. */
export const diskAndMemorySettings = {
  diskBytes,
  diskIops: optionalQuantity({
    title: "Disk IOPS per instance",
    unit: "per second",
    minimum: 1,
    maximum: 1e9,
    help: "Limits writes, and the reads that miss memory. Defaults to the machine's local disks, or else to 3,000, and 12,000 from 400 GiB. The machine's own limit always applies.",
    group,
    advanced: true,
  }),
  memoryBytes: optionalQuantity({
    title: "Data memory per instance",
    unit: "bytes",
    minimum: 1,
    maximum: 1e15,
    help: "Memory for indexes and hot data on one instance. Defaults to 75% of its RAM. Reads that miss it use disk IOPS.",
    group,
    advanced: true,
  }),
};

/**
 * Backup settings. Backups cover failures that replication doesn't: deletion, software bugs, and the failure of all
 * replicas.
 */
export const backupSettings = {
  backupEveryHours: optionalQuantity({
    title: "Backup interval",
    unit: "hours",
    minimum: 0.001,
    maximum: 1e6,
    help: "Hours between offsite backups. A restore loses newer writes. If not set, no backups are assumed.",
    group: "Recovery",
    advanced: true,
  }),
  archiveEveryMinutes: optionalQuantity({
    title: "Log archive interval",
    unit: "minutes",
    minimum: 0,
    maximum: 1e6,
    help: "For point-in-time recovery, the maximum delay before a change is archived offsite (5 minutes on Amazon RDS). If not set, only backups can be restored.",
    group: "Recovery",
    advanced: true,
  }),
};

export const dataLifecycleSettings = {
  oldData: choice({
    title: "Lifecycle policy",
    default: "not-stated",
    choices: [
      notSetChoice,
      { value: "moved-or-deleted", title: "Archive or delete old data" },
      { value: "kept", title: "Keep all data" },
    ],
    help: "Whether a rule moves unused data to cheaper storage or deletes it. To limit the data size, set Retention.",
    group,
    advanced: true,
  }),
  deletedData: choice({
    title: "Deleted data",
    default: "not-stated",
    choices: [
      notSetChoice,
      { value: "recoverable", title: "Recoverable for a limited time" },
      { value: "gone", title: "Not recoverable" },
    ],
    help: "Whether versioning, snapshots, or soft delete can recover accidentally deleted or overwritten data. Doesn't affect metrics.",
    group: "Recovery",
    advanced: true,
  }),
};

export const dataKeptOn = choice({
  title: "Storage persistence",
  default: "lasting-disk",
  choices: [
    { value: "lasting-disk", title: "Persistent disk" },
    { value: "instance", title: "Ephemeral instance storage" },
  ],
  help: "Data in memory, on a container's disk, or in a Kubernetes emptyDir is lost with the instance. Doesn't affect metrics, but potential data loss is reported as a risk.",
  group: "Recovery",
  advanced: true,
});

/** The fencing setting for data stores that can promote a replica to primary. */
export const fencing = choice({
  title: "Fencing",
  default: "not-stated",
  choices: [notSetChoice, { value: "fenced", title: "Old primary is fenced" }, { value: "none", title: "None" }],
  help: "Whether a lease, token, or quorum stops a replaced or partitioned primary from accepting writes. Without fencing, two primaries can accept writes (split brain).",
  group: "Recovery",
  advanced: true,
});

type StorageSettings = Partial<Omit<StorageSpec, "replicas" | "keyPlacement">> & { readonly instances: number };

/**
 * Converts storage settings to a `StorageSpec`.
 * @param replicas Instances that store each record. By default, records are partitioned without replication.
 * @param keyPlacement Null if records aren't partitioned by key.
 */
export function storageSpecOf(
  settings: StorageSettings,
  replicas = 1,
  keyPlacement: KeyPlacement | null = "not-stated",
): StorageSpec {
  return {
    recordBytes: settings.recordBytes ?? null,
    newRecordRatio: settings.newRecordRatio ?? 1,
    retentionDays: settings.retentionDays ?? null,
    storedBytes: settings.storedBytes ?? null,
    diskBytes: settings.diskBytes ?? null,
    memoryBytes: settings.memoryBytes ?? null,
    hasLimit: true,
    replicas: Math.min(replicas, settings.instances),
    keyPlacement,
    backupEveryHours: settings.backupEveryHours ?? null,
    archiveEveryMinutes: settings.archiveEveryMinutes ?? null,
    fencing: settings.fencing ?? "not-stated",
  };
}

/** A connection's batch replaces the default points per write. Applying both would count the batch twice. */
export function recordBytesOf(
  node: DesignNode,
  { recordBytes, pointBytes }: StorageSpec,
  batchedFraction: number,
  payloadBytes: number | null,
): number | null {
  if (recordBytes === null || pointBytes === undefined || "pointsPerWrite" in userSettings(node)) return recordBytes;
  // A record has several fields. Estimate: it's 1 kB unless its size is set, and columnar storage compresses it 10:1.
  const rowBytes = clamp((payloadBytes ?? 1000) / 10, pointBytes, recordBytes);
  return batchedFraction * rowBytes + (1 - batchedFraction) * recordBytes;
}

interface IopsLimits {
  readonly capacityPerSecond: number;
  readonly throughputBytesPerSecond: number | null;
  readonly operationBytes: number;
}

/** Returns the IOPS that both the operation limit and the throughput limit allow. */
export function effectiveIops({ capacityPerSecond, throughputBytesPerSecond, operationBytes }: IopsLimits): number {
  return throughputBytesPerSecond === null
    ? capacityPerSecond
    : Math.min(capacityPerSecond, throughputBytesPerSecond / operationBytes);
}

/** Caps capacity at the lower of the IOPS and throughput limits, so larger operations take longer. */
export function applyThroughputLimit(config: Parameters<typeof servingOf>[0] & IopsLimits): ServingSettings {
  const serving = servingOf(config);
  const capacityPerSecond = effectiveIops(config);
  const serviceMs = (serving.concurrency / capacityPerSecond) * 1000;
  return { ...serving, capacityPerSecond, latencyMs: Math.max(serving.latencyMs, serviceMs) };
}
