import type { ReactElement } from "react";
import { useStore } from "zustand";
import { findById } from "#src/core/util/collections.ts";
import { openGaps } from "#src/features/interview/model/conversation/gap-question.ts";
import { openFollowUps } from "#src/features/interview/model/conversation/script.ts";
import { deepDiveQuestion, isApproach, isComparison } from "#src/features/interview/model/deep-dives/branches.ts";
import { deepDiveHints, deepDivesOf } from "#src/features/interview/model/deep-dives/deep-dive-state.ts";
import { type FollowUpQuestion, formatCorrectAnswer } from "#src/features/interview/model/round/follow-up-question.ts";
import { CheckList } from "../condition-results.tsx";
import { useConsole, useEvaluation, useInterview } from "../interview-context.ts";
import { RateAnswer } from "../scoring/rate-answer.tsx";
import { ConsoleButton } from "./console-button.tsx";
import { NextHint } from "./next-hint.tsx";

const maxGaps = 3;

const modelAnswerOf = ({ worked, idea = "" }: FollowUpQuestion): string => worked || idea;

/** Lists the deep dive topics, the other questions asked so far, the diagram's worst gaps, and the follow-ups. */
export function SuggestedQuestions(): ReactElement {
  const { store, send } = useConsole();
  const { recording, round } = useInterview();
  const { prompts, isStale } = useStore(store);
  const { evaluation } = useEvaluation();
  const toRow = (asked: FollowUpQuestion) => ({
    id: asked.id,
    title: asked.text,
    at: asked.about,
    aside: round.questions.has(asked.id) ? "Asked" : "",
    asked,
    dive: null,
  });
  const topics = deepDivesOf(recording.question).map((dive) => ({
    ...toRow(deepDiveQuestion(dive)),
    title: `Deep dive: ${dive.title}`,
    dive,
  }));
  const history = [...round.questions.values()].map(({ asked }) => asked);
  const gaps = evaluation ? openGaps(evaluation, recording, round).slice(0, maxGaps) : [];
  const others = [...history, ...gaps, ...openFollowUps(recording, round)].filter(
    (question) => !findById(topics, question.id) && !isApproach(question) && !isComparison(question),
  );
  return (
    <>
      <CheckList label="Suggested questions" rows={[...topics, ...others.map(toRow)]}>
        {({ asked, dive }) => (
          <>
            {dive?.prompt}
            {round.questions.has(asked.id) ? (
              <>
                <RateAnswer question={asked} />
                {dive && <NextHint hints={deepDiveHints(dive)} />}
              </>
            ) : (
              <ConsoleButton disabled={isStale && !dive} onClick={() => send({ type: "asked", asked })}>
                Ask
              </ConsoleButton>
            )}
            <b>{formatCorrectAnswer(asked) ?? ((dive || modelAnswerOf(asked)) && "Model answer")}</b>
            {dive?.answer.join("\n\n") ?? modelAnswerOf(asked)}
          </>
        )}
      </CheckList>
      <p>{prompts?.blocker}</p>
    </>
  );
}
