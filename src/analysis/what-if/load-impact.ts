import { edgeCallRate, edgeFailureRate } from "#src/analysis/compile/results/edge-reports.ts";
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
  { compiled, solution }: SettledCascade,
): Pick<Consequence, "fallbacks" | "goneWithout" | "dropped"> {
  const [fallbacks, goneWithout, dropped] = [
    new Map<string, number>(),
    new Map<string, number>(),
    new Map<string, number>(),
  ];
  const unbuffered = new Set(unbufferedSendsOf(compiled).map((call) => compiled.model.calls[call]?.edge));
  const whole = baseline.analysis.compiled;
  for (const { edge, index, source, target, condition, optional } of compiled.resolved.edges) {
    function add(
      rates: Map<string, number>,
      increase: number,
      traffic = baseline.nodes.get(source.node.id)?.demandPerSecond,
    ): void {
      if (increase > minTrafficFraction * (traffic ?? 0)) addTo(rates, target.node.id, increase);
    }
    const before = itemById(baseline.report.edges, edge.id);
    const [calls, failures] = [edgeCallRate(compiled, solution, index), edgeFailureRate(compiled, solution, index)];
    if (condition === "fallback") add(fallbacks, calls - (before?.demandPerSecond ?? 0));
    // An optional publish loses a message. Other optional calls are expendable, and a failed cache read is a miss.
    if (unbuffered.has(index) && (!optional || target.kind.role === "broker"))
      add(dropped, failures - edgeFailureRate(whole, baseline.solution, whole.model.edgeIds.indexOf(edge.id)), calls);
    else if (optional && target.kind.role !== "cache") add(goneWithout, failures - (before?.unansweredPerSecond ?? 0));
  }
  const listOf = (rates: Map<string, number>) => [...rates].map(([node, callsPerSecond]) => ({ node, callsPerSecond }));
  return { fallbacks: listOf(fallbacks), goneWithout: listOf(goneWithout), dropped: listOf(dropped) };
}
