import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import type { AnalysisReport, NodeReport } from "#src/core/results/analysis-report.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { formatRate } from "#src/core/util/format.ts";

/** A smaller excess can be rounding, because rates are shown with three digits. */
const minExcess = 1.01;

/** Explains a demand above the rate that callers send. Returns null if the two agree. */
export function describeReplicatedArrivals(design: Design, { edges }: AnalysisReport, node: NodeReport): string | null {
  const { id, demandPerSecond, readDemandPerSecond, units, partitions } = node;
  const name = nodeName(design, id);
  const demand = formatRate(demandPerSecond);
  if (readDemandPerSecond !== undefined)
    return demandPerSecond > minExcess * readDemandPerSecond
      ? `Callers send ${formatRate(readDemandPerSecond)} to ${name}. The demand of ${demand} also counts each write once per replica.`
      : null;
  if (units * partitions < 2) return null;
  const sent = sumBy(edges, (edge) => (design.edges.get(edge.id)?.target === id ? edge.demandPerSecond : 0));
  return sent > 0 && demandPerSecond > minExcess * sent
    ? `Callers send ${formatRate(sent)} to ${name}. The demand of ${demand} counts a request once for each replica or shard that serves it.`
    : null;
}
