import type { Design } from "#src/core/design/document.ts";
import { journeyRequests, journeyWithVerb } from "#src/core/design/names.ts";
import { availabilityTargetOf, budgetOf } from "#src/core/design/slo-targets.ts";
import { utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import type { SloResult } from "#src/core/results/verdict-report.ts";
import { capitalize } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import {
  appliesAtLevel,
  type Condition,
  type Dimension,
  type Level,
  type Question,
  type QuestionEntity,
  type Test,
} from "../questions/question.ts";
import { entitiesOf } from "../questions/question-entities.ts";
import type { AnalyzedDesign } from "./analyzed-design.ts";
import { defaultAdvice } from "./default-advice.ts";
import { type CheckResult, evaluateTest } from "./evaluate-test.ts";
import { nameResized } from "./failures/describe-resizing.ts";
import { withholdCredit } from "./key-ideas.ts";
import { findAssumedRate } from "./sketch/find-assumed-rate.ts";
import { flawRules } from "./sketch/find-flaws.ts";

export interface ListedCondition extends Condition {
  /** True for a check that every question has, if this question also has conditions of its own. */
  readonly isGeneral?: boolean;
}

/** Almost any diagram passes the general checks, so one counts only if it fails. */
export function isScored(isGeneral: boolean | undefined, isMet: boolean | null): boolean {
  return isGeneral !== true || isMet === false;
}

const survivesOne = (journey: string, pattern: string): Test => ({
  type: "loss",
  extent: "one",
  parts: [pattern],
  journey,
  atWorst: "degraded",
});

/** A journey works if it gets the data that it needs, and its requests succeed. */
function worksCondition(spec: Design, journey: string, entities: readonly QuestionEntity[]): Condition {
  const needed = entities.filter(
    ({ writtenBy = [], readBy = [], deliveries }) =>
      readBy.includes(journey) || (writtenBy.includes(journey) && (readBy.length === 0 || deliveries !== undefined)),
  );
  const succeeds: Test = { type: "figure", figure: "answered", journey, atLeast: 0.99 };
  const reaches = needed.length === 0 ? "" : `reach the ${joinWithAnd(needed.map(({ plural }) => plural))}, and `;
  return {
    id: `answered-${journey}`,
    dimension: "structure",
    from: "junior",
    says: `${capitalize(journeyRequests(spec, journey))} ${reaches}succeed`,
    test:
      needed.length === 0
        ? succeeds
        : { type: "all", of: [...needed.map((entity): Test => ({ type: "data", entity, journey })), succeeds] },
  };
}

/** Returns the conditions that apply to every question. A sketch without retries gets no credit for safe ones. */
function commonConditions(
  question: Question,
  spec: Design,
  analyzed: AnalyzedDesign | null,
): readonly ListedCondition[] {
  const { kind, roles } = question;
  const entities = roles === undefined ? [] : entitiesOf(question);
  const isSketch = roles !== undefined;
  const hasRetries = analyzed?.analysis.compiled.resolved.edges.some(({ retries }) => retries > 0) === true;
  const ids = [...spec.journeys.keys()];
  const none = (...rules: readonly string[]) => ({ type: "finding", none: rules }) as const;
  const slo = (type: SloResult["type"]) => ({ type: "slos", types: [type] }) as const;
  const conditions = ids.map((id) => worksCondition(spec, id, entities));
  const add = (id: string, dimension: Dimension, from: Level, text: string, test: Test) =>
    conditions.push({ id, dimension, from, says: text, test });

  if (isSketch)
    add(
      "no-loose-ends",
      "structure",
      "mid",
      "Every copy of data is filled and read, and all work is consumed",
      none(flawRules.looseEnd),
    );
  if (entities.length > 0) add("suitable-stores", "data", "junior", "Each store suits its data", { type: "stores" });
  const unneeded = isSketch ? [flawRules.unneeded] : ["structure.unneeded-part", "structure.unneeded-component"];
  add("needed", "structure", "mid", "The design has no unnecessary components", none(...unneeded));
  add(
    "inside",
    "data",
    "junior",
    isSketch ? "No data store or private data is exposed" : "No data store is exposed to clients",
    none("structure.exposed-data-store", ...(isSketch ? [flawRules.privateData] : [])),
  );
  const isFresh = none("structure.consistency-mismatch", ...(isSketch ? [flawRules.severalDatabases] : []));
  add("fresh", "data", "mid", "Reads meet their consistency requirements", isFresh);
  const keepsUp = none("target.latency-missed", "structure.saturated");
  const hasSlos = analyzed?.report.journeys.some(({ targets }) => targets.length > 0) ?? true;
  const resized = analyzed && nameResized(analyzed);
  const noOverload = resized ? `After resizing ${resized}, no component is overloaded` : "No component is overloaded";
  add("in-time", "scale", "junior", `${noOverload}${hasSlos ? ", and every latency SLO is met" : ""}`, keepsUp);
  // A sketch is sized to stay below the utilization target, and no question states that target.
  const hasHeadroom: Test = { type: "figure", figure: "utilization", parts: ["any"], atMost: utilizationTarget };
  if (!isSketch) add("room", "scale", "mid", "Every component is below the utilization target", hasHeadroom);
  // A repair question supplies the design, and asks only for the smallest fix.
  for (const id of kind === "repair" ? [] : ids)
    add(
      `any-one-${id}`,
      "failure",
      "senior",
      `${journeyWithVerb(spec, id, "has", "have")} no single point of failure`,
      survivesOne(id, "own"),
    );
  // Default failure rates must not decide a sketch's result, so its availability follows from its redundancy.
  const withSlo = ids.filter((id) => availabilityTargetOf(spec, spec.journeys.get(id)) !== undefined);
  const isAvailable: Test = isSketch
    ? { type: "all", of: withSlo.map((id) => survivesOne(id, "own")) }
    : slo("availability");
  if (withSlo.length > 0)
    add(
      "availability-slo",
      "failure",
      "mid",
      isSketch ? "Every journey with an availability SLO has redundant components" : "Every availability SLO is met",
      isAvailable,
    );
  if (budgetOf(spec) !== null) add("budget", "reasons", "mid", "The cost is within budget", slo("budget"));
  const isStable = none("structure.retry-storm", "retries.unstable");
  if (!isSketch || hasRetries) add("no-storm", "failure", "senior", "Retries can't cause a retry storm", isStable);
  return conditions.map((condition) => ({ ...condition, isGeneral: question.expects.length > 0 }));
}

export interface EvaluatedCondition extends ListedCondition {
  readonly result: CheckResult;
}

/**
 * Runs the pass/fail checks up to the given seniority level: the question's own first, then those common to all
 * questions.
 */
export function evaluateConditions(
  analyzed: AnalyzedDesign | null,
  question: Question,
  spec: Design,
  level: Level = "staff",
): readonly EvaluatedCondition[] {
  return [...question.expects, ...commonConditions(question, spec, analyzed)]
    .filter(({ from }) => appliesAtLevel(from, level))
    .map((condition) => ({ ...condition, result: evaluateCondition(condition, analyzed) }));
}

/**
 * Returns the pass/fail checks for every seniority level: the question's own, plus the standard ones that it doesn't
 * repeat.
 */
export function conditionsOf(
  question: Question,
  spec: Design,
  analyzed: AnalyzedDesign | null = null,
): readonly ListedCondition[] {
  const { expects } = question;
  const isRepeated = (test: Test): boolean =>
    expects.some(
      (own) =>
        sameJson(own.test, test) || (test.type === "loss" && sameJson(own.test, survivesOne(test.journey, "any"))),
    );
  const common = commonConditions(question, spec, analyzed).filter(({ test }) => !isRepeated(test));
  return [...expects, ...common.map((condition) => ({ ...condition, id: `common ${condition.id}` }))];
}

/** A failed condition always has advice and a cause. Advice about a specific component replaces the question's. */
export function evaluateCondition(
  { id, test, advice, keyIdea }: Pick<Condition, "id" | "test" | "advice" | "keyIdea">,
  analyzed: AnalyzedDesign | null,
  evaluate: typeof evaluateTest = evaluateFairly,
): CheckResult {
  if (analyzed === null) return { holds: null, at: [], found: "The design can't be evaluated yet" };
  const tested = evaluate(test, analyzed);
  const withheld = tested.holds && keyIdea !== undefined ? withholdCredit(keyIdea, tested, analyzed) : null;
  const result = withheld ?? tested;
  if (result.holds !== false) return result;
  return {
    ...result,
    advice: result.advice ?? advice ?? defaultAdvice(test, result, analyzed),
    cause: result.cause ?? id,
  };
}

/**
 * An overloaded sketch fails only the condition about load, which is a major flaw, and the others assume that it's fixed.
 * A default latency, which the candidate never saw, fails nothing.
 */
function evaluateFairly(test: Test, analyzed: AnalyzedDesign): CheckResult {
  const result = evaluateTest(test, analyzed);
  const isSlow = result.cause?.startsWith("latency ") === true;
  if (analyzed.sketch === null || !(isSlow || result.isOfOverload)) return result;
  if (!isSlow && test.type === "finding")
    return findAssumedRate(analyzed, analyzed.sketch) ?? { ...result, capsLevel: true };
  const best = evaluateTest(test, analyzed.sketch.atBest() ?? analyzed);
  if (best.holds === true)
    return {
      holds: true,
      at: best.at,
      found: isSlow
        ? `${result.found}, but faster components would meet the limit`
        : "This is met once the overload is fixed",
    };
  if (isSlow) return result;
  return best.isOfOverload
    ? { holds: null, at: result.at, found: "This can't be evaluated until the overload is fixed" }
    : best;
}

/**
 * Returns true if a repair question's condition only limits the size of the fix, so that the given design meets it.
 * Surviving a failure can take components or capacity, so these constraints end at the first one.
 */
export function isConstraint(condition: Condition, given: AnalyzedDesign | null): boolean {
  return condition.from !== "junior" && evaluateCondition(condition, given).holds === true;
}
