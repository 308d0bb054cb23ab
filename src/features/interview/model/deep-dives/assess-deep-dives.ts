import { findById } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { segmentWords } from "#src/core/util/intl-text.ts";
import { hintsTaken, isForfeited } from "../hints/hints.ts";
import type { DeepDive } from "../questions/model-answer.ts";
import type { Recording } from "../recording/recording.ts";
import { type Assessment, assessChecklist } from "../round/assessment.ts";
import type { Round } from "../round/interview-round.ts";
import { formatRecovery } from "../round/prompt-state.ts";
import { deepDiveStep, entryText } from "../round/step-state.ts";
import {
  deepDiveChecklist,
  deepDiveFields,
  deepDivesOf,
  hasWrittenAnswer,
  isDeepDiveLocked,
  requiredDeepDives,
} from "./deep-dive-state.ts";

const shared = { phase: "deepen", area: "technical-depth", from: "senior" } as const;

/** Assesses the topics that the candidate worked on. The best two are required at senior level, and any other at staff. */
export function assessDeepDives(recording: Recording, round: Round): readonly Assessment[] {
  const { question } = recording;
  if (deepDivesOf(question).length === 0) return [];
  const attempted = deepDivesOf(question).filter(
    ({ id }) =>
      isDeepDiveLocked(round, id) || hasWrittenAnswer(round, id) || hintsTaken(round, deepDiveStep(id)).length > 0,
  );
  const topics = attempted.map((deepDive) => ({ deepDive, items: assessTopic(recording, round, deepDive) }));
  const best = topics
    .toSorted(
      (one, other) =>
        Number(isComplete(round, other.deepDive)) - Number(isComplete(round, one.deepDive)) ||
        countMisses(one.items, false) - countMisses(other.items, false) ||
        countMisses(one.items, true) - countMisses(other.items, true),
    )
    .slice(0, requiredDeepDives(question));
  return [
    assessCompletion(recording, round, attempted),
    ...topics.flatMap((topic) =>
      best.includes(topic) ? topic.items : topic.items.map((item): Assessment => ({ ...item, from: "staff" })),
    ),
  ];
}

function countMisses(items: readonly Assessment[], isChecklist: boolean): number {
  const pool = items.filter(({ source }) => (source !== "computed") === isChecklist);
  return pool.filter((item) => item.isMet === false || item.isSkipped || item.isForfeited).length;
}

/** Prose isn't graded, but fewer different words than this can't give two options, a choice, and its cost. */
const minWords = 8;

/** With a human interviewer, the candidate can answer aloud. */
function isAnswered(round: Round, { id }: DeepDive): boolean {
  const text = deepDiveFields.map((field) => entryText(round, deepDiveStep(id), field.id)).join(" ");
  const words = new Set(segmentWords(text.toLowerCase()).filter((word) => /[\p{L}\d]/u.test(word)));
  return isDeepDiveLocked(round, id) && (round.isLed || words.size >= minWords);
}

const isComplete = (round: Round, deepDive: DeepDive): boolean =>
  isAnswered(round, deepDive) && !isForfeited(round, deepDiveStep(deepDive.id));

function assessCompletion({ question }: Recording, round: Round, attempted: readonly DeepDive[]): Assessment {
  const required = requiredDeepDives(question);
  const completed = attempted.filter((deepDive) => isComplete(round, deepDive));
  const next = deepDivesOf(question).find((deepDive) => !completed.includes(deepDive));
  const describe = (deepDive: DeepDive): string => {
    if (isForfeited(round, deepDiveStep(deepDive.id))) return "forfeited by the solution hint";
    if (!isDeepDiveLocked(round, deepDive.id)) return "not locked";
    return isAnswered(round, deepDive) ? "complete" : "too short to give options, a choice, and its cost";
  };
  return {
    ...shared,
    id: "deep-dives",
    title: required === 1 ? "The deep dive is complete" : "Two deep dives are complete",
    source: "computed",
    isMet: attempted.length === 0 ? null : completed.length >= required,
    isSkipped: attempted.length === 0,
    evidence:
      attempted.length === 0
        ? "You didn't start a deep dive."
        : attempted.map((deepDive) => `${deepDive.title}: ${describe(deepDive)}.`).join(" "),
    advice: `Work through ${next === undefined ? "another topic" : `"${next.title}"`}: compare options, choose one, and state its cost.`,
    at: [],
  };
}

function assessTopic(recording: Recording, round: Round, deepDive: DeepDive): readonly Assessment[] {
  const step = deepDiveStep(deepDive.id);
  const topic = {
    ...shared,
    cause: `deep-dive ${deepDive.id}`,
    advice: `Read the model answer for "${deepDive.title}", and then explain it without looking.`,
    ...(isForfeited(round, step) && { isForfeited: true }),
  };
  const test = assessTest(recording, round, deepDive);
  return [
    ...(test === null ? [] : [{ ...topic, ...test }]),
    ...assessChecklist(round, step, deepDiveChecklist(deepDive), { ...topic, dimension: "reasons" }),
  ];
}

type TestAssessment = Omit<Assessment, keyof typeof shared>;

/** Returns null if no curveball tests the topic. */
function assessTest(recording: Recording, round: Round, deepDive: DeepDive): TestAssessment | null {
  const thrown = round.curveballs.get(deepDive.curveball ?? "");
  const curveball = thrown?.curveball ?? findById(recording.question.curveBalls, deepDive.curveball);
  // A take-home copy has the topic without its test, so the candidate couldn't run it.
  const isWithheld = round.startedDeepDives.some((one) => one.id === deepDive.id && one.curveball === undefined);
  if (curveball === undefined || (isWithheld && thrown === undefined)) return null;
  const test = {
    id: `ball ${curveball.id}`,
    title: `The design passes the test for "${deepDive.title}"`,
    source: "computed",
    dimension: curveball.effects?.every(({ type }) => type === "traffic") === true ? "scale" : "failure",
    advice: `Change the diagram so that it passes the test for "${deepDive.title}".`,
  } as const;
  if (thrown === undefined)
    return { ...test, isMet: null, isSkipped: true, evidence: `${curveball.says} The test wasn't run.`, at: [] };
  const { effects, recoveredAtMs } = thrown;
  const lockedAtMs = round.locked.get(deepDiveStep(deepDive.id)) ?? Number.POSITIVE_INFINITY;
  // The model answer includes the solution, so a fix that comes after it earns no credit.
  const isFixedAfterLock =
    !recording.defersAnswers && recoveredAtMs !== null && recoveredAtMs > thrown.atMs && recoveredAtMs > lockedAtMs;
  return {
    ...test,
    isMet: recoveredAtMs !== null,
    evidence: `${curveball.says} ${capitalize(formatRecovery(thrown, recording.question))}${isFixedAfterLock ? ", after you saw the model answer" : ""}.`,
    ...(isFixedAfterLock && { isForfeited: true }),
    at: effects.flatMap(({ target }) => target ?? []),
    atMs: recoveredAtMs ?? thrown.atMs,
    supposed: effects,
  };
}
