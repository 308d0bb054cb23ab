import { ChevronDown, Spline } from "lucide-react";
import { useState } from "react";
import { useStore } from "zustand";
import { capitalize } from "#src/core/util/format.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { Popover } from "#src/editor/widgets/popover.tsx";
import {
  findPrediction,
  nextCurveballs,
  throwCurveballEvents,
} from "#src/features/interview/model/curveballs/throw-curveball.ts";
import { findActiveCurveball, formatRecovery } from "#src/features/interview/model/round/prompt-state.ts";
import { formatCandidateAnswer } from "#src/features/interview/model/rubric/evidence.ts";
import type { InterviewerConsole } from "#src/features/interview/state/interviewer-console.ts";
import styles from "./console.module.css";

/** Shows the active curveball, or else the next ones with their predicted impact on the design. */
export function CurveballPanel({
  console,
  onAction,
}: {
  readonly console: InterviewerConsole;
  readonly onAction: () => void;
}) {
  const round = useStore(console.log.store, (state) => state.round);
  const prompts = useStore(console.store, (state) => state.prompts);
  const [showsOthers, setShowsOthers] = useState(false);
  const thrown = findActiveCurveball(round);
  if (thrown !== null) {
    const { asked, answered } = findPrediction(round, thrown.curveball) ?? {};
    const predictionText = asked && answered ? `Prediction: ${formatCandidateAnswer(asked, answered.value)}. ` : "";
    return (
      <div className={styles["ball"]}>
        <Spline aria-hidden="true" />
        <p role="status">
          <b>{thrown.curveball.says}</b> {predictionText}
          {thrown.recoveredAtMs === null ? "Not recovered yet" : capitalize(formatRecovery(thrown))}.
        </p>
        <Button
          size="small"
          onClick={() => {
            console.send({ type: "over", ball: thrown.curveball.id });
            onAction();
          }}
        >
          End curveball
        </Button>
      </div>
    );
  }
  const [first, ...others] = nextCurveballs(prompts?.curveballs ?? [], round).map((prepared) => (
    <div key={prepared.curveball.id} className={styles["ball"]}>
      <Spline aria-hidden="true" />
      <p>
        <b>{prepared.curveball.says}</b> {prepared.prediction.worked}
      </p>
      <Button
        size="small"
        onClick={() => {
          setShowsOthers(false);
          console.send(...throwCurveballEvents(prepared, round));
          onAction();
        }}
      >
        Throw
      </Button>
    </div>
  ));
  if (first === undefined) return null;
  return (
    <div className={styles["balls"]}>
      {first}
      {others.length > 0 && (
        <Popover
          label="More curveballs"
          align="end"
          open={showsOthers}
          onOpenChange={setShowsOthers}
          trigger={
            <Button size="small" variant="quiet" icon={<ChevronDown />}>
              More
            </Button>
          }
        >
          <div className={styles["popped"]}>{others}</div>
        </Popover>
      )}
    </div>
  );
}
