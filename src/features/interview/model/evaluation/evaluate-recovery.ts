import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { edgesTo } from "#src/core/design/queries.ts";
import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import type { AnswerMark } from "#src/core/results/what-if-answer.ts";
import { excluding, joinNonEmpty } from "#src/core/util/collections.ts";
import type { TargetedCurveball } from "../round/prompt-state.ts";
import { type AnalysisRequest, analyzeRequest } from "./analyze-request.ts";
import type { AnalyzedDesign } from "./analyzed-design.ts";
import { evaluateCondition } from "./conditions.ts";
import { findLostResult } from "./entities/check-entity.ts";
import { type CheckResult, evaluateTest } from "./evaluate-test.ts";
import { assessImpact, type JourneyImpact, type Load, solveFailure } from "./failures/assess-impact.ts";
import { addedSince, findTargets, isStateful, nodesOn, pathsOf, targetsOf } from "./failures/find-targets.ts";
import { categoryOf, isIn, isJourneyConnected, namesOf } from "./node-queries.ts";
import { overloadFailure } from "./overloaded-nodes.ts";
import type { JourneyPath } from "./sketch-reading.ts";

export interface ActiveCurveball extends TargetedCurveball {
  /** The interview question's required traffic and SLOs, as changed by this and earlier curveballs. */
  readonly spec: Design;
}

/** The `advice` of a failure event is a hint. */
export interface Recovery extends CheckResult {
  readonly marks?: readonly AnswerMark[];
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
    const after = analyzeRequest({ ...request, spec }, effects);
    return evaluateCondition({ id, test: { type: "all", of: expects } }, after, evaluateTest);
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
  const { holds, found, marks } = impact;
  const shown = { marks, at: [journey], supposed: solved.effects };
  // A queue hides a provider's failure, but the journey still needs its result.
  const lost = holds ? findLostResult(analyzed) : null;
  if (lost?.at.some((node) => targetsOf(effects).includes(node))) return { ...lost, ...shown };
  const failure = { curveball, effects };
  const reason = holds || solved.hasUnfitStandby ? null : explainAddition(analyzed.design, failure, path);
  return { holds, found: joinNonEmpty([found, reason], ". "), advice: listFixes(analyzed, failure, impact), ...shown };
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

const degradations = {
  delay: "You can also put a queue and a worker in front of it.",
  skip: "You can also label the call to it “optional”.",
  stale: "You can also cache its responses.",
} as const;

/** Names the kinds of edit that count. The design idea behind them is the next hint. */
function listFixes(analyzed: AnalyzedDesign, failure: TargetedCurveball, impact: JourneyImpact): string {
  const { design } = analyzed;
  const { curveball, effects } = failure;
  const { busiest, outcomes } = impact;
  const [id = ""] = targetsOf(effects);
  const name = nodeName(design, id);
  const scaling = busiest && saturates(busiest.utilization) ? adviseOnLoad(analyzed, busiest) : undefined;
  const lacksCapacity = isIn(design, id, "server") && effects.some(({ type, amount }) => type !== "errors" && amount);
  if (lacksCapacity || edgesTo(design, id).length === 0) return scaling ?? "Add instances along the route.";
  if (outcomes[0] === "loses-data" && isIn(design, id, "store"))
    return `An async replica lacks the latest writes. Type “${name} with a standby” to replicate them synchronously.`;
  const canFailOver = isStateful(design, id) && effects.every(({ type }) => type === "down" || type === "cold");
  const backup = isIn(design, id, "external")
    ? `Connect the caller of ${name} to a second provider.`
    : `This hits every instance of ${name}. Draw “Backup ${name}” with the same connections in and out.`;
  const standby = isStateful(design, id)
    ? `Connect ${name} to a second one, so that it has the data, and connect the caller to that one too.`
    : backup;
  const replica = canFailOver && `Or type “${name} with a replica”.`;
  return joinNonEmpty([standby, replica, curveball.accepts && degradations[curveball.accepts], scaling], " ");
}

function adviseOnLoad(analyzed: AnalyzedDesign, { node, utilization }: Load): string | undefined {
  const nodes = analyzed.report.nodes.map((row) =>
    row.id === node ? { ...row, demandUtilization: utilization } : row,
  );
  return overloadFailure({ ...analyzed, report: { ...analyzed.report, nodes } }, node).advice;
}
