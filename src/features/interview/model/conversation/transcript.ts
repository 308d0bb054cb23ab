import { journeyPhrase, nodeName, nodeNames } from "#src/core/design/names.ts";
import { findById, joinNonEmpty, keyBy } from "#src/core/util/collections.ts";
import { capitalize, formatPercent } from "#src/core/util/format.ts";
import { findPrediction, predictionId } from "../curveballs/throw-curveball.ts";
import { isApproach, unlistedReply } from "../deep-dives/branches.ts";
import { solutionLevel } from "../hints/hints.ts";
import { roleName } from "../questions/question-entities.ts";
import { candidate, eventKey, type Recording, specOf } from "../recording/recording.ts";
import { lastDesign } from "../recording/replay.ts";
import { type EventOf, eventsOf, type InterviewEvent } from "../round/events.ts";
import {
  type CandidateAnswer,
  type FollowUpQuestion,
  formatCandidateAnswer,
  formatCorrectAnswer,
  isCorrectAnswer,
  isGapQuestion,
} from "../round/follow-up-question.ts";
import { type Round, roundOf } from "../round/interview-round.ts";
import type { ThrownCurveball } from "../round/prompt-state.ts";
import { entryKey } from "../round/step-state.ts";
import { answerForTopic } from "../round/topics.ts";
import { knownTopics } from "../steps/match-topics.ts";

interface Line {
  readonly speaker: "candidate" | "interviewer" | "automatic check";
  readonly text: string;
  /** Set on the feedback to an answer. */
  readonly verdict?: "right" | "wrong";
  /** True if the text is the name of the approach that the candidate picked. */
  readonly isApproach?: boolean;
  /** The IDs of the nodes and journeys that the text names. */
  readonly about?: readonly string[];
}

export interface Turn extends Line {
  readonly key: string;
  readonly atMs: number;
}

export const verdictLabels = { right: "Right.", wrong: "Not quite." } as const;

const fromInterviewer = (text: string): Line => ({ speaker: "interviewer", text });
const fromCandidate = (text = ""): Line => ({ speaker: "candidate", text });

/** Returns the conversation that both people saw. It has no private events. */
export function transcriptOf(recording: Recording): readonly Turn[] {
  const round = roundOf(recording.events);
  const turns = withoutDrafts(recording.events).flatMap((event) =>
    linesOf(event, recording, round).map((line, index) => ({
      ...line,
      key: `${eventKey(event)} ${index}`,
      atMs: event.atMs,
    })),
  );
  const prompt = { ...fromInterviewer(recording.question.asks), key: "prompt", atMs: 0 };
  return [prompt, ...turns].filter(({ text }) => text !== "");
}

/** Stored interviews can have form fields, with an event for each edit. */
function withoutDrafts(events: readonly InterviewEvent[]): readonly InterviewEvent[] {
  const latest = keyBy(eventsOf(events, "entry"), ({ step, id }) => entryKey(step, id));
  return events.filter((event) => event.type !== "entry" || latest.get(entryKey(event.step, event.id)) === event);
}

function linesOf(event: InterviewEvent, recording: Recording, round: Round): readonly Line[] {
  switch (event.type) {
    case "message":
      return [event.by === candidate && !event.isAutomatic ? fromCandidate(event.text) : fromInterviewer(event.text)];
    case "inquiry":
      return [fromCandidate(event.text)];
    case "topic":
    case "assumption":
      return clarificationLines(event, recording);
    case "role":
    case "rate":
      return [fromCandidate(event.by === candidate ? describeConfirmation(event, recording) : "")];
    case "entry":
      return [fromCandidate(describeEntry(event, recording))];
    case "deep-dive-started":
      return [fromInterviewer(event.prompt)];
    case "hint":
      return [fromInterviewer(`${event.level === solutionLevel ? "Solution" : "Hint"}: ${event.text}`)];
    case "asked":
      return isApproach(event.asked) ? [] : [{ ...fromInterviewer(event.asked.text), about: event.asked.about }];
    case "answered":
      return answerLines(event, round, describeRequirement(event.asked, recording, round));
    case "put-away":
      return withdrawnLines(event, recording, round);
    case "curve-ball":
      return findPrediction(round, event.ball) ? [] : [fromInterviewer(event.ball.says)];
    case "over":
      return [fromInterviewer(describeEnding(round.curveballs.get(event.ball)))];
    default:
      return [];
  }
}

