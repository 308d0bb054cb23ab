import type { VisitContext } from "#src/core/component-api/visit-context.ts";
import { serveAndReplicate } from "#src/core/component-api/visit-programs.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import type { WideColumnStoreSettings } from "./settings.ts";

/** If `replicas` is set, a read queries a read quorum. A write goes to all replicas and waits for a write quorum. */
export function visit(context: VisitContext<WideColumnStoreSettings>): Program {
  const { instances, replicas, readQuorum, writeQuorum, replication, writeWork } = context.settings;
  const synchronous = replication === "synchronous";
  if (replicas === null) return serveAndReplicate(context, synchronous, writeWork);
  if (context.operation === "read") {
    const readFanOut = Math.min(readQuorum, instances);
    return readFanOut > 1 ? context.serve(context.callsInOrder(), readFanOut) : context.serve(context.callsInOrder());
  }
  const writeFanOut = Math.min(replicas, instances);
  const after = context.sequence(context.callsInOrder(), context.replicate(synchronous));
  return context.serve(after, writeFanOut, writeWork, Math.min(writeQuorum, writeFanOut));
}
