import type { WhatIfAnswer } from "#src/core/results/what-if-answer.ts";
import type { Progress } from "#src/core/util/work-budget.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { ProgressBar } from "#src/editor/widgets/progress-bar.tsx";
import styles from "./scaling.module.css";

interface PlanStatusProps {
  readonly status: "running" | "canceled" | "failed" | "ready";
  /** The plan's summary, the error, or what the search is doing. */
  readonly text: string;
  /** Its sentence replaces the text. */
  readonly answer?: WhatIfAnswer | null;
  readonly progress?: Progress | null;
  readonly onCancel: () => void;
  readonly onRestart: () => void;
}

const buttonLabels = { running: "Cancel", canceled: "Restart", failed: "Retry" };

/** Shows a search's progress or outcome. One button cancels and restarts, so that it keeps the focus. */
export function PlanStatus({
  status,
  text,
  answer,
  progress,

  onCancel,
  onRestart,
}: PlanStatusProps) {
  const isRunning = status === "running";
  return (
    <div className={styles["status"]} data-status={status} data-outcome={answer?.outcome}>
      <p>
        <span role="status">
          {answer ? (
            <>
              <b>{isolateRtl(answer.result)}</b> {isolateRtl(answer.reason)}
            </>
          ) : (
            text
          )}
        </span>
        {isRunning && progress?.text ? ` ${progress.text}` : null}
      </p>
      {status === "ready" ? null : (
        <Button size="small" onClick={isRunning ? onCancel : onRestart}>
          {buttonLabels[status]}
        </Button>
      )}
      {isRunning ? (
        <ProgressBar label="Progress" value={progress?.total ? progress.done / progress.total : null} />
      ) : null}
    </div>
  );
}