function clarificationLines(event: EventOf<"topic" | "assumption">, recording: Recording): readonly Line[] {
  if (event.taken !== undefined) return [fromCandidate(`My assumption: ${event.taken}`)];
  const fact = event.type === "topic" ? answerForTopic(event.topic, recording.question, specOf(recording)) : null;
  return [fromCandidate(event.by === candidate ? event.text : ""), fromInterviewer(fact ?? describeNoFact(recording))];
}

/** The match is by keyword, so a miss doesn't mean that the candidate is free to choose. */
function describeNoFact(recording: Recording): string {
  return knownTopics(recording).length > 0
    ? "I found no fact that matches that question. Ask it in other words, or pick a topic."
    : "The prompt doesn't say. Write down what you assume.";
}

function describeEntry({ id, text }: EventOf<"entry">, { question }: Recording): string {
  return text && `${findById(question.numbers, id)?.asks ?? capitalize(id.replaceAll("-", " "))}: ${text}`;
}

function describeConfirmation(event: EventOf<"role" | "rate">, recording: Recording): string {
  const design = lastDesign(recording);
  if (event.type === "role") {
    const name = roleName(recording.question, event.role);
    return `My ${name}: ${nodeNames(design, event.nodes).join(", ") || "none"}`;
  }
  const edge = design.edges.get(event.edge);
  return edge
    ? `${nodeName(design, edge.source)} calls ${nodeName(design, edge.target)} for ${formatPercent(event.fraction)} of requests`
    : "";
}

function answerLines(event: EventOf<"answered">, { questions }: Round, requirement: string): readonly Line[] {
  const question = questions.get(event.asked);
  if (question?.answered !== event) return [];
  const { asked } = question;
  const { value } = event;
  if (isGapQuestion(asked) && value === "") return [];
  const given = fromCandidate(typeof value === "string" ? value : formatCandidateAnswer(asked, event));
  if (isApproach(asked)) return [{ ...given, isApproach: true }, fromInterviewer(unlistedReply(question))];
  const isRight = isCorrectAnswer(asked, value);
  if (isRight === null) return [given, fromInterviewer(question.by === candidate ? asked.worked : "")];
  const correction = `The answer: ${formatCorrectAnswer(asked)}. ${feedbackOn(asked, "right" in asked.answer ? asked.answer.right : null)}`;
  const text = joinNonEmpty([feedbackOn(asked, value), !isRight && correction.trim(), asked.worked, requirement], "\n");
  // A person who asked the question didn't choose this feedback or its metrics.
  const speaker = question.by === candidate ? "interviewer" : "automatic check";
  return [given, { speaker, text, verdict: isRight ? "right" : "wrong", about: asked.about }];
}

/** The choice of an approach is otherwise shown only with its answer. */
function withdrawnLines(event: EventOf<"put-away">, recording: Recording, round: Round): readonly Line[] {
  const question = round.questions.get(event.asked);
  if (question?.answered !== null || question.dismissedAtMs !== event.atMs) return [];
  const { asked } = question;
  return [fromInterviewer(isApproach(asked) ? asked.text : describeRequirement(asked.id, recording, round))];
}

/** A failure can require more than the scope did. Saying so before the prediction would give its answer away. */
function describeRequirement(questionId: string, recording: Recording, { curveballs }: Round): string {
  const thrown = [...curveballs.values()].find(({ curveball }) => predictionId(curveball.id) === questionId);
  const journey = thrown?.curveball.journey;
  if (thrown === undefined || journey === undefined || thrown.recoveredAtMs === thrown.atMs) return "";
  return `From now on, ${journeyPhrase(specOf(recording), journey)} must survive this.`;
}

const feedbackOn = ({ feedback }: FollowUpQuestion, value: CandidateAnswer): string =>
  (Array.isArray(value) && feedback?.[value[0]]) || "";

function describeEnding(thrown: ThrownCurveball | undefined): string {
  if (thrown === undefined || thrown.recoveredAtMs === thrown.atMs) return "";
  if (thrown.recoveredAtMs !== null) return "Your repair works.";
  const { repair } = thrown.curveball;
  return repair ? `One way to repair that: ${repair.idea}` : "";
}
