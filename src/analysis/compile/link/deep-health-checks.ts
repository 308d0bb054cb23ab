import { distributionOfTime } from "#src/core/engine/latency/service-time-distribution.ts";
import { tailProbability } from "#src/core/engine/latency/tail-sampler.ts";
import type { UpstreamPolicy } from "#src/core/engine/model/upstream.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { meanCalls } from "../resolve/call-plan.ts";
import { callerWaits } from "../resolve/caller-waits.ts";
import { groupCopies } from "../resolve/copies.ts";
import { outgoingEdges, type ResolvedDesign, type ResolvedEdge } from "../resolve/resolved-design.ts";
import type { ScenarioState } from "../scenario.ts";
import { withOriginCalls } from "./origin-calls.ts";

/**
 * Returns the calls that a proxy's health check makes through the edge's target: the target's required sync calls,
 * followed through any router that has only one target. It's empty unless the check includes dependencies.
 */
export function checkedDependencies(resolved: ResolvedDesign, edge: ResolvedEdge): readonly ResolvedEdge[] {
  const check = edge.source.expectations.upstream?.healthCheck;
  if (check?.includesDependencies !== true) return [];
  if (check.isEndToEnd === true) return endToEndDependencies(resolved, edge);
  const requiredCalls = ({ target }: ResolvedEdge): readonly ResolvedEdge[] => {
    const calls = withOriginCalls(resolved, outgoingEdges(resolved, target));
    const hasAlternative =
      calls.some(({ condition }) => condition === "fallback") || (target.kind.role === "router" && calls.length > 1);
    if (hasAlternative) return [];
    return calls.filter(
      (call) => call.mode === "synchronous" && !call.optional && call.quorum === null && call.cache === null,
    );
  };
  return [
    ...reachableFrom(requiredCalls(edge), (call) => (call.target.kind.role === "router" ? requiredCalls(call) : [])),
  ];
}

/**
 * Returns the calls that a read through the edge needs, in every tier. Behind a group of copies, only the components
 * that all of them need count.
 */
function endToEndDependencies(resolved: ResolvedDesign, edge: ResolvedEdge): readonly ResolvedEdge[] {
  const { design, edges } = resolved;
  const known = new Map<number, readonly ResolvedEdge[]>();
  const readers = [...design.journeys.values()].filter(({ operation }) => operation !== "write");
  const isRequired = (call: ResolvedEdge): boolean =>
    callerWaits(call) &&
    !call.optional &&
    call.quorum === null &&
    call.calls !== 0 &&
    call.mode !== "replication" &&
    call.condition !== "write" &&
    (readers.length === 0 || readers.some(({ id }) => meanCalls(call, id) > 0)) &&
    call.cache?.expectations.cacheAside !== true;
  const behind = ({ target }: ResolvedEdge): readonly ResolvedEdge[] => {
    const cached = known.get(target.index);
    if (cached !== undefined) return cached;
    // A call that returns to this node adds nothing.
    known.set(target.index, []);
    const drawn = edges.filter(({ source }) => source.index === target.index);
    const calls = withOriginCalls(resolved, drawn);
    if (target.kind.role === "broker" || calls.some(({ condition }) => condition === "fallback")) return [];
    const needed = groupCopies(calls.filter(isRequired)).flatMap((copies) =>
      copies
        .map((copy) => [copy, ...behind(copy)])
        .reduce((shared, other) => shared.filter((call) => other.some((each) => each.target === call.target))),
    );
    const unique = [...new Set(needed)];
    known.set(target.index, unique);
    return unique;
  };
  return behind(edge);
}

/** Returns the fraction of the time that failed or slow dependencies keep an instance of the edge's target unhealthy. */
export function unhealthyFraction(resolved: ResolvedDesign, state: ScenarioState, edge: ResolvedEdge): number {
  const check = edge.source.expectations.upstream?.healthCheck;
  if (check?.includesDependencies !== true) return 0;
  let passed = 1;
  for (const {
    edge: { id },
    target: { node, serving },
  } of checkedDependencies(resolved, edge)) {
    if (state.down.has(node.id) || state.cutEdges.has(id)) return 1;
    passed *= 1 - (state.errorRatio.get(node.id) ?? 0);
    if (serving !== null && check.timeoutMs < Number.MAX_VALUE)
      passed *= 1 - tailProbability(distributionOfTime({ ...serving, meanMs: serving.latencyMs }), check.timeoutMs);
  }
  return unhealthyFractionAt(check, 1 - passed);
}

/**
 * Returns the fraction of the time that an instance is unhealthy if its checks fail independently. A run of n results
 * that each have probability p takes (1 − pⁿ) / ((1 − p)pⁿ) checks on average (Feller 1968).
 */
export function unhealthyFractionAt(check: NonNullable<UpstreamPolicy["healthCheck"]>, failureRatio: number): number {
  if (failureRatio < 1e-9 || failureRatio > 1 - 1e-9) return Math.round(failureRatio);
  const runsPerCheck = (probability: number, length: number): number =>
    ((1 - probability) * probability ** length) / (1 - probability ** length);
  const falls = runsPerCheck(failureRatio, check.failedChecks);
  return falls === 0 ? 0 : falls / (falls + runsPerCheck(1 - failureRatio, check.passedChecks));
}
