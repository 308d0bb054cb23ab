import type { NodeDemand } from "#src/core/results/loads-report.ts";
import { formatRateOf } from "#src/core/util/format.ts";

/** A replica's demand as reads and writes. */
interface ReplicaTraffic {
  /** Such as "50 reads/s + 100 replicated writes/s". */
  readonly full: string;
  /** A card has space for only the total and the writes. */
  readonly writes: string;
}

/** Returns null unless the component is a drawn replica that applies writes. */
export function describeReplicaTraffic({
  demandPerSecond,
  replicatedWritesPerSecond: writes,
}: Pick<NodeDemand, "demandPerSecond" | "replicatedWritesPerSecond">): ReplicaTraffic | null {
  if (writes === undefined) return null;
  const reads = formatRateOf(Math.max(0, demandPerSecond - writes), "reads");
  return { full: `${reads} + ${formatRateOf(writes, "replicated writes")}`, writes: formatRateOf(writes, "writes") };
}
