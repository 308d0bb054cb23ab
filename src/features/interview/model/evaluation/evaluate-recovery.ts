import { describeDownJourneys } from "#src/analysis/what-if/describe-journey-impact.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { journeyPhrase, nodeName } from "#src/core/design/names.ts";
import { edgesTo } from "#src/core/design/queries.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import type { AnswerMark } from "#src/core/results/what-if-answer.ts";
import { definedFields, excluding, joinNonEmpty } from "#src/core/util/collections.ts";
import { once } from "#src/core/util/once.ts";
import type { TargetedCurveball } from "../round/prompt-state.ts";
import { type AnalysisRequest, analyzeRequest } from "./analyze-request.ts";
import { type AnalyzedDesign, analyzeForEvaluation } from "./analyzed-design.ts";
import { evaluateCondition } from "./conditions.ts";
import { findLostResult } from "./entities/check-entity.ts";
import { type CheckResult, evaluateTest } from "./evaluate-test.ts";
import { assessImpact, solveFailure } from "./failures/assess-impact.ts";
import { addedSince, findTargets, nodesOn, pathsOf, targetsOf } from "./failures/find-targets.ts";
import type { SolvedFailure } from "./failures/list-findings.ts";
import { categoryOf, isIn, isJourneyConnected, namesOf } from "./node-queries.ts";
import { adviseOnOverload } from "./overloaded-nodes.ts";
import { scaleStateless } from "./sketch/size-components.ts";
import type { JourneyPath } from "./sketch-reading.ts";

export interface ActiveCurveball extends TargetedCurveball {
  /** The interview question's required traffic and SLOs, as changed by this and earlier curveballs. */
  readonly spec: Design;
}

/** A failure event has `advice` only if it overloads a component. `hintRepair` covers the rest. */
export interface Recovery extends CheckResult {
  readonly marks?: readonly AnswerMark[];
  /** The one journey that a failure is checked for, and the others that it takes down. */
  readonly scope?: string;
  /** A sketch with the instances that it has during a curveball that shows metrics. */
  readonly scaledDesign?: Design;
}

/** Checks whether a design survives the active curveball (a surprise failure or requirement). */
export function evaluateRecovery(
  request: Omit<AnalysisRequest, "spec">,
  { curveball, effects: earlier, spec }: ActiveCurveball,
): Recovery {
  const { id, journey, expects } = curveball;
  const analyzed = analyzeRequest({ ...request, spec });
  if (analyzed === null) return { holds: null, at: [], found: "The design can't be evaluated yet" };
  const effects = findTargets(analyzed, curveball, earlier);
  if (journey === undefined) {
    const after = analyzeDuring(analyzed, effects);
    const result = evaluateCondition({ id, test: { type: "all", of: expects } }, after, evaluateTest);
    return after === null || after.design === analyzed.design ? result : { ...result, scaledDesign: after.design };
  }
  const path = pathsOf(analyzed).find((one) => one.journey === journey);
  if (!path || effects.length === 0 || !isJourneyConnected(analyzed.design, journey))
    return {
      holds: false,
      at: [],
      found: "The design still needs what you removed. Restore it, and put it on the route",
    };
  const solved = solveFailure(analyzed, { curveball, effects });
  if (solved === null) return { holds: null, at: [], found: "The design can't be analyzed with this failure" };
  const impact = assessImpact(solved, path, request.question);
  const { holds, found, marks, busiest } = impact;
  const shown = { marks, at: [journey], supposed: solved.effects };
  const lost = holds ? findUnreturnedResult(analyzed, effects) : null;
  if (lost !== null) return { ...lost, ...shown };
  const failure = { curveball, effects };
  const reason = holds || solved.hasUnfitStandby ? null : explainAddition(analyzed.design, failure, path);
  const advice =
    busiest && saturates(busiest.utilization) ? adviseOnOverload(analyzed, ownerId(busiest.node)) : undefined;
  const scope = describeScope(solved, journey);
  return { holds, found: joinNonEmpty([found, reason], ". "), scope, ...definedFields({ advice }), ...shown };
}

/** Example: "for “Load a photo”, but “Share a photo” is down". */
function describeScope({ design, consequence }: SolvedFailure, journey: string): string {
  const others = consequence.journeys.filter(({ id }) => id !== journey);
  return joinNonEmpty([`for ${journeyPhrase(design, journey)}`, describeDownJourneys(design, others)], ", but ");
}

/** Analyzes a design under a curveball's effects. A sketch's stateless components scale to meet them. */
export function analyzeDuring(analyzed: AnalyzedDesign, effects: readonly ScenarioEffect[]): AnalyzedDesign | null {
  const { design, requiredJourneys, sketch } = analyzed;
  if (effects.length === 0) return analyzed;
  if (sketch === null) return analyzeForEvaluation(design, requiredJourneys, effects);
  const atBest = once(() => {
    const best = sketch.atBest();
    return best && analyzeDuring(best, effects);
  });
  return analyzeForEvaluation(scaleStateless(design, effects), requiredJourneys, effects, { ...sketch, atBest });
}

/** A queue hides a provider's failure, but the journey still needs its result. */
export function findUnreturnedResult(analyzed: AnalyzedDesign, effects: readonly ScenarioEffect[]): CheckResult | null {
  const lost = findLostResult(analyzed);
  return lost?.at.some((node) => targetsOf(effects).includes(node)) ? lost : null;
}

/** Says why the newest component that the journey doesn't use is no repair. */
function explainAddition(design: Design, { curveball, effects }: TargetedCurveball, path: JourneyPath): string | null {
  const [failed = ""] = targetsOf(effects);
  const callersOf = (id: string): readonly string[] => edgesTo(design, id).map(({ source }) => source);
  const callers = callersOf(failed).filter((id) => nodesOn(path).includes(id));
  const added = excluding(addedSince(design, curveball), nodesOn(path));
  // A replica, or a dependency of another addition, isn't meant to be called directly.
  const id = added.findLast((one) => !callersOf(one).some((caller) => caller === failed || added.includes(caller)));
  if (id === undefined || callers.length === 0) return null;
  const lead = `${nodeName(design, id)} can't take over, because`;
  const unconnected = excluding(callers, callersOf(id));
  if (unconnected.length > 0) return `${lead} it gets no requests from ${namesOf(design, unconnected)}`;
  const category = categoryOf(design.nodes.get(failed)) ?? "";
  return isIn(design, id, category, "cache", "broker") ? null : `${lead} it's another type of component`;
}
