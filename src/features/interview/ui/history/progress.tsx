import type { ReactElement } from "react";
import { Button } from "#src/editor/widgets/button.tsx";
import { findChanges, type Suggestion } from "#src/features/interview/model/progress/progress.ts";
import { formatScores } from "#src/features/interview/model/rubric/areas.ts";
import type { InterviewSummary } from "#src/features/interview/model/rubric/summarize-interview.ts";
import type { InterviewSetup, SetupPreferences } from "../start/interview-setup.ts";
import { useStartQuestion } from "../start/use-start-question.ts";
import styles from "./past-interviews.module.css";

interface NextQuestionProps {
  readonly suggestion: Suggestion;
  readonly preferences: SetupPreferences;
  readonly onStart: (setup: InterviewSetup) => Promise<void>;
}

export function NextQuestion({ suggestion: { entry, reason }, preferences, onStart }: NextQuestionProps): ReactElement {
  const start = useStartQuestion(onStart);
  return (
    <section className={styles["progress"]} aria-label="Next question">
      <p>{reason}</p>
      <Button onClick={() => start(entry.id, preferences)}>Start “{entry.title}”</Button>
    </section>
  );
}

export function AttemptChanges({ before, after }: Record<"before" | "after", InterviewSummary>): ReactElement {
  return (
    <section className={styles["progress"]} aria-label="Since your last attempt">
      <h2>Since your last attempt</h2>
      <p>Last time: {formatScores(before.areas)}</p>
      {[true, false].map((isMet) => {
        const rows = findChanges(before, after, isMet).map(({ id, title }) => <li key={id}>{title}</li>);
        if (rows.length === 0) return <div key={String(isMet)}>No check {isMet ? "improved" : "got worse"}.</div>;
        return (
          <details key={String(isMet)} open={rows.length <= 5}>
            <summary>{isMet ? `Improved: ${rows.length} now met` : `Got worse: ${rows.length} no longer met`}</summary>
            <ul>{rows}</ul>
          </details>
        );
      })}
    </section>
  );
}
