import type { CompiledDesign } from "#src/core/compile/compile-design.ts";
import { checkedDependencies } from "#src/core/compile/link/deep-health-checks.ts";
import { journeysWithoutAlternative } from "#src/core/compile/link/failed-targets.ts";
import type { Catalog, ResolvedEdge } from "#src/core/compile/resolve/resolved-design.ts";
import { loadReports } from "#src/core/compile/results/load-reports.ts";
import type { ScenarioState } from "#src/core/compile/scenario.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import { solveModel } from "#src/core/engine/solve/solve-model.ts";
import type { SaturatedNode } from "./outage-impact-types.ts";
import { compileState } from "./outage-states.ts";

export interface SettledCascade {
  readonly compiled: CompiledDesign;
  readonly solution: Solution;
  readonly saturated: readonly SaturatedNode[];
}

/** Backlog growth below this fraction of the arrival rate is a rounding error. */
const minGrowthFraction = 1e-6;

/**
 * Models a cascading failure by reanalyzing an outage until no more nodes fail. Returns null if the design can't be
 * analyzed.
 *
 * Each pass already models timeouts, retries, breakers, fallbacks, and blocked threads. Between passes, each router
 * drops its saturated targets, because their health checks queue behind requests. If all of its targets are saturated,
 * it keeps them. The loop ends because each pass drops at least one edge.
 *
 * @param wasSaturated whether a node was already saturated before the outage
 */
export function settleCascade(
  state: ScenarioState,
  catalog: Catalog,
  load: number,
  wasSaturated: (node: string) => boolean,
): SettledCascade | null {
  const saturated = new Map<string, SaturatedNode>();
  let cutEdges = state.cutEdges;
  for (let round = 1; ; round++) {
    const variant = compileState(round === 1 ? state : { ...state, cutEdges }, catalog);
    if (variant === null) return null;
    const { compiled, prepared } = variant;
    const solution = solveModel(prepared, load, { details: false });
    const overloaded = findOverloadedNodes(compiled, solution);
    const loads = overloaded.size === 0 ? [] : loadReports(compiled, solution).parts;
    // A cause's own queue stays short if the excess requests wait in its blocked callers.
    const causes = new Set(
      loads.flatMap(({ id, blockedBy }) => (overloaded.has(id) && !wasSaturated(id) ? (blockedBy ?? []) : [])),
    );
    const affected = loads.filter(({ id }) => overloaded.has(id) || causes.has(id));
    for (const { id: node, demandUtilization: utilization, blockedBy } of affected.sort(
      (a, b) => b.demandUtilization - a.demandUtilization,
    )) {
      if (wasSaturated(node) || saturated.has(node)) continue;
      saturated.set(node, {
        node,
        utilization,
        round,
        isDropped: false,
        ...(blockedBy !== undefined && { blockedBy }),
      });
    }
    const dropped = droppedEdges(compiled, { ...state, cutEdges }, overloaded);
    if (dropped.length === 0) return { compiled, solution, saturated: [...saturated.values()] };
    for (const { target } of dropped) {
      const entry = saturated.get(target.node.id);
      if (entry !== undefined) saturated.set(entry.node, { ...entry, isDropped: true });
    }
    cutEdges = new Set([...cutEdges, ...dropped.map(({ edge }) => edge.id)]);
  }
}

/** Returns the nodes whose queues grow without bound. */
function findOverloadedNodes(compiled: CompiledDesign, solution: Solution): ReadonlySet<string> {
  const found = compiled.resolved.nodes.flatMap(({ node, index }) => {
    const station = solution.stations[compiled.stationOfNode[index] ?? -1];
    return station !== undefined && station.backlogGrowthPerSecond > minGrowthFraction * station.arrivalsPerSecond
      ? [node.id]
      : [];
  });
  return new Set(found);
}

/**
 * Returns the edges that health-checking routers drop because the target is overloaded and an alternative exists,
 * or because their checks include an overloaded dependency and they don't fail open.
 */
function droppedEdges(
  { resolved }: CompiledDesign,
  { down, cutEdges }: ScenarioState,
  overloaded: ReadonlySet<string>,
): readonly ResolvedEdge[] {
  const { outgoing, design } = resolved;
  const failsCheck = (edge: ResolvedEdge): boolean =>
    checkedDependencies(resolved, edge).some(({ target }) => overloaded.has(target.node.id));
  return outgoing.flatMap((edges) => {
    const [source] = edges.map((edge) => edge.source);
    if (source === undefined || source.kind.detectionMs(source.rawSettings) === null) return [];
    const working = edges.filter(
      (edge) => edge.condition !== "fallback" && !down.has(edge.target.node.id) && !cutEdges.has(edge.edge.id),
    );
    const isOverloaded = (edge: ResolvedEdge): boolean => overloaded.has(edge.target.node.id) || failsCheck(edge);
    const failsClosed = source.expectations.upstream?.failOpenThreshold === null;
    return working.filter(
      (edge) =>
        (failsClosed && failsCheck(edge)) ||
        (source.kind.role === "router" &&
          isOverloaded(edge) &&
          journeysWithoutAlternative(design, edge, working, isOverloaded).length === 0),
    );
  });
}
