import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import type { AnalysisReport, NodeReport } from "#src/core/results/analysis-report.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { formatRate } from "#src/core/util/format.ts";

/** A smaller excess can be rounding, because rates are shown with three digits. */
const minExcess = 1.01;

/** Explains an arrival rate above the rate that callers send. Returns null if the two agree. */
export function describeReplicatedArrivals(design: Design, { edges }: AnalysisReport, node: NodeReport): string | null {
  const { id, arrivalsPerSecond, readsPerSecond, units, partitions } = node;
  const [name, arrivals] = [nodeName(design, id), formatRate(arrivalsPerSecond)];
  if (readsPerSecond !== undefined)
    return arrivalsPerSecond > minExcess * readsPerSecond
      ? `Callers send ${formatRate(readsPerSecond)} to ${name}. The arrival rate of ${arrivals} also counts each write once per replica.`
      : null;
  if (units * partitions < 2) return null;
  const sent = sumBy(edges, (edge) => (design.edges.get(edge.id)?.target === id ? edge.callsPerSecond : 0));
  return sent > 0 && arrivalsPerSecond > minExcess * sent
    ? `Callers send ${formatRate(sent)} to ${name}. The arrival rate of ${arrivals} counts a request once for each replica or shard that serves it.`
    : null;
}
