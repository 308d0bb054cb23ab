import type { ReactElement } from "react";
import { deepDiveProgress } from "#src/features/interview/model/deep-dives/branches.ts";
import { deepDivesOf } from "#src/features/interview/model/deep-dives/deep-dive-state.ts";
import { assessAnswer } from "#src/features/interview/model/follow-ups/assess-follow-ups.ts";
import { messagesAbout } from "#src/features/interview/model/round/messages.ts";
import { deepDiveStep } from "#src/features/interview/model/round/step-state.ts";
import type { ReviewItem } from "#src/features/interview/model/rubric/review-item.ts";
import { CopyTopicButton } from "../copy-topic-button.tsx";
import { useInterview } from "../interview-context.ts";
import { AnswerComparison } from "../topic/answer-comparison.tsx";

/** For a deep dive, shows the candidate's answers beside the model answer. */
export function ItemDetails({ id, source, isMet, isForfeited, evidence, advice }: ReviewItem): ReactElement {
  const { recording, round } = useInterview();
  const dive = deepDivesOf(recording.question).find((topic) => deepDiveStep(topic.id) === id);
  if (dive === undefined) return <p>{isMet === false ? `${evidence} ${advice}` : evidence}</p>;
  const { prompt, approach, followUp } = deepDiveProgress(round, dive.id);
  const choices = [approach, followUp].flatMap((question) => (question ? assessAnswer(recording, question) : []));
  return (
    <>
      <p>{dive.prompt}</p>
      <AnswerComparison dive={dive}>
        {choices.map((choice) => (
          <p key={choice.id}>
            <b>{choice.title}</b> {choice.evidence}
          </p>
        ))}
        {messagesAbout(recording.events, id).map(({ label, text }) => label && <p key={label}>{text}</p>)}
        {(isMet === null || isForfeited) && <p>{evidence}</p>}
        {source === "interviewer" && <b>Rated by the interviewer</b>}
      </AnswerComparison>
      {prompt && <CopyTopicButton dive={dive} />}
    </>
  );
}
