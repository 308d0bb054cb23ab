import { type CallBytes, callBytes } from "#src/core/design/call-bytes.ts";
import type { Routine } from "#src/core/engine/model/analysis-model.ts";
import { calledRoutine } from "#src/core/engine/model/model-queries.ts";
import type { CompiledDesign } from "../compiled-design.ts";
import { callerWaits } from "./caller-waits.ts";
import { type Operation, operationOver } from "./read-write-operations.ts";
import type { ResolvedEdge } from "./resolved-design.ts";

/** Returns the number of writes that one call over the edge carries, or 1 if the call isn't a batch. */
export function batchSize(edge: ResolvedEdge, operation: Operation): number {
  return operationOver(edge, operation) === "write" ? edge.batch : 1;
}

/** Payloads per round trip: one for each record of each call. */
export function payloadsOf({ calls = 1, records = 1 }: Pick<Routine, "calls" | "records"> = {}): number {
  return calls * records;
}

/** Returns the mode used in reports, findings, and diagrams. A sync edge that sends only batches counts as async. */
export function effectiveMode({ model, callsOfEdge }: CompiledDesign, edge: ResolvedEdge): ResolvedEdge["mode"] {
  if (edge.batch === 1 || edge.mode !== "synchronous") return edge.mode;
  const routines = (callsOfEdge[edge.index] ?? []).map((call) => calledRoutine(model, call));
  const isOnlyBatches = routines.length > 0 && routines.every((routine) => routine?.operation === "write");
  return isOnlyBatches ? "asynchronous" : "synchronous";
}

/** Whether a write waits for the edge's target replica. Batched replication is always async. */
export function isSyncReplication(edge: ResolvedEdge): boolean {
  return edge.mode === "replication" && callerWaits(edge, edge.batch);
}

/** Returns the size of one payload in a call: the size that a router or proxy forwards, or else the edge's. */
export function payloadSizeOf(edge: ResolvedEdge, routine: Routine | undefined): CallBytes {
  return routine?.bytes ?? callBytes(edge, routine?.operation ?? "read");
}
