import { Trash2 } from "lucide-react";
import { useId, useState } from "react";
import { Button } from "#src/editor/widgets/button.tsx";
import { ConfirmDialog } from "#src/editor/widgets/confirm-dialog.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { useToast } from "#src/editor/widgets/toast.tsx";
import { formatScores } from "#src/features/interview/model/rubric/areas.ts";
import type { InterviewStorage, StoredInterview } from "#src/features/interview/state/ports.ts";
import { describeInterview } from "../describe-interview.ts";
import styles from "./past-interviews.module.css";

export interface PastInterviewsProps {
  readonly interviews: readonly StoredInterview[];
  readonly hrefOf: (interview: StoredInterview, view: "board" | "review") => string;
  readonly onRemove: InterviewStorage["remove"];
}

const initialCount = 3;

export function PastInterviews({ interviews, hrefOf, onRemove }: PastInterviewsProps) {
  const title = useId();
  const showToast = useToast();
  const [showsAll, setShowsAll] = useState(false);
  const [pendingDeletion, setPendingDeletion] = useState<StoredInterview | null>(null);
  async function remove({ recording }: StoredInterview): Promise<void> {
    setPendingDeletion(null);
    const removed = await onRemove(recording.id);
    if (!removed.ok) showToast({ message: removed.problem.message, tone: "over" });
  }
  if (interviews.length === 0) return null;
  return (
    <section className={styles["past"]} aria-labelledby={title}>
      <header>
        <h2 id={title}>Your interviews</h2>
        {interviews.length > initialCount && (
          <Button size="small" variant="quiet" pressed={showsAll} onClick={() => setShowsAll(!showsAll)}>
            Show all {interviews.length}
          </Button>
        )}
      </header>
      <ul>
        {interviews.slice(0, showsAll ? interviews.length : initialCount).map((interview) => {
          const { id, question } = interview.recording;
          const about = describeInterview(interview.recording, interview.elapsedMs);
          return (
            <li key={id}>
              <a href={hrefOf(interview, "review")}>
                <strong>{question.title}</strong> <span>{about}</span>
                {interview.boardId === null && interview.result && <span>{formatScores(interview.result.scores)}</span>}
              </a>
              {interview.boardId !== null && <a href={hrefOf(interview, "board")}>Resume</a>}
              <IconButton
                size="small"
                label="Delete recording"
                icon={<Trash2 />}
                onClick={() => setPendingDeletion(interview)}
              />
            </li>
          );
        })}
      </ul>
      <ConfirmDialog
        open={pendingDeletion !== null}
        title={`Delete the recording of "${pendingDeletion?.recording.question.title}"?`}
        confirmLabel="Delete permanently"
        danger
        onConfirm={() => pendingDeletion !== null && void remove(pendingDeletion)}
        onCancel={() => setPendingDeletion(null)}
      >
        This also deletes its notes. Any design that you drew here stays in your designs.
      </ConfirmDialog>
    </section>
  );
}
