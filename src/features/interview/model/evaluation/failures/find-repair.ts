import type { Design } from "#src/core/design/document.ts";
import { type AnalysisRequest, analyzeRequest } from "../analyze-request.ts";
import type { AnalyzedDesign } from "../analyzed-design.ts";
import { type ActiveCurveball, evaluateRecovery } from "../evaluate-recovery.ts";
import { findTargets, pathsOf } from "./find-targets.ts";
import { listRepairs } from "./list-repairs.ts";
import { applyRepair, describeRepair, type Repair } from "./repair.ts";

/** Returns the first repair that passes the same check as a candidate's own edit. Null if none can be drawn. */
export function findRepair(request: AnalysisRequest, analyzed: AnalyzedDesign, active: ActiveCurveball): Repair | null {
  const { curveball } = active;
  const path = pathsOf(analyzed).find(({ journey }) => journey === curveball.journey);
  if (path === undefined) return null;
  const effects = findTargets(analyzed, curveball, active.effects);
  const survives = (design: Design | null): boolean =>
    design !== null && evaluateRecovery({ ...request, design }, active).holds === true;
  const repairs = listRepairs(request.design, { curveball, effects }, path);
  return repairs.find((repair) => survives(applyRepair(request.design, repair))) ?? null;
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
