import { forEachStep, replaceSteps } from "#src/core/engine/flow/program-walk.ts";
import type { CallSite, Program } from "#src/core/engine/model/analysis-model.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { edgesForJourney } from "../resolve/call-conditions.ts";
import { callsOnPath } from "../resolve/call-paths.ts";
import { applicableEdges, meanCalls } from "../resolve/call-plan.ts";
import { isRoutedByJourney, picksOneTarget } from "../resolve/copies.ts";
import type { PlanContext } from "../resolve/plan-context.ts";
import { sequenceOf } from "../resolve/program-steps.ts";
import type { ResolvedDesign, ResolvedEdge } from "../resolve/resolved-design.ts";
import { routingFractions } from "../resolve/routing-fractions.ts";
import type { ScenarioState } from "../scenario.ts";
import type { VisitRequest } from "./visit-request.ts";

/**
 * Fails the calls that a node still sends to failed copies, until its health checks detect them. `program` already
 * avoids those copies, so each call to a remaining one first fails with their share.
 */
export function withUndetectedFailures(
  program: Program,
  { undetectedEdges }: ScenarioState,
  plan: PlanContext,
  request: VisitRequest,
  callSites: readonly CallSite[],
): Program {
  if (undetectedEdges === undefined) return program;
  const edgeOf = (step: Program): number | undefined => (step.op === "call" ? callSites[step.call]?.edge : undefined);
  const called = new Set<number | undefined>();
  forEachStep(program, (step) => void called.add(edgeOf(step)));
  const declared = callsOnPath(edgesForJourney(plan.declaredEdges, plan.journeyId), request.path);
  const usual = applicableEdges(declared, plan).filter(
    ({ index, edge }) => called.has(index) || undetectedEdges.has(edge.id),
  );
  return replaceSteps(program, (step) => {
    const call = usual.find(({ index }) => index === edgeOf(step));
    if (call === undefined) return null;
    const copies = usual.filter((other) => sharesRequestsWith(call, other));
    const shares = sharesOf(call, copies, plan.journeyId);
    const failed = sumBy(copies, ({ index, edge }, position) =>
      called.has(index) ? 0 : (shares[position] ?? 0) * (undetectedEdges.get(edge.id) ?? 0),
    );
    return failed > 0 ? sequenceOf([{ op: "reject", probability: Math.min(1, failed) }, step]) : null;
  });
}

/** Returns the failures that callers know of. Only those move a cache's keys to other nodes. */
export function detectedFailures({ edges }: ResolvedDesign, state: ScenarioState): ScenarioState {
  const { undetectedEdges } = state;
  if (undetectedEdges === undefined) return state;
  const down = new Set(state.down);
  for (const { edge, target } of edges) if (undetectedEdges.has(edge.id)) down.delete(target.node.id);
  return { ...state, down };
}

/** If an edge lists a journey, a gateway ignores its other edges for that journey. */
function sharesRequestsWith(call: ResolvedEdge, other: ResolvedEdge): boolean {
  return other.copyGroup === call.copyGroup && (isRoutedByJourney(other) || !isRoutedByJourney(call));
}

function sharesOf({ source }: ResolvedEdge, copies: readonly ResolvedEdge[], journeyId: string): readonly number[] {
  const isHashed = source.kind.routing(source.rawSettings) === "hash";
  if (picksOneTarget(source)) return routingFractions(source, copies, isHashed ? "hash" : "random");
  const weighted = copies.map((copy) => ({ ...copy, weight: copy.weight * meanCalls(copy, journeyId) }));
  return routingFractions(source, weighted, "random");
}
