import type { ReactElement } from "react";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { findRating, questionItemId } from "#src/features/interview/model/follow-ups/assess-follow-ups.ts";
import { candidate } from "#src/features/interview/model/recording/recording.ts";
import type { FollowUpQuestion } from "#src/features/interview/model/round/follow-up-question.ts";
import { useInterview } from "../interview-context.ts";

const ratings = [
  { value: "true", label: "Good answer" },
  { value: "false", label: "Weak answer" },
];

/** Lets an interviewer rate an answer that they read or heard. The rating replaces any computed result. */
export function RateItem({ id, title }: { readonly id: string; readonly title: string }): ReactElement | null {
  const { log, recording } = useInterview();
  if (log.by === candidate) return null;
  return (
    <SegmentedControl
      label={`Rate the answer to: ${title}`}
      value={String(findRating(recording, id)?.isMet)}
      options={ratings}
      onChange={(value) => log.add({ type: "checked", item: id, isMet: value === "true" })}
    />
  );
}

export function RateAnswer({ question }: { readonly question: FollowUpQuestion }): ReactElement {
  return <RateItem id={questionItemId(question)} title={question.text} />;
}
