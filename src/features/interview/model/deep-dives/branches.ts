import { checksum } from "#src/core/util/checksum.ts";
import { ascending, findById, minBy } from "#src/core/util/collections.ts";
import type { DeepDive } from "../questions/model-answer.ts";
import type { Question } from "../questions/question.ts";
import { timesPrompted } from "../recording/earlier-attempts.ts";
import type { Recording } from "../recording/recording.ts";
import { type FollowUpQuestion, formatCandidateAnswer, probeIdOf } from "../round/follow-up-question.ts";
import type { Round } from "../round/interview-round.ts";
import type { PromptState, QuestionState } from "../round/prompt-state.ts";
import { deepDivesOf, hasBranches, hasModelAnswer } from "./deep-dive-state.ts";

/** A topic's four steps. A step is undefined until it starts. */
type DeepDiveProgress = Readonly<Record<"prompt" | "approach" | "followUp" | "comparison", QuestionState | undefined>>;

const shared = { dimension: "reasons", weight: 1, worked: "", about: [], shows: [], supposed: [] } as const;

export function deepDiveProgress({ questions }: PromptState, id: string): DeepDiveProgress {
  return {
    prompt: questions.get(`deep-dive ${id}`),
    approach: questions.get(`approach ${id}`),
    followUp: questions.get(`branch ${id}`),
    comparison: questions.get(`comparison ${id}`),
  };
}

/** Returns the ID of the topic that a question belongs to, if any. */
export const deepDiveIdOf = ({ id }: FollowUpQuestion): string | undefined =>
  /^(?:deep-dive|approach|branch|comparison) (.+)/.exec(id)?.[1];

export const isApproach = (question: FollowUpQuestion): boolean => probeIdOf(question) === "approach";

export const isTopicPrompt = (question: FollowUpQuestion): boolean => probeIdOf(question) === "deep-dive";

export const isComparison = (question: FollowUpQuestion): boolean => probeIdOf(question) === "comparison";

const unlistedName = "Something else";

/** Returns true if the candidate picked none of a topic's listed approaches. */
export function isUnlisted(question: QuestionState | undefined): boolean {
  if (!question?.answered || !isApproach(question.asked)) return false;
  return formatCandidateAnswer(question.asked, question.answered) === unlistedName;
}

/** Returns the interviewer's reply to an unlisted approach, or an empty string. */
export const unlistedReply = (question: QuestionState): string => (isUnlisted(question) ? question.asked.worked : "");

const admission =
  /^(?:(?:sorry|honestly|hm+|um+)\W+)?(?:i(?:'m| am| have)? )?(?:really )?(?:do ?n[o']?t (?:really )?know|no (?:idea|clue)|not sure|dunno|idk|pass|skip)(?:\W+(?:sorry|this(?: one)?|that))?\W*$/i;

/** Returns true if the whole answer says that the candidate doesn't know. */
export function admitsNotKnowing(prompt: QuestionState | undefined): boolean {
  const value = prompt?.answered?.value;
  return value === null || (typeof value === "string" && admission.test(value.trim().replaceAll("’", "'")));
}

export function proseQuestion(id: string, text: string): FollowUpQuestion {
  return { ...shared, id, text, answer: { type: "words" } };
}

export const deepDiveQuestion = ({ id, prompt }: DeepDive): FollowUpQuestion =>
  proseQuestion(`deep-dive ${id}`, prompt);

/** Returns the question that follows the candidate's latest answer in a deep dive, or null if none is due. */
export function nextBranch(
  recording: Pick<Recording, "id" | "question" | "seenQuestions">,
  round: Round,
): FollowUpQuestion | null {
  const due = deepDivesOf(recording.question)
    .filter(hasBranches)
    .flatMap((dive) => {
      const { prompt, approach, followUp } = deepDiveProgress(round, dive.id);
      if (!prompt?.answered || followUp) return [];
      if (!approach) return approachQuestion(dive, recording.id, prompt);
      if (!approach.answered) return [];
      return followUpQuestion(dive, formatCandidateAnswer(approach.asked, approach.answered), recording) ?? [];
    });
  return due[0] ?? nextComparison(recording.question, round);
}

/** The model answer comes last, because it can give the follow-up away. In a live interview, it waits for the review. */
function nextComparison(question: Question, round: Round): FollowUpQuestion | null {
  const latest = [...round.questions.values()].at(-1);
  if (round.isLed || !latest?.answered || isComparison(latest.asked)) return null;
  const dive = findById(deepDivesOf(question), deepDiveIdOf(latest.asked));
  if (dive === undefined || !hasModelAnswer(dive)) return null;
  const text = admitsNotKnowing(deepDiveProgress(round, dive.id).prompt)
    ? "Read the model answer before we go on."
    : "Now compare your explanation with the model answer.";
  return proseQuestion(`comparison ${dive.id}`, text);
}

function approachQuestion(dive: DeepDive, seed: string, prompt: QuestionState): FollowUpQuestion {
  const approaches = shuffle(dive.options, seed);
  return {
    ...shared,
    id: `approach ${dive.id}`,
    text: admitsNotKnowing(prompt) ? "Which approach would you try?" : "Which approach is closest to yours?",
    answer: {
      type: "choice",
      options: [...approaches.map(({ name }) => name), unlistedName],
      right: approaches.flatMap(({ flaw }, index) => (flaw === undefined ? index : [])),
    },
    feedback: [...approaches.map(({ flaw, tradeoff }) => flaw ?? tradeoff), "An unlisted approach earns no credit."],
    worked: "I can't assess an unlisted approach, so it earns no credit.",
    idea: dive.hints.solution,
  };
}

/** An approach's flaw follows the feedback, because it would give the answer away. */
function followUpQuestion(
  dive: DeepDive,
  approachName: string,
  recording: Pick<Recording, "id" | "seenQuestions">,
): FollowUpQuestion | null {
  const approach = dive.options.find(({ name }) => name === approachName);
  // The topic's own follow-up suits any approach, so it replaces one that an earlier attempt had.
  const branches = [approach?.followUp, dive.followUp].filter((one) => one !== undefined);
  const branch = minBy(branches, ({ asks }) => timesPrompted(recording, asks));
  if (branch === undefined) return null;
  const choices = shuffle([branch.right, ...branch.wrong], recording.id);
  return {
    ...shared,
    id: `branch ${dive.id}`,
    text: branch.asks,
    answer: { type: "choice", options: choices.map(({ text }) => text), right: [choices.indexOf(branch.right)] },
    feedback: choices.map(({ why }) => why),
    worked: approach?.flaw
      ? `Your approach doesn't work here. ${approach.flaw}\nA better way: ${dive.hints.solution}`
      : "",
    idea: branch.idea,
  };
}

/** The order differs between interviews, so a choice's position says nothing about it. */
function shuffle<Item>(items: readonly Item[], seed: string): readonly Item[] {
  return items.toSorted(ascending((item) => Number.parseInt(checksum(seed + JSON.stringify(item)).slice(-8), 16)));
}
