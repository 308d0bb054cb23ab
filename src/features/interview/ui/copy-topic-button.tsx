import { type ReactElement, useState } from "react";
import { Button } from "#src/editor/widgets/button.tsx";
import type { DeepDive } from "#src/features/interview/model/questions/model-answer.ts";
import { writeTopicReview } from "#src/features/interview/model/report/topic-review.ts";
import { copyForAiReview } from "./copy-for-ai-review.ts";
import styles from "./copy-topic-button.module.css";
import { useLog } from "./interview-context.ts";

/** The result shows beside the button, because a dialog would cover a toast. */
export function CopyTopicButton({ dive }: { readonly dive: DeepDive }): ReactElement {
  const log = useLog();
  const [result, setResult] = useState("");

  async function copy(): Promise<void> {
    const text = writeTopicReview(log.store.getState().recording, dive);
    setResult(await copyForAiReview(dive.title, Promise.resolve(text)));
  }

  return (
    <div className={styles["copy"]}>
      <Button
        size="small"
        aria-label={`Copy for AI review: ${dive.title}`}
        onClick={() => void copy()}
        onBlur={() => setResult("")}
      >
        Copy for AI review
      </Button>
      <small aria-live="polite">{result}</small>
    </div>
  );
}
