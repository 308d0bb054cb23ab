import { journeyPhrase, nodeName, nodeNames } from "#src/core/design/names.ts";
import { findById, joinNonEmpty } from "#src/core/util/collections.ts";
import { formatPercent } from "#src/core/util/format.ts";
import { findPrediction, predictionId } from "../curveballs/throw-curveball.ts";
import { deepDiveIdOf, isApproach, isComparison, isTopicPrompt, unlistedReply } from "../deep-dives/branches.ts";
import { deepDivesOf } from "../deep-dives/deep-dive-state.ts";
import { describeSelfAssessment, selfAssess } from "../deep-dives/self-assessment.ts";
import { solutionLevel } from "../hints/hints.ts";
import { roleName } from "../questions/question-entities.ts";
import { candidate, eventKey, type Recording, specOf } from "../recording/recording.ts";
import { lastDesign } from "../recording/replay.ts";
import { isAnswerKey } from "../room/answer-key.ts";
import type { EventOf, InterviewEvent } from "../round/events.ts";
import {
  type CandidateAnswer,
  type FollowUpQuestion,
  formatCandidateAnswer,
  formatCorrectAnswer,
  isCorrectAnswer,
  isGapQuestion,
} from "../round/follow-up-question.ts";
import { phaseAt, type Round, roundOf } from "../round/interview-round.ts";
import { withoutRevisedMessages } from "../round/messages.ts";
import type { QuestionState, ThrownCurveball } from "../round/prompt-state.ts";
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
  /** The ID of the topic that starts with this line. */
  readonly opensTopic?: string | undefined;
  /** The ID of the topic that ends with this line. */
  readonly closesTopic?: string;
}

export interface Turn extends Line {
  readonly key: string;
  readonly atMs: number;
}

export const verdictLabels = { right: "Right.", wrong: "Not quite." } as const;

const fromInterviewer = (text: string): Line => ({ speaker: "interviewer", text });
const fromCandidate = (text = ""): Line => ({ speaker: "candidate", text });

/** A person who leads didn't choose Plimsoll's verdicts, so they aren't that person's words. */
const fromJudge = (by: string, text: string): Line => ({
  speaker: by === candidate ? "interviewer" : "automatic check",
  text,
});

/** Returns the turns that the candidate sees during the interview. */
export const withoutAutomaticChecks = (turns: readonly Turn[]): readonly Turn[] =>
  turns.filter(({ speaker }) => speaker !== "automatic check");

/** Returns the whole conversation. It has no private events. */
export function transcriptOf(recording: Recording): readonly Turn[] {
  const round = roundOf(recording.events);
  const turns = withoutRevisedMessages(recording.events).flatMap((event) =>
    linesOf(event, recording, round).map((line, index) => ({
      ...line,
      key: `${eventKey(event)} ${index}`,
      atMs: event.atMs,
    })),
  );
  const prompt = { ...fromInterviewer(recording.question.asks), key: "prompt", atMs: 0 };
  return [prompt, ...turns].filter(({ text, verdict }) => text !== "" || verdict !== undefined);
}

function linesOf(event: InterviewEvent, recording: Recording, round: Round): readonly Line[] {
  if (isAnswerKey(event)) return [];
  switch (event.type) {
    case "message":
      return [messageLine(event)];
    case "topic":
    case "assumption":
      return clarificationLines(event, recording, round);
    case "role":
    case "rate":
      return [fromCandidate(event.by === candidate ? describeConfirmation(event, recording) : "")];
    case "hint":
      return [fromInterviewer(`${event.level === solutionLevel ? "Solution" : "Hint"}: ${event.text}`)];
    case "asked":
      return questionLines(event.asked);
    case "answered":
      return answerLines(event, recording, round);
    case "put-away":
      return withdrawnLines(event, recording, round);
    case "curve-ball":
      return findPrediction(round, event.ball) ? [] : [fromInterviewer(event.ball.says)];
    case "over":
      return [fromJudge(event.by, describeEnding(round.curveballs.get(event.ball)))];
    default:
      return [];
  }
}

