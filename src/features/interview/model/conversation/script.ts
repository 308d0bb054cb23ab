import { ascending } from "#src/core/util/collections.ts";
import { isPrediction, mainEventCount } from "../curveballs/throw-curveball.ts";
import { deepDiveIdOf, deepDiveProgress, proseQuestion } from "../deep-dives/branches.ts";
import { deepDivesOf, hasBranches } from "../deep-dives/deep-dive-state.ts";
import type { DeepDive } from "../questions/model-answer.ts";
import { timesPrompted } from "../recording/earlier-attempts.ts";
import type { Recording } from "../recording/recording.ts";
import { type FollowUpQuestion, isGapQuestion } from "../round/follow-up-question.ts";
import type { Round } from "../round/interview-round.ts";
import { mainPhaseOf } from "../round/phases.ts";
import { findOpenQuestion, isSettled } from "../round/prompt-state.ts";
import { deepDiveStep } from "../round/step-state.ts";

/** A gap in the diagram, an authored deep dive, an authored prose question, or a failure event. */
export type PromptKind = "gap" | "topic" | "question" | "failure";

const rounds = Array.from({ length: mainEventCount }, (_, index) => index);

/** The diagram is the first of three deep dives, which leaves a topic for the next attempt. */
const topicsPerAttempt = 2;

const leastSeenTopics = (recording: Recording): readonly DeepDive[] =>
  deepDivesOf(recording.question).toSorted(ascending(({ prompt }) => timesPrompted(recording, prompt)));

/** Returns the topics that the interviewer raises unasked. An older recording has three, in the authored order. */
export const plannedTopics = (recording: Recording): readonly DeepDive[] =>
  leastSeenTopics(recording).slice(0, recording.seenQuestions === undefined ? rounds.length : topicsPerAttempt);

/** A stored interview can have topics that the candidate answered in a form. */
export const openTopics = (recording: Recording, round: Round): readonly DeepDive[] =>
  leastSeenTopics(recording).filter(
    ({ id }) => !deepDiveProgress(round, id).prompt && !round.locked.has(deepDiveStep(id)),
  );

/** Returns the question's prose follow-ups that weren't asked yet. */
export const openFollowUps = ({ question }: Recording, round: Round): readonly FollowUpQuestion[] =>
  question.followUps
    .map(({ asks, listensFor }, index) => ({
      ...proseQuestion(`follow-up ${index + 1}`, asks),
      worked: `A strong answer: ${listensFor}`,
    }))
    .filter(({ id }) => !round.questions.has(id));

/** Returns true from the start of the deep dives until their first question. */
export function isOpening({ events }: Recording): boolean {
  const start = events.findIndex((event) => event.type === "phase" && mainPhaseOf(event.phase) === "deepen");
  const openers: readonly string[] = ["asked", "curve-ball", "deep-dive-started", "locked"];
  return start !== -1 && !events.slice(start).some(({ type }) => openers.includes(type));
}

/** Returns what's left of a solo interview, in order. Prose questions stand in for topics that don't branch. */
export function remainingPrompts(recording: Recording, round: Round): readonly PromptKind[] {
  const planned = plannedTopics(recording);
  const open = openTopics(recording, round);
  const prose = [...round.questions.values()].filter(
    ({ asked }) => !isPrediction(asked) && !deepDiveIdOf(asked) && !isGapQuestion(asked),
  );
  const rest = rounds.flatMap((index) => {
    const dive = planned[index];
    const kinds: PromptKind[] = [];
    if (dive && open.includes(dive)) kinds.push("topic");
    if (!planned.some(hasBranches) && prose.length <= index) kinds.push("question");
    if (round.curveballs.size <= index) kinds.push("failure");
    return kinds;
  });
  return isOpening(recording) ? ["gap", ...rest] : rest;
}

export function findUnansweredQuestion(round: Round): FollowUpQuestion | null {
  const open = findOpenQuestion(round);
  return open === null || isSettled(open) ? null : open.asked;
}

/** Returns the gap that a solo candidate is answering on the canvas. A human interviewer listens to an answer instead. */
export function findOpenGap(round: Round): FollowUpQuestion | null {
  const open = findUnansweredQuestion(round);
  return open !== null && isGapQuestion(open) && !round.isLed ? open : null;
}
