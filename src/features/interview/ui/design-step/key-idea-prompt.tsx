import type { ReactElement } from "react";
import { openQuestionOf } from "#src/features/interview/model/evaluation/open-question.ts";
import { keyIdeaQuestion } from "#src/features/interview/model/round/key-idea-question.ts";
import { Bubble, Choices } from "../conversation/bubbles.tsx";
import { useEvaluation, useInterview } from "../interview-context.ts";

/** Asks a solo candidate about the next key idea that the diagram doesn't show. */
export function KeyIdeaPrompt(): ReactElement | null {
  const { log, recording, round } = useInterview();
  const { evaluation } = useEvaluation();
  const asked = keyIdeaQuestion(recording.question, openQuestionOf(evaluation)?.keyIdea);
  // The evaluation lags behind the answer.
  if (asked?.answer.type !== "choice" || round.questions.get(asked.id)?.answered) return null;

  const answer = (index: number): void => {
    log.add({ type: "asked", asked });
    log.add({ type: "answered", asked: asked.id, value: [index] });
  };

  return (
    <>
      <Bubble>{asked.text}</Bubble>
      <Choices key={asked.id} label={asked.text} options={asked.answer.options} onChoose={answer} />
    </>
  );
}
