import { useEffect, useState } from "react";
import { kindDirectory } from "#library/catalog.ts";
import { applyInstancePlan } from "#src/core/design/commands/apply-instance-plan.ts";
import { describePlan } from "#src/core/planning/instances/describe-plan.ts";
import { defaultHeadroom, type InstancePlan } from "#src/core/planning/instances/instance-plan.ts";
import { formatCount } from "#src/core/util/format.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { Dialog } from "#src/editor/widgets/dialog.tsx";
import { NumberField } from "#src/editor/widgets/number-field.tsx";
import { ProgressBar } from "#src/editor/widgets/progress-bar.tsx";
import { SwitchField } from "#src/editor/widgets/switch-field.tsx";
import { PlanResult } from "./plan-result.tsx";
import styles from "./planner-dialog.module.css";

interface PlannerDialogProps {
  readonly open: boolean;
  readonly onClose: () => void;
}

/** Computes the instance count that each component needs, and applies the plan as one undo step. */
export function PlannerDialog({ open, onClose }: PlannerDialogProps) {
  return open ? <OpenPlanner onClose={onClose} /> : null;
}

function OpenPlanner({ onClose }: { readonly onClose: () => void }) {
  const session = useSessionCommands();
  const planState = useSession((state) => state.plan);
  const revision = useSession((state) => state.modelRevision);
  const sliderLoad = useSession((state) => state.load);
  const [load, setLoad] = useState(sliderLoad);
  const [headroom, setHeadroom] = useState(defaultHeadroom);
  const [mayReduce, setMayReduce] = useState(false);
  useEffect(() => {
    session.startBackgroundAnalysis({ type: "plan", load, headroom, mayReduce });
    return () => session.stopBackgroundAnalysis("plan");
  }, [session, load, headroom, mayReduce]);
  // Ignore a result that was computed for another revision or other options.
  const { result } = planState;
  const isCurrent =
    result !== null &&
    result.revision === revision &&
    result.question.type === "plan" &&
    result.question.load === load &&
    result.question.headroom === headroom &&
    result.question.mayReduce === mayReduce;
  const plan = isCurrent ? result.value : null;

  function apply(selectedPlan: InstancePlan): void {
    const counts = selectedPlan.changes.map(({ node, to }) => ({ id: node, instances: to }));
    const error = session.run("Apply capacity plan", applyInstancePlan, { counts, kinds: kindDirectory });
    if (error === null) onClose();
    else session.notify("problem", error);
  }

  return (
    <Dialog
      open
      onClose={onClose}
      title="Plan capacity"
      description="Finds the fewest instances that leave headroom on each component and meet the latency SLOs."
      width="large"
      footer={
        <>
          <Button onClick={onClose}>{plan !== null && plan.changes.length === 0 ? "Close" : "Cancel"}</Button>
          {plan !== null && plan.changes.length > 0 ? (
            <Button variant="primary" onClick={() => apply(plan)}>
              Apply {plan.changes.length === 1 ? "1 change" : `${formatCount(plan.changes.length)} changes`}
            </Button>
          ) : null}
        </>
      }
    >
      <div className={styles["planner"]}>
        <div className={styles["controls"]}>
          <NumberField
            label="Load"
            unit="×"
            min={0.01}
            max={100}
            step={0.1}
            value={load}
            onCommit={(value) => setLoad(value)}
          />
          <NumberField
            label="Headroom"
            unit="%"
            min={0}
            max={95}
            step={5}
            value={Number((headroom * 100).toPrecision(12))}
            onCommit={(percent) => setHeadroom(Number((percent / 100).toPrecision(12)))}
          />
          <SwitchField
            label="Remove unneeded instances"
            hint="Components with multiple instances keep at least two."
            checked={mayReduce}
            onChange={setMayReduce}
          />
        </div>
        <div aria-live="polite" className={styles["answer"]}>
          {plan === null ? null : <h3>{describePlan(plan)}</h3>}
          {planState.failure === null || plan !== null ? null : (
            <p className={styles["failure"]}>{planState.failure}</p>
          )}
        </div>
        {planState.progress === null ? null : (
          <PlanProgress
            done={planState.progress.done}
            onStop={() => {
              session.stopBackgroundAnalysis("plan");
            }}
          />
        )}
        {plan === null && planState.progress === null && planState.failure === null ? (
          <p className={styles["stopped"]}>
            Stopped.{" "}
            <Button
              size="small"
              onClick={() => session.startBackgroundAnalysis({ type: "plan", load, headroom, mayReduce })}
            >
              Restart
            </Button>
          </p>
        ) : null}
        {plan === null ? null : <PlanResult plan={plan} />}
      </div>
    </Dialog>
  );
}

const progressDelayMs = 200;

function PlanProgress({ done, onStop }: { readonly done: number; readonly onStop: () => void }) {
  const [isVisible, setVisible] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setVisible(true), progressDelayMs);
    return () => clearTimeout(timer);
  }, []);
  if (!isVisible) return null;
  return (
    <div className={styles["running"]}>
      <ProgressBar label="Planning" value={null} delayMs={0} />
      <span>
        {done === 0 ? "Testing instance counts" : `${formatCount(done)} combinations tested`}
        <Button size="small" onClick={onStop}>
          Stop
        </Button>
      </span>
    </div>
  );
}
