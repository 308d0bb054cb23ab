import { type ReactElement, useState } from "react";
import { limits } from "#src/core/design/limits.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { type Feedback, feedbackEvent, isFeedback } from "#src/features/interview/model/recording/feedback.ts";
import { candidate } from "#src/features/interview/model/recording/recording.ts";
import { eventsOf } from "#src/features/interview/model/round/events.ts";
import { useInterview, useLog } from "../interview-context.ts";
import { useDelivery } from "../room/use-delivery.ts";
import { useNoteDraft } from "../scoring/note-draft.ts";
import { ExportDialog } from "./export-dialog.tsx";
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

/** A draft stays in this browser, because the candidate's browser stores every version that it receives. */
function FeedbackField({ shared }: { readonly shared: string }): ReactElement {
  const { log, recording } = useInterview();
  const [draft, setDraft] = useNoteDraft(recording.id, "feedback");
  const [isExporting, setExporting] = useState(false);
  const { route, isDelivered } = useDelivery();
  const text = draft ?? shared;
  const isChanged = text !== shared;
  const latest = eventsOf(recording.events, "note").findLast((note) => isFeedback(note) && note.by === log.by);
  const isUndelivered = !isChanged && latest !== undefined && !isDelivered(latest);
  const needsExport = route === "export";

  function describeStatus(): string {
    if (isChanged) return needsExport ? "Not in exports yet" : "Not shared yet";
    if (!isUndelivered) return shared === "" ? "" : "Shared in the candidate's review and in exports";
    return needsExport
      ? "The candidate isn't connected, so send them an export."
      : "Not delivered yet. If the candidate has left, send them an export.";
  }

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
          {needsExport ? "Save feedback" : "Share feedback"}
        </Button>
        <small aria-live="polite">{describeStatus()}</small>
        {isUndelivered && (
          <Button size="small" onClick={() => setExporting(true)}>
            Export with feedback
          </Button>
        )}
      </footer>
      {isExporting && <ExportDialog onClose={() => setExporting(false)} />}
    </div>
  );
}
