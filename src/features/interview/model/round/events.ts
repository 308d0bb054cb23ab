import type { Change } from "#src/core/design/change.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import type { CandidateAnswer, FollowUpQuestion } from "../follow-ups/follow-up-question.ts";
import type { Curveball, Dimension, Phase, Topic } from "../questions/question.ts";
import type { RubricScore } from "../rubric/rubric.ts";

/** Events for follow-up questions and curveballs. */
export type PromptEventData =
  | { readonly type: "asked"; readonly asked: FollowUpQuestion }
  | { readonly type: "answered"; readonly asked: string; readonly value: CandidateAnswer }
  | { readonly type: "revealed"; readonly asked: string }
  /** The candidate's question card was dismissed. An unanswered question can be asked again. */
  | { readonly type: "put-away"; readonly asked: string }
  /**
   * The interviewer introduced a surprise failure or requirement (curveball). `effects` name the nodes that it hit at
   * that time.
   */
  | { readonly type: "curve-ball"; readonly ball: Curveball; readonly effects: readonly ScenarioEffect[] }
  /** The design survived the curveball. `sinceMs` is the time of the edit that achieved this. */
  | { readonly type: "recovered"; readonly ball: string; readonly sinceMs: number }
  | { readonly type: "over"; readonly ball: string };

export type InterviewEventData =
  /** A design edit. `cause` is set if the app made it, such as to add a disclosed requirement. */
  | { readonly type: "design"; readonly label: string; readonly change: Change; readonly cause?: string }
  | { readonly type: "phase"; readonly phase: Phase }
  | { readonly type: "pause" }
  | { readonly type: "resume" }
  | { readonly type: "end" }
  /** The candidate asked a clarifying question. `taken` is their own assumption if no answer is defined for it. */
  | { readonly type: "topic"; readonly topic: Topic; readonly taken?: string }
  /** `value` is null if the candidate skipped the estimate. */
  | { readonly type: "number"; readonly number: string; readonly value: number | null }
  | { readonly type: "figures"; readonly shown: boolean }
  | PromptEventData
  /** While a human interviewer leads, questions and curveballs aren't triggered automatically. */
  | { readonly type: "lead"; readonly isLed: boolean }
  /**
   * A rubric score. Only a person's latest score for each dimension counts. `step` is the score, or null for "not
   * observed." `proposed` is the automatic suggestion at the time.
   */
  | {
      readonly type: "mark";
      readonly dimension: Dimension;
      readonly step: RubricScore | null;
      readonly proposed: RubricScore | null;
      readonly words: string;
      readonly isPrivate: boolean;
    }
  /** An interviewer submitted their final scores. */
  | { readonly type: "hand-in"; readonly name: string; readonly recommendation: string; readonly isPrivate: boolean }
  /**
   * Replaces an earlier note with the same ID, or deletes it if `text` is empty. `of` is the time that the note refers
   * to.
   */
  | {
      readonly type: "note";
      readonly id: string;
      readonly text: string;
      readonly at: readonly string[];
      readonly isPrivate: boolean;
      readonly of?: number;
    };

/** `atMs` is the time since the start, excluding pauses. `seq` is a per-participant sequence number. */
export type InterviewEvent = { readonly atMs: number; readonly by: string; readonly seq: number } & InterviewEventData;

export type EventOf<Type extends InterviewEventData["type"]> = Extract<InterviewEvent, { readonly type: Type }>;

export function eventsOf<Type extends InterviewEventData["type"]>(
  events: readonly InterviewEvent[],
  type: Type,
): readonly EventOf<Type>[] {
  return events.filter((event): event is EventOf<Type> => event.type === type);
}

/** Returns true if only interviewers may see the event. */
export const isPrivate = (event: InterviewEvent): boolean => "isPrivate" in event && event.isPrivate;
