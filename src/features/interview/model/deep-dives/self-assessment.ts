import type { DeepDive } from "../questions/model-answer.ts";
import { candidate, type Recording } from "../recording/recording.ts";
import { eventsOf, type InterviewEventData } from "../round/events.ts";
import { roundOf } from "../round/interview-round.ts";
import type { PromptState } from "../round/prompt-state.ts";
import { admitsNotKnowing, deepDiveProgress } from "./branches.ts";
import { deepDivesOf } from "./deep-dive-state.ts";

type Log = Pick<Recording, "question" | "events">;

/** One statement in the checklist of a topic's model answer. */
export interface Point {
  readonly item: string;
  readonly text: string;
  readonly isTicked: boolean;
}

export interface SelfAssessment {
  readonly points: readonly Point[];
  /** False if the candidate gave no explanation, so that there's nothing to tick. */
  readonly isExplained: boolean;
  /** Empty until the candidate has gone through the checklist. */
  readonly missed: readonly string[];
}

export interface MissedPoints {
  /** The topic's ID. */
  readonly id: string;
  readonly title: string;
  readonly points: readonly string[];
}

/** A tick is stored as the candidate's own rating, which no score reads. */
export function tickEvent({ item }: Point, isMet: boolean): InterviewEventData {
  return { type: "checked", item, isMet };
}

export function selfAssess({ events }: Log, round: PromptState, dive: DeepDive): SelfAssessment {
  const { prompt, comparison } = deepDiveProgress(round, dive.id);
  const ticks = eventsOf(events, "checked").filter(({ by }) => by === candidate);
  const latest = new Map(ticks.map(({ item, isMet }) => [item, isMet]));
  const points = dive.checklist.map((text, index): Point => {
    const item = `point ${dive.id} ${index + 1}`;
    return { item, text, isTicked: latest.get(item) === true };
  });
  const isExplained = Boolean(prompt?.answered) && !admitsNotKnowing(prompt);
  const isDone = Boolean(comparison?.answered) || points.some(({ item }) => latest.has(item));
  const missed = isDone ? points.filter(({ isTicked }) => !isTicked) : [];
  return { points, isExplained, missed: missed.map(({ text }) => text) };
}

/** Lists the topics with a point that the candidate left unticked. */
export function listMissedPoints(log: Log): readonly MissedPoints[] {
  const round = roundOf(log.events);
  return deepDivesOf(log.question).flatMap((dive) => {
    const { missed } = selfAssess(log, round, dive);
    return missed.length === 0 ? [] : { id: dive.id, title: dive.title, points: missed };
  });
}

/** Returns the interviewer's reply to the candidate's ticks. */
export function describeSelfAssessment({ points, isExplained, missed }: SelfAssessment): string {
  if (points.length === 0) return "Let's move on.";
  if (!isExplained) return "You gave no explanation, so your review lists every point of the model answer.";
  if (missed.length === 0) return "By your own check, you made every point of the model answer.";
  const made = points.length - missed.length;
  return `By your own check, you made ${made} of ${points.length} points. Your review lists what you missed.`;
}

/** A checklist addresses the candidate, so a missed point would read as something that they did. */
export const formatMissedPoint = (point: string): string => point.replace(/^You /, "The model answer ");
