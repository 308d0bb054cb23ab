import type { Design } from "#src/core/design/document.ts";
import type { TargetedCurveball } from "../../round/prompt-state.ts";
import { type AnalysisRequest, analyzeRequest } from "../analyze-request.ts";
import type { AnalyzedDesign } from "../analyzed-design.ts";
import { conditionsOf, evaluateCondition, isConstraint } from "../conditions.ts";
import { type ActiveCurveball, evaluateRecovery } from "../evaluate-recovery.ts";
import { findTargets, pathsOf } from "./find-targets.ts";
import { listRepairs } from "./list-repairs.ts";
import { applyRepair, describeRepair, type Repair } from "./repair.ts";

/**
 * Returns the first repair that passes the same check as a candidate's own edit, and that costs the diagram no
 * condition. Null if none can be drawn.
 */
export function findRepair(request: AnalysisRequest, analyzed: AnalyzedDesign, active: ActiveCurveball): Repair | null {
  const { curveball } = active;
  const path = pathsOf(analyzed).find(({ journey }) => journey === curveball.journey);
  if (path === undefined) return null;
  const effects = findTargets(analyzed, curveball, active.effects);
  const isSound = (design: Design | null): boolean =>
    design !== null &&
    evaluateRecovery({ ...request, design }, active).holds === true &&
    !breaksCondition(request, analyzed, design, { curveball, effects });
  const repairs = listRepairs(request.design, { curveball, effects }, path);
  return repairs.find((repair) => isSound(applyRepair(request.design, repair))) ?? null;
}

function breaksCondition(
  request: AnalysisRequest,
  before: AnalyzedDesign,
  design: Design,
  failure: TargetedCurveball,
): boolean {
  const { question, spec, repairs = [] } = request;
  const after = analyzeRequest({ ...request, design, repairs: [...repairs, failure] });
  const given = question.kind === "repair" ? analyzeRequest({ design: spec, question, spec }) : null;
  return conditionsOf(question, spec, after).some(
    (condition) =>
      evaluateCondition(condition, after).holds === false &&
      evaluateCondition(condition, before).holds !== false &&
      !isConstraint(condition, given),
  );
}

export interface RepairHint {
  readonly repair: Repair;
  readonly text: string;
}

/** Returns what to draw to repair the active failure. */
export function hintRepair(request: AnalysisRequest & { readonly active: ActiveCurveball }): RepairHint | null {
  const { active } = request;
  const analyzed = analyzeRequest({ ...request, spec: active.spec });
  const repair = analyzed && findRepair(request, analyzed, active);
  return repair && { repair, text: describeRepair(request.design, repair) };
}
