import type { Design } from "#src/core/design/document.ts";
import { journeyName } from "#src/core/design/names.ts";
import { availabilityTargetOf, budgetOf } from "#src/core/design/slo-targets.ts";
import type { SloResult } from "#src/core/results/verdict-report.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { appliesAtLevel, type Condition, type Level, type Question } from "../questions/question.ts";
import { type AnalyzedDesign, analyzeForEvaluation } from "./analyzed-design.ts";
import { applySpec } from "./apply-spec.ts";
import { type CheckResult, evaluateTest } from "./evaluate-test.ts";

/** Matches the utilization target that the gauges show. */
const utilizationTarget = 0.7;

/** Returns the pass/fail conditions that apply to every interview question. */
function commonConditions(spec: Design): readonly Condition[] {
  const ids = [...spec.journeys.keys()];
  const none = (rules: readonly string[]) => ({ type: "finding", none: rules }) as const;
  const slo = (type: SloResult["type"]) => ({ type: "slos", types: [type] }) as const;
  const condition = (
    id: string,
    dimension: Condition["dimension"],
    from: Level,
    description: string,
    test: Condition["test"],
  ) => ({ id, dimension, from, says: description, test }) as const;
  return [
    ...ids.map((id) =>
      condition(`answered-${id}`, "structure", "junior", `"${journeyName(spec, id)}" requests succeed`, {
        type: "figure",
        figure: "answered",
        journey: id,
        atLeast: 0.99,
      }),
    ),
    condition(
      "needed",
      "structure",
      "mid",
      "The design has no unnecessary components",
      none(["structure.unneeded-part", "structure.unneeded-component"]),
    ),
    condition(
      "inside",
      "data",
      "junior",
      "No data store is exposed to clients",
      none(["structure.exposed-data-store"]),
    ),
    condition(
      "fresh",
      "data",
      "mid",
      "Reads meet their consistency requirements",
      none(["structure.consistency-mismatch"]),
    ),
    condition(
      "in-time",
      "scale",
      "junior",
      "No component is overloaded, and every latency SLO is met",
      none(["target.latency-missed", "structure.saturated"]),
    ),
    condition("room", "scale", "mid", "Every component is below the utilization target", {
      type: "figure",
      figure: "utilization",
      parts: ["any"],
      atMost: utilizationTarget,
    }),
    ...ids.map((id) =>
      condition(`any-one-${id}`, "failure", "senior", `"${journeyName(spec, id)}" has no single point of failure`, {
        type: "loss",
        extent: "one",
        parts: ["any"],
        journey: id,
        atWorst: "degraded",
      }),
    ),
    ...(ids.some((id) => availabilityTargetOf(spec, spec.journeys.get(id)) !== undefined)
      ? [condition("availability-slo", "failure", "mid", "Every availability SLO is met", slo("availability"))]
      : []),
    ...(budgetOf(spec) === null
      ? []
      : [condition("budget", "reasons", "mid", "The cost is within budget", slo("budget"))]),
    condition(
      "no-storm",
      "failure",
      "senior",
      "Retries can't cause a retry storm",
      none(["structure.retry-storm", "retries.unstable"]),
    ),
    condition(
      "reasons",
      "reasons",
      "mid",
      "Every component has a written rationale",
      none(["structure.unjustified-component"]),
    ),
  ];
}

export interface EvaluatedCondition extends Condition {
  readonly result: CheckResult;
}

/**
 * Runs the pass/fail checks up to the given seniority level: the question's own first, then those common to all
 * questions.
 */
export function evaluateConditions(
  design: Design,
  question: Question,
  spec: Design,
  level: Level = "staff",
): readonly EvaluatedCondition[] {
  const analyzed = analyzeAgainstSpec(design, spec);
  return [...question.expects, ...commonConditions(spec)]
    .filter(({ from }) => appliesAtLevel(from, level))
    .map((condition) => ({ ...condition, result: evaluateCondition(condition, analyzed) }));
}

export function analyzeAgainstSpec(design: Design, spec: Design): AnalyzedDesign | null {
  return analyzeForEvaluation(applySpec(design, spec), [...spec.journeys.keys()]);
}

/**
 * Returns the pass/fail checks for every seniority level: the question's own, plus the standard ones that it doesn't
 * repeat.
 */
export function conditionsOf({ expects }: Question, spec: Design): readonly Condition[] {
  const common = commonConditions(spec).filter(({ test }) => !expects.some((own) => sameJson(own.test, test)));
  return [...expects, ...common.map((condition) => ({ ...condition, id: `common ${condition.id}` }))];
}

export function evaluateCondition({ test }: Pick<Condition, "test">, analyzed: AnalyzedDesign | null): CheckResult {
  return analyzed === null
    ? { holds: null, at: [], found: "The design can't be evaluated yet" }
    : evaluateTest(test, analyzed);
}
