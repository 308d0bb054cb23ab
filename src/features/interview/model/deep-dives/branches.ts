import { checksum } from "#src/core/util/checksum.ts";
import { ascending } from "#src/core/util/collections.ts";
import type { DeepDive } from "../questions/model-answer.ts";
import type { Recording } from "../recording/recording.ts";
import { type FollowUpQuestion, formatCandidateAnswer, probeIdOf } from "../round/follow-up-question.ts";
import type { PromptState, QuestionState } from "../round/prompt-state.ts";
import { deepDivesOf, hasBranches } from "./deep-dive-state.ts";

/** A topic's three questions, as far as they've been asked. */
type DeepDiveProgress = Readonly<Record<"prompt" | "approach" | "followUp", QuestionState | undefined>>;

const shared = { dimension: "reasons", weight: 1, worked: "", about: [], shows: [], supposed: [] } as const;

export function deepDiveProgress({ questions }: PromptState, id: string): DeepDiveProgress {
  return {
    prompt: questions.get(`deep-dive ${id}`),
    approach: questions.get(`approach ${id}`),
    followUp: questions.get(`branch ${id}`),
  };
}

/** Returns the ID of the topic that a question belongs to, if any. */
export const deepDiveIdOf = ({ id }: FollowUpQuestion): string | undefined =>
  /^(?:deep-dive|approach|branch) (.+)/.exec(id)?.[1];

export const isApproach = (question: FollowUpQuestion): boolean => probeIdOf(question) === "approach";

export function proseQuestion(id: string, text: string): FollowUpQuestion {
  return { ...shared, id, text, answer: { type: "words" } };
}

export const deepDiveQuestion = ({ id, prompt }: DeepDive): FollowUpQuestion =>
  proseQuestion(`deep-dive ${id}`, prompt);

/** Returns the question that follows the candidate's latest answer in a deep dive, or null if none is due. */
export function nextBranch(
  { id: seed, question }: Pick<Recording, "id" | "question">,
  round: PromptState,
): FollowUpQuestion | null {
  const due = deepDivesOf(question)
    .filter(hasBranches)
    .flatMap((dive) => {
      const { prompt, approach, followUp } = deepDiveProgress(round, dive.id);
      if (!prompt?.answered || followUp) return [];
      if (!approach) return approachQuestion(dive, seed);
      if (!approach.answered) return [];
      return followUpQuestion(dive, formatCandidateAnswer(approach.asked, approach.answered), seed) ?? [];
    });
  return due[0] ?? null;
}

function approachQuestion({ id, options, hints }: DeepDive, seed: string): FollowUpQuestion {
  const approaches: DeepDive["options"] = [...shuffle(options, seed), { name: "Something else", tradeoff: "" }];
  return {
    ...shared,
    id: `approach ${id}`,
    text: "Which approach is closest to yours?",
    answer: {
      type: "choice",
      options: approaches.map(({ name }) => name),
      right: approaches.flatMap(({ flaw }, index) => (flaw === undefined ? index : [])),
    },
    feedback: approaches.map(({ flaw, tradeoff }) => flaw ?? tradeoff),
    idea: hints.solution,
  };
}

/** An approach's flaw follows the feedback, because it would give the answer away. */
function followUpQuestion(dive: DeepDive, approachName: string, seed: string): FollowUpQuestion | null {
  const approach = dive.options.find(({ name }) => name === approachName);
  const branch = approach?.followUp ?? dive.followUp;
  if (branch === undefined) return null;
  const choices = shuffle([branch.right, ...branch.wrong], seed);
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
