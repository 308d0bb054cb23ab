import { journeyPhrase, nodeName } from "#src/core/design/names.ts";
import { ascending, findById } from "#src/core/util/collections.ts";
import type { EvaluatedCondition } from "../evaluation/conditions.ts";
import type { PathState } from "../evaluation/confirmations.ts";
import type { Evaluation } from "../evaluation/evaluate-design.ts";
import { quoteJourney } from "../evaluation/node-queries.ts";
import { type Gap, gapTier } from "../evaluation/rank-gaps.ts";
import { flattenTest } from "../questions/journey-keywords.ts";
import { appliesAtLevel, type Question, sharedRoleIds, type Test } from "../questions/question.ts";
import { type Recording, specOf } from "../recording/recording.ts";
import type { StepState } from "../round/step-state.ts";
import {
  causeGuidance,
  criticalPathGuidance,
  dataPathGuidance,
  degradationGuidance,
  dimensionGuidance,
  type Guidance,
  metricGuidance,
  redundancyGuidance,
  roleGuidance,
  unconnectedGuidance,
} from "./hint-texts.ts";
import { conditionItem, type HintSet, isForfeited } from "./hints.ts";

interface HintContext {
  readonly recording: Recording;
  readonly evaluation: Pick<Evaluation, "conditions">;
  readonly paths: readonly Pick<PathState, "journey" | "status">[];
}

/** Returns the item of the latest hint about the diagram, or null if there was none. */
function lastDesignHintItem({ hints }: Pick<StepState, "hints">): string | null {
  return hints.findLast(({ item }) => item.startsWith(conditionItem("")))?.item ?? null;
}

/**
 * Returns the hints for the problem to work on next, or null if none is left. Hints stay on one problem until it's fixed
 * or its solution is shown.
 */
export function findDesignHints(context: HintContext, state: Pick<StepState, "hints">): HintSet | null {
  const problems = listProblems(context);
  const solvedCauses = new Set(problems.filter(({ item }) => isForfeited(state, item)).map(({ cause }) => cause));
  const open = problems.filter(({ cause }) => !solvedCauses.has(cause));
  const lastItem = lastDesignHintItem(state);
  return open.find(({ item }) => item === lastItem) ?? open[0] ?? null;
}

interface Problem extends HintSet {
  /** Equal for problems that one solution fixes. */
  readonly cause: string;
}

/** Orders problems as an interviewer raises them: missing paths, and then conditions from the worst down. */
function listProblems(context: HintContext): readonly Problem[] {
  const { recording, evaluation, paths } = context;
  const unconnected = paths.filter(({ status }) => status === "missing");
  if (unconnected.length > 0) return unconnected.map(({ journey }) => describeUnconnected(context, journey));
  return (
    evaluation.conditions
      .filter(({ from, result }) => result.holds === false && appliesAtLevel(from, recording.level))
      // No edit makes up for a wrong answer about a key idea.
      .filter(({ result }) => result.keyIdea === undefined || result.unclear !== undefined)
      .toSorted(ascending((condition) => gapTier({ condition })))
      .map((condition) => describeUnmet(recording, condition))
  );
}

function describeUnconnected({ recording }: HintContext, journey: string): Problem {
  const item = conditionItem(`common answered-${journey}`);
  const spec = specOf(recording);
  const source = spec.journeys.get(journey)?.source ?? "";
  const name = quoteJourney(spec, journey);
  return {
    item,
    cause: item,
    texts: {
      1: `Think about ${name}. ${unconnectedGuidance.question}`,
      2: unconnectedGuidance.concept,
      3: `Connect ${nodeName(spec, source)} through a load balancer to a service that handles ${name}, and connect that service to the data store that it needs.`,
    },
    at: [source],
  };
}

/** A risk isn't scored, so it has no solution to forfeit. */
export function gapHints(recording: Recording, { id, condition, advice, at }: Gap): HintSet {
  return condition ? describeUnmet(recording, condition) : { item: id, texts: { 1: advice, 2: "", 3: "" }, at };
}

function describeUnmet(recording: Recording, condition: EvaluatedCondition): Problem {
  const { id, says, dimension, result } = condition;
  const item = conditionItem(id);
  const tests = flattenTest(condition.test);
  const guides = new Set(tests.map((test) => guidanceForTest(test, recording.question)));
  // If several different checks must all pass, the result doesn't say which one failed.
  const [guide] = condition.test.type === "all" && guides.size > 1 ? [] : guides;
  const { question, concept } =
    guidanceForCause(result.cause ?? "", recording.question) ?? guide ?? dimensionGuidance[dimension];
  const [journey, ...otherJourneys] = new Set(tests.flatMap((test) => ("journey" in test ? (test.journey ?? []) : [])));
  const subject =
    journey === undefined || otherJourneys.length > 0
      ? ""
      : `Think about ${journeyPhrase(specOf(recording), journey)}. `;
  return {
    item,
    cause: result.cause ?? item,
    texts: {
      1: `${subject}${question}`,
      2: `${concept}\nGoal: ${says}.`,
      3: `${result.found}. ${result.advice ?? ""}`.trim(),
    },
    at: result.at,
  };
}

/** A missing role or an overload fails checks of every kind, so its hints take priority over the check's own. */
function guidanceForCause(cause: string, question: Question): Guidance | undefined {
  if (cause.startsWith("data ")) return dataPathGuidance;
  const missing = /^missing (.+)$/.exec(cause)?.[1];
  return missing === undefined ? causeGuidance.get(cause) : guidanceForSelectors(missing.split(","), question);
}

function guidanceForTest(test: Test, question: Question): Guidance | undefined {
  switch (test.type) {
    case "has":
      return test.atMost === undefined ? guidanceForSelectors(test.parts, question) : criticalPathGuidance;
    case "figure":
      if (test.when?.some(({ type }) => type !== "traffic") === true) return degradationGuidance;
      return test.figure === "visits" && test.atMost === undefined ? undefined : metricGuidance[test.figure];
    case "loss":
      return test.extent === "one" ? redundancyGuidance : degradationGuidance;
    case "finding":
      return causeGuidance.get(test.none[0] ?? "");
    case "slos":
      return test.types.includes("availability") ? redundancyGuidance : undefined;
    default:
      return undefined;
  }
}

/** Each of `parts` is a role such as `@cache`, or a component type, which can have the name of a shared role. */
function guidanceForSelectors(parts: readonly string[], { roles = [] }: Question): Guidance | undefined {
  const [shared] = parts
    .map((selector) => selector.replace(/^@/, ""))
    .flatMap((name) => findById(roles, name)?.types[0] ?? sharedRoleIds.find((id) => id === name) ?? []);
  return shared === undefined ? undefined : roleGuidance[shared];
}
