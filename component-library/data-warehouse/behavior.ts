import { serviceTimeMs } from "#src/core/component-api/serving-settings.ts";
import type { VisitContext } from "#src/core/component-api/visit-context.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import { type DataWarehouseSettings, scanMs } from "./settings.ts";

/** If `scannedBytes` is set, a query runs on all nodes in parallel. A write goes to one node and is replicated. */
export function visit(context: VisitContext<DataWarehouseSettings>): Program {
  const { scannedBytes, instances, writeWork, replication } = context.settings;
  if (context.operation === "read") return context.serve(context.callsInOrder(), scannedBytes === null ? 1 : instances);
  const after = context.sequence(context.callsInOrder(), context.replicate(replication === "synchronous"));
  // The service time includes a table scan. Writes don't scan, so remove that fraction of the work.
  const withoutScanMs = serviceTimeMs(context.settings);
  const nonScanFraction = withoutScanMs / (withoutScanMs + scanMs(context.settings));
  return context.serve(after, 1, writeWork * nonScanFraction);
}
