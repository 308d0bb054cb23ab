import { edgeCallRate, edgeFailureRate } from "#src/core/compile/results/edge-reports.ts";
import { loadReports } from "#src/core/compile/results/load-reports.ts";
import { unbufferedSendsOf } from "#src/core/compile/results/unbuffered-sends.ts";
import { addTo, descending, getOrCreate } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import type { Baseline } from "./baseline.ts";
import type { Consequence, LoadedNode } from "./outage-impact-types.ts";
import type { SettledCascade } from "./settle-cascade.ts";

interface NodeLoad {
  readonly node: string;
  readonly arrivalsPerSecond: number;
  /** Demand divided by capacity, as in the report. */
  readonly utilization: number;
}

/** Utilization increases below this value aren't reported. */
const minUtilizationGain = 0.01;
const maxNodes = 10;

/** Returns the load of every node that has a capacity and isn't down or blocked, sorted by descending utilization. */
export function computeNodeLoads({ compiled, solution }: SettledCascade): readonly NodeLoad[] {
  return loadReports(compiled, solution)
    .parts.filter(
      ({ id, capacityPerSecond, blockedBy }) =>
        capacityPerSecond !== null && blockedBy === undefined && !compiled.state.down.has(id),
    )
    .map(({ id, demandPerSecond, demandUtilization }) => ({
      node: id,
      arrivalsPerSecond: demandPerSecond,
      utilization: demandUtilization,
    }))
    .sort((first, second) => second.utilization - first.utilization);
}

export function findMoreLoaded(baseline: Baseline, after: readonly NodeLoad[]): readonly LoadedNode[] {
  const gain = ({ utilizationAfter, utilizationBefore }: LoadedNode): number => utilizationAfter - utilizationBefore;
  return after
    .flatMap(({ node, arrivalsPerSecond, utilization }): readonly LoadedNode[] => {
      const now = baseline.nodes.get(node);
      if (now === undefined || utilization - now.demandUtilization < minUtilizationGain) return [];
      return [
        {
          node,
          arrivalsBefore: now.demandPerSecond,
          arrivalsAfter: arrivalsPerSecond,
          utilizationBefore: now.demandUtilization,
          utilizationAfter: utilization,
        },
      ];
    })
    .sort(descending(gain))
    .slice(0, maxNodes);
}

/** Report a fallback or a failed optional call only above this fraction of the caller's traffic. */
const minTrafficFraction = 0.001;

export function findFallbackTraffic(baseline: Baseline, after: SettledCascade): Consequence["fallbacks"] {
  const earlier = new Map(baseline.report.edges.map(({ id, callsPerSecond }) => [id, callsPerSecond]));
  const found = new Map<string, number>();
  for (const { edge, index, source, target, condition } of after.compiled.resolved.edges) {
    if (condition !== "fallback") continue;
    const increase = edgeCallRate(after.compiled, after.solution, index) - (earlier.get(edge.id) ?? 0);
    if (increase <= minTrafficFraction * (baseline.nodes.get(source.node.id)?.arrivalsPerSecond ?? 0)) continue;
    addTo(found, target.node.id, increase);
  }
  return [...found].map(([node, callsPerSecond]) => ({ node, callsPerSecond }));
}

/** Returns the targets of optional calls that fail more often, except for cache misses and lost messages. */
export function findFailedOptionalCalls(
  baseline: Baseline,
  { compiled, solution }: SettledCascade,
): Consequence["goneWithout"] {
  const found = new Map<string, number>();
  for (const { edge, index, source, target, optional } of compiled.resolved.edges) {
    if (!optional || target.kind.role === "cache" || lossyEdgesOf(compiled).has(index)) continue;
    const earlier = itemById(baseline.report.edges, edge.id)?.unansweredPerSecond ?? 0;
    const increase = edgeFailureRate(compiled, solution, index) - earlier;
    if (increase <= minTrafficFraction * (baseline.nodes.get(source.node.id)?.arrivalsPerSecond ?? 0)) continue;
    addTo(found, target.node.id, increase);
  }
  return [...found].map(([node, callsPerSecond]) => ({ node, callsPerSecond }));
}

const lossyEdges = new WeakMap<SettledCascade["compiled"], ReadonlySet<number>>();

/** Returns the indexes of the edges whose failed calls count as lost messages. Other optional calls are expendable. */
function lossyEdgesOf(compiled: SettledCascade["compiled"]): ReadonlySet<number> {
  return getOrCreate(lossyEdges, compiled, () => {
    const edges = unbufferedSendsOf(compiled).flatMap(
      (call) => compiled.resolved.edges[compiled.model.calls[call]?.edge ?? -1] ?? [],
    );
    return new Set(
      edges.flatMap(({ index, optional, target }) => (optional && target.kind.role !== "broker" ? [] : index)),
    );
  });
}

/** Returns the targets of async calls that are lost more often. */
export function findDroppedCalls(baseline: Baseline, { compiled, solution }: SettledCascade): Consequence["dropped"] {
  const found = new Map<string, number>();
  const edges = lossyEdgesOf(compiled);
  for (const { edge, index, target } of compiled.resolved.edges) {
    if (!edges.has(index)) continue;
    // The outage is solved on a subgraph, which has its own indexes.
    const whole = baseline.analysis.compiled;
    const earlier = edgeFailureRate(
      whole,
      baseline.solution,
      whole.resolved.edges.findIndex((each) => each.edge.id === edge.id),
    );
    const increase = edgeFailureRate(compiled, solution, index) - earlier;
    if (increase > minTrafficFraction * edgeCallRate(compiled, solution, index)) addTo(found, target.node.id, increase);
  }
  return [...found].map(([node, callsPerSecond]) => ({ node, callsPerSecond }));
}
