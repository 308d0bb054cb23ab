import { findById } from "#src/core/util/collections.ts";
import type { Question } from "../questions/question.ts";
import { type FollowUpQuestion, isCorrectAnswer, probeIdOf } from "./follow-up-question.ts";
import type { PromptState } from "./prompt-state.ts";

export interface KeyIdeaAnswer {
  readonly id: string;
  readonly isRight: boolean;
}

const probeId = "idea";

/** Returns true for a question whose answer decides conditions of the diagram. It has no score of its own. */
export const isKeyIdeaQuestion = (question: FollowUpQuestion): boolean => probeIdOf(question) === probeId;

/** Returns undefined if the interview question has no key idea with this ID. */
export function keyIdeaQuestion({ keyIdeas }: Question, id: string | undefined): FollowUpQuestion | undefined {
  const idea = findById(keyIdeas, id);
  if (idea === undefined) return undefined;
  // In alphabetical order, a choice's position says nothing about it.
  const options = [idea.right, ...idea.wrong].sort();
  return {
    id: `${probeId} ${idea.id}`,
    text: idea.asks,
    dimension: "structure",
    answer: { type: "choice", options, right: [options.indexOf(idea.right)] },
    weight: 1,
    worked: "",
    about: [],
    shows: [],
    supposed: [],
  };
}

export function listKeyIdeaAnswers({ questions }: PromptState): readonly KeyIdeaAnswer[] {
  return [...questions.values()].flatMap(({ asked, answered }) => {
    if (answered === null || !isKeyIdeaQuestion(asked)) return [];
    const id = asked.id.slice(probeId.length + 1);
    return { id, isRight: isCorrectAnswer(asked, answered.value) === true };
  });
}
