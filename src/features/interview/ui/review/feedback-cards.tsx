import type { ReactElement } from "react";
import { limits } from "#src/core/design/limits.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { type Feedback, feedbackEvent } from "#src/features/interview/model/recording/feedback.ts";
import { candidate } from "#src/features/interview/model/recording/recording.ts";
import { useInterview, useLog } from "../interview-context.ts";
import { useNoteDraft } from "../scoring/note-draft.ts";
import styles from "./review-page.module.css";

/** An interviewer writes their own feedback here, and everyone reads the others'. */
export function FeedbackCards({ feedback }: { readonly feedback: readonly Feedback[] }): ReactElement {
  const { by } = useLog();
  const own = feedback.find((one) => one.by === by);
  const others = feedback.filter((one) => one !== own);
  return (
    <>
      {by !== candidate && <FeedbackField shared={own?.text ?? ""} />}
      {others.map(({ by: author, name, text }) => (
        <section key={author} className={styles["feedback"]} aria-label={`Feedback from ${name}`}>
          <h2>Feedback from {name}</h2>
          <p>{text}</p>
        </section>
      ))}
    </>
  );
}

/** A draft stays in this browser, because every shared version remains in the candidate's recording. */
function FeedbackField({ shared }: { readonly shared: string }): ReactElement {
  const { log, recording } = useInterview();
  const [draft, setDraft] = useNoteDraft(recording.id, "feedback");
  const text = draft ?? shared;
  const isChanged = text !== shared;

  function share(): void {
    if (isChanged) log.add(feedbackEvent(text));
    setDraft(null);
  }

  return (
    <div className={styles["feedback"]}>
      <TextField
        multiline
        label="Feedback for the candidate"
        value={text}
        maxLength={limits.textFieldLength}
        onCommit={(next) => setDraft(next)}
      />
      <footer>
        <Button size="small" variant={isChanged ? "primary" : "default"} onClick={share}>
          Share feedback
        </Button>
        <small aria-live="polite">
          {isChanged ? "Not shared yet" : shared !== "" && "Shared in the candidate's review and in exports"}
        </small>
      </footer>
    </div>
  );
}
