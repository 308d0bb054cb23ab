import { demandAt } from "#src/analysis/compile/demand.ts";
import { edgeCallRate, edgeFailureRate, edgeRatesByReceiver } from "#src/analysis/compile/results/edge-reports.ts";
import { unbufferedSendsOf } from "#src/analysis/compile/results/unbuffered-sends.ts";
import { addTo, descending } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { type Baseline, busiestOf } from "./baseline.ts";
import type { Consequence, LoadedNode } from "./outage-impact-types.ts";
import type { SettledCascade } from "./settle-cascade.ts";

/** Utilization increases below this value aren't reported. */
const minUtilizationGain = 0.01;
const maxNodes = 10;
/** Calls are reported only above this fraction of the traffic. */
const minTrafficFraction = 0.001;

const gainOf = ({ utilizationAfter, utilizationBefore }: LoadedNode): number => utilizationAfter - utilizationBefore;

/** Finds the components that get busier during an outage. */
export function computeLoadImpact(
  baseline: Baseline,
  { variant, saturated }: SettledCascade,
  backlogs: Consequence["backlogs"],
): Pick<Consequence, "saturated" | "moreLoaded" | "fullestNext"> {
  const loads = variant
    .loads()
    .filter(({ capacityPerSecond, state }) => capacityPerSecond !== null && state !== "blocked" && state !== "down")
    .sort(descending(({ demandUtilization }) => demandUtilization));
  const changes = loads.flatMap((after): LoadedNode | [] => {
    const before = baseline.nodes.get(after.id);
    if (before === undefined) return [];
    return {
      node: after.id,
      arrivalsBefore: before.demandPerSecond,
      arrivalsAfter: after.demandPerSecond,
      utilizationBefore: before.demandUtilization,
      utilizationAfter: after.demandUtilization,
    };
  });
  const behind = new Set([...saturated, ...backlogs].map(({ node }) => node));
  return {
    saturated,
    moreLoaded: changes
      .filter((change) => gainOf(change) >= minUtilizationGain)
      .sort(descending(gainOf))
      .slice(0, maxNodes),
    fullestNext: busiestOf(loads.filter(({ id }) => !behind.has(id))),
  };
}

/** Finds the calls that fall back, go unanswered, or get lost more often during an outage. */
export function computeCallImpact(
  baseline: Baseline,
  cascade: SettledCascade,
): Pick<Consequence, "fallbacks" | "goneWithout" | "dropped"> {
  const { compiled, solution } = cascade;
  const fallbacks = addedFallbackRates(baseline, cascade);
  const goneWithout = new Map<string, number>();
  const dropped = new Map<string, number>();
  const unbuffered = new Set(unbufferedSendsOf(compiled).map((call) => compiled.model.calls[call]?.edge));
  const whole = baseline.analysis.compiled;
  for (const { edge, index, source, target, optional } of compiled.resolved.edges) {
    function add(
      rates: Map<string, number>,
      increase: number,
      traffic = baseline.nodes.get(source.node.id)?.demandPerSecond,
    ): void {
      if (increase > minTrafficFraction * (traffic ?? 0)) addTo(rates, target.node.id, increase);
    }
    const before = itemById(baseline.report.edges, edge.id);
    const [calls, failures] = [edgeCallRate(compiled, solution, index), edgeFailureRate(compiled, solution, index)];
    // An optional publish loses a message. Other optional calls are expendable, and a failed cache read is a miss.
    if (unbuffered.has(index) && (!optional || target.kind.role === "broker"))
      add(dropped, failures - edgeFailureRate(whole, baseline.solution, whole.model.edgeIds.indexOf(edge.id)), calls);
    else if (optional && target.kind.role !== "cache") add(goneWithout, failures - (before?.unansweredPerSecond ?? 0));
  }
  const listOf = (rates: Map<string, number>) => [...rates].map(([node, callsPerSecond]) => ({ node, callsPerSecond }));
  return { fallbacks: listOf(fallbacks), goneWithout: listOf(goneWithout), dropped: listOf(dropped) };
}

/** Returns the extra fallback calls per second that each component gets, by node ID. */
function addedFallbackRates(baseline: Baseline, { compiled, solution }: SettledCascade): Map<string, number> {
  const added = new Map<string, number>();
  const whole = baseline.analysis.compiled;
  for (const edge of compiled.resolved.edges) {
    const usualEdge = edge.condition === "fallback" && whole.resolved.edges[whole.model.edgeIds.indexOf(edge.edge.id)];
    if (!usualEdge) continue;
    const usual = edgeRatesByReceiver(whole, demandAt(baseline.analysis, baseline.load), usualEdge);
    const traffic = baseline.nodes.get(edge.source.node.id)?.demandPerSecond ?? 0;
    for (const [node, rate] of edgeRatesByReceiver(compiled, solution, edge)) {
      const increase = rate - (usual.get(node) ?? 0);
      if (increase > minTrafficFraction * traffic) addTo(added, node, increase);
    }
  }
  return added;
}