function messageLine({ by, isAutomatic, label, text }: EventOf<"message">): Line {
  const labeled = text && joinNonEmpty([label, text], ": ");
  return by === candidate && !isAutomatic ? fromCandidate(labeled) : fromInterviewer(labeled);
}

function questionLines(question: FollowUpQuestion): readonly Line[] {
  if (isApproach(question)) return [];
  const opensTopic = isTopicPrompt(question) ? deepDiveIdOf(question) : undefined;
  return [{ ...fromInterviewer(question.text), about: question.about, opensTopic }];
}

function clarificationLines(
  event: EventOf<"topic" | "assumption">,
  recording: Recording,
  round: Round,
): readonly Line[] {
  if (event.taken !== undefined) return [fromCandidate(`My assumption: ${event.taken}`)];
  const fact = event.type === "topic" ? answerForTopic(event.topic, recording.question, specOf(recording)) : null;
  const reply = fact ?? (phaseAt(round, event.atMs) === "deepen" ? savedForAiReview : describeNoFact(recording));
  return [fromCandidate(event.by === candidate ? event.text : ""), fromInterviewer(reply)];
}

const savedForAiReview =
  "I can't discuss that, because I only look up requirements. “Copy for AI review” will include it.";

/** The match is by keyword, so a miss doesn't mean that the candidate is free to choose. */
function describeNoFact(recording: Recording): string {
  return knownTopics(recording).length > 0
    ? "I found no fact that matches that question. Ask it in other words, or pick a topic."
    : "The prompt doesn't say. Write down what you assume.";
}

function describeConfirmation(event: EventOf<"role" | "rate">, recording: Recording): string {
  const design = lastDesign(recording);
  if (event.type === "role") {
    if (event.isSuggested) return "";
    const name = roleName(recording.question, event.role);
    return `My ${name}: ${nodeNames(design, event.nodes).join(", ") || "none"}`;
  }
  const edge = design.edges.get(event.edge);
  return edge
    ? `${nodeName(design, edge.source)} calls ${nodeName(design, edge.target)} for ${formatPercent(event.fraction)} of requests`
    : "";
}

function answerLines(event: EventOf<"answered">, recording: Recording, round: Round): readonly Line[] {
  const question = round.questions.get(event.asked);
  if (question?.answered !== event) return [];
  const { asked } = question;
  const { value } = event;
  if (isComparison(asked)) return comparisonLines(question, recording, round);
  if (isGapQuestion(asked) && value === "") return [];
  const given = fromCandidate(typeof value === "string" ? value : formatCandidateAnswer(asked, event));
  if (isApproach(asked)) return [{ ...given, isApproach: true }, fromJudge(question.by, unlistedReply(question))];
  const isRight = isCorrectAnswer(asked, value);
  if (isRight === null) return [given, fromInterviewer(question.by === candidate ? asked.worked : "")];
  const correction = `The answer: ${formatCorrectAnswer(asked)}. ${feedbackOn(asked, "right" in asked.answer ? asked.answer.right : null)}`;
  const requirement = describeRequirement(asked.id, recording, round);
  const text = joinNonEmpty([feedbackOn(asked, value), !isRight && correction.trim(), asked.worked, requirement], "\n");
  return [given, { ...fromJudge(question.by, text), verdict: isRight ? "right" : "wrong", about: asked.about }];
}

function comparisonLines({ asked }: QuestionState, recording: Recording, round: Round): readonly Line[] {
  const dive = findById(deepDivesOf(recording.question), deepDiveIdOf(asked));
  if (dive === undefined) return [];
  const reply = describeSelfAssessment(selfAssess(recording, round, dive));
  return [{ ...fromInterviewer(reply), closesTopic: dive.id }];
}

/** The choice of an approach is otherwise shown only with its answer. */
function withdrawnLines(event: EventOf<"put-away">, recording: Recording, round: Round): readonly Line[] {
  const question = round.questions.get(event.asked);
  if (question?.answered !== null || question.dismissedAtMs !== event.atMs) return [];
  const { asked } = question;
  if (isApproach(asked)) return [fromInterviewer(asked.text)];
  return [fromJudge(question.by, describeRequirement(asked.id, recording, round))];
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
