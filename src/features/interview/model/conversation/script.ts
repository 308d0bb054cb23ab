import { ascending, idsOf } from "#src/core/util/collections.ts";
import { isPrediction } from "../curveballs/throw-curveball.ts";
import { deepDiveIdOf, deepDiveProgress, proseQuestion } from "../deep-dives/branches.ts";
import { deepDivesOf, hasBranches } from "../deep-dives/deep-dive-state.ts";
import { listMissedPoints } from "../deep-dives/self-assessment.ts";
import type { DeepDive } from "../questions/model-answer.ts";
import { listSeen, type Seen, timesPrompted } from "../recording/earlier-attempts.ts";
import type { Recording } from "../recording/recording.ts";
import type { InterviewEvent } from "../round/events.ts";
import { type FollowUpQuestion, isGapQuestion } from "../round/follow-up-question.ts";
import { type Round, roundOf } from "../round/interview-round.ts";
import { isKeyIdeaQuestion } from "../round/key-idea-question.ts";
import { answersTo } from "../round/messages.ts";
import { findOpenQuestion, isSettled } from "../round/prompt-state.ts";
import { deepDiveStep } from "../round/step-state.ts";

/** A gap in the diagram, an authored deep dive, an authored prose question, or a failure event. */
export type PromptKind = "gap" | "topic" | "question" | "failure";

/** Returns what a new attempt stores about the earlier ones, which are newest first. */
export function planAttempt(earlier: readonly Recording[]): Seen & Pick<Recording, "plan"> {
  const rounds = earlier.map(({ events }) => roundOf(events));
  // Only the last attempt that reached a topic says whether it's still missed.
  const lastAttemptAt = (id: string): number => rounds.findIndex((round) => deepDiveProgress(round, id).prompt);
  const missed = earlier.flatMap((attempt, index) =>
    idsOf(listMissedPoints(attempt)).filter((id) => lastAttemptAt(id) === index),
  );
  return { ...listSeen(earlier), plan: { topics: 3, failures: 2, missedTopics: missed } };
}

/** Topics with missed points come first, and then the least seen. */
function orderTopics(recording: Recording): readonly DeepDive[] {
  const { missedTopics } = recording.plan;
  return deepDivesOf(recording.question)
    .toSorted(ascending(({ prompt }) => timesPrompted(recording, prompt)))
    .toSorted(ascending(({ id }) => Number(!missedTopics.includes(id))));
}

/** Returns the topics that the interviewer raises unasked. */
export const plannedTopics = (recording: Recording): readonly DeepDive[] =>
  orderTopics(recording).slice(0, recording.plan.topics);

/** Leaves out the topics that have started, or that the candidate answered in a message. */
export function openTopics(recording: Recording, round: Round): readonly DeepDive[] {
  const isAnswered = (id: string): boolean => answersTo(recording.events, deepDiveStep(id)).length > 0;
  return orderTopics(recording).filter(({ id }) => !deepDiveProgress(round, id).prompt && !isAnswered(id));
}

/** Returns the question's prose follow-ups that weren't asked yet. */
export const openFollowUps = ({ question }: Recording, round: Round): readonly FollowUpQuestion[] =>
  question.followUps
    .map(({ asks, listensFor }, index) => ({
      ...proseQuestion(`follow-up ${index + 1}`, asks),
      worked: `Model answer: ${listensFor}`,
    }))
    .filter(({ id }) => !round.questions.has(id));

/** A question about a key idea is still part of reading the diagram. */
function isOpener(event: InterviewEvent): boolean {
  if (event.type === "asked") return !isKeyIdeaQuestion(event.asked);
  return event.type === "curve-ball" || (event.type === "message" && event.item !== undefined);
}

/** Returns true from the start of the deep dives until their first question. */
export function isOpening({ events }: Recording): boolean {
  const start = events.findIndex((event) => event.type === "phase" && event.phase === "deepen");
  return start !== -1 && !events.slice(start).some(isOpener);
}

/** Returns what's left of a solo interview, in order. Prose questions stand in for topics that don't branch. */
export function remainingPrompts(recording: Recording, round: Round): readonly PromptKind[] {
  const planned = plannedTopics(recording);
  const open = openTopics(recording, round);
  const prose = [...round.questions.values()].filter(
    ({ asked }) => !isPrediction(asked) && !deepDiveIdOf(asked) && !isGapQuestion(asked) && !isKeyIdeaQuestion(asked),
  );
  const { topics, failures } = recording.plan;
  const turns = Array.from({ length: Math.max(topics, failures) }, (_, index) => index);
  const rest = turns.flatMap((index) => {
    const dive = planned[index];
    const kinds: PromptKind[] = [];
    if (dive && open.includes(dive)) kinds.push("topic");
    if (!planned.some(hasBranches) && prose.length <= index) kinds.push("question");
    if (index < failures && round.curveballs.size <= index) kinds.push("failure");
    return kinds;
  });
  return isOpening(recording) ? ["gap", ...rest] : rest;
}

/** Returns the number of failures in the script, without those that it passed over because the design had no more. */
export function countDueFailures(recording: Recording): number {
  const { topics, failures } = recording.plan;
  const round = roundOf(recording.events);
  const endsWithTopic = topics > failures && !round.isLed;
  const isAtEnd = remainingPrompts(recording, round).every((kind) => kind === "failure");
  return endsWithTopic && isAtEnd ? Math.min(failures, round.curveballs.size) : failures;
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
