import type { ReactElement } from "react";
import { openQuestionOf } from "#src/features/interview/model/evaluation/open-question.ts";
import { keyIdeaQuestion } from "#src/features/interview/model/round/key-idea-question.ts";
import { Bubble, Choices } from "../conversation/bubbles.tsx";
import { useEvaluation, useInterview } from "../interview-context.ts";

/** Asks a solo candidate about the next key idea that the diagram doesn't show. */
export function KeyIdeaPrompt(): ReactElement | null {
  const { log, recording, round } = useInterview();
  const { evaluation } = useEvaluation();
  const question = keyIdeaQuestion(recording.question, openQuestionOf(evaluation)?.keyIdea);
  // The evaluation lags behind the answer.
  if (question?.answer.type !== "choice" || round.questions.get(question.id)?.answered) return null;

  const answer = (index: number): void => {
    log.add({ type: "asked", asked: question });
    log.add({ type: "answered", asked: question.id, value: [index] });
  };

  return (
    <>
      <Bubble>{question.text}</Bubble>
      <Choices key={question.id} label={question.text} options={question.answer.options} onChoose={answer} />
    </>
  );
}
