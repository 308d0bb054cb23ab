import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { analyzeForEvaluation } from "../evaluation/analyzed-design.ts";
import { applySpec } from "../evaluation/apply-spec.ts";
import { evaluateCondition } from "../evaluation/conditions.ts";
import type { CheckResult } from "../evaluation/evaluate-test.ts";
import type { Curveball } from "../questions/question.ts";

export interface ActiveCurveball {
  readonly curveball: Curveball;
  readonly effects: readonly ScenarioEffect[];
  /** The interview question's required traffic and SLOs, as changed by this and earlier curveballs. */
  readonly spec: Design;
}

/**
 * Checks whether a design survives the active curveball (a surprise failure or requirement). Ignores effects on nodes
 * that have since been deleted.
 */
export function evaluateRecovery(design: Design, { curveball, effects, spec }: ActiveCurveball): CheckResult {
  const remaining = effects.filter(({ target }) => target === undefined || design.nodes.has(target));
  const analyzed = analyzeForEvaluation(applySpec(design, spec), [...spec.journeys.keys()], remaining);
  return evaluateCondition({ test: { type: "all", of: curveball.expects } }, analyzed);
}
