import * as v from "valibot";
import { machineOrServiceSettings } from "#src/core/component-api/machine-settings.ts";
import { replicationMode } from "#src/core/component-api/replication.ts";
import { backupSettings, diskBytes, recordSettings } from "#src/core/component-api/storage-settings.ts";
import { writeWorkSetting } from "#src/core/component-api/visit-programs.ts";
import { estimate, optionalQuantity, published, quantity } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  machineOrServiceSettings(8, ["data", "machines"], {
    concurrency: 5,
    capacityPerSecond: 10,
    latencyMs: 500,
    mtbfHours: 999,
    mttrMinutes: 60,
    sources: {
      capacity: published(
        "By default, Amazon Redshift runs 5 concurrent queries in a manual queue. 0.5 s per query, excluding the scan, is an estimate.",
        "vendor",
        "2026-12",
      ),
      latency: estimate("500 ms to plan a query and start it on the nodes, excluding the scan."),
      failure: estimate(
        "The 99.9% SLA of a managed warehouse, which allows a one-hour outage every 999 h. Fewer are expected. Check your provider's current terms.",
      ),
    },
  }),
  v.object({
    scannedBytes: optionalQuantity({
      title: "Bytes scanned per query",
      unit: "bytes",
      minimum: 1,
      maximum: 1e18,
      help: "Size of the columns that a query reads, after partition pruning. If set, each query runs on all instances and the scan adds to its duration. If empty, capacity alone determines the duration.",
      group: "Scan",
    }),
    scanBytesPerSecond: quantity({
      title: "Scan rate per node",
      unit: "per second",
      default: 1_000_000_000,
      minimum: 1,
      maximum: 1e15,
      help: "Bytes per second that one node scans, shared by all queries. Applies only if “Bytes scanned per query” is set.",
      source: estimate("1 GB/s of compressed columns per node with 8 to 16 cores."),
      group: "Scan",
    }),
    writeWork: writeWorkSetting(4, estimate("A bulk load writes and sorts files and updates statistics.")),
    replication: replicationMode("asynchronous"),
  }),
  v.object({ ...recordSettings, diskBytes, ...backupSettings }),
]);

export type DataWarehouseSettings = v.InferOutput<typeof settings>;

/**
 * Returns the per-node scan time, with concurrent queries sharing the scan rate. Returns 0 if `scannedBytes` isn't set.
 */
export function scanMs({ scannedBytes, instances, concurrency, scanBytesPerSecond }: DataWarehouseSettings): number {
  return scannedBytes === null ? 0 : ((scannedBytes / instances) * concurrency * 1000) / scanBytesPerSecond;
}
