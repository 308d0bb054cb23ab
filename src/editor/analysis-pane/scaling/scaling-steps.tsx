import { CircleAlert } from "lucide-react";
import { describeScalingPlan, describeStop, type StopText } from "#src/core/planning/scaling/describe-step.ts";
import { formatMultiple } from "#src/core/util/format.ts";
import {
  changePlanSettings,
  requestedStepIndex,
  type ScalingPlanView,
  scalingPlanSlice,
  scalingRequestSlice,
} from "#src/editor/ui-store/scaling-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { CostChart } from "./cost-chart.tsx";
import { PlanStatus } from "./plan-status.tsx";
import styles from "./scaling.module.css";
import { StepItem } from "./step-item.tsx";
import { cancelScalingPlan } from "./sync-scaling-plan.ts";

function describeStatus(view: ScalingPlanView): string {
  switch (view.status) {
    case "running":
      return `Planning for ${formatMultiple(view.load)} peak load…`;
    case "canceled":
      return view.steps.length === 0 ? "Canceled." : "Canceled. These steps may be incomplete or out of date.";
    case "failed":
      return `Couldn't compute the plan. ${view.message}`;
    case "ready":
      return describeScalingPlan(view.plan);
  }
}

/** The scaling plan's summary, cost chart, and steps. Steps appear as the search finds them. */
export function ScalingSteps() {
  const session = useSessionCommands();
  const view = useUi(scalingPlanSlice);
  const progress = useSession(({ scaling: { progress } }) => (progress?.total ? progress.done / progress.total : null));
  const currentIndex = useUi(scalingRequestSlice, (request) =>
    request === null || view === null ? null : requestedStepIndex(view.steps, request),
  );
  if (view === null) return null;
  const stop = view.status === "ready" ? describeStop(view.plan, new Date()) : null;
  return (
    <>
      <PlanStatus
        status={view.status}
        text={describeStatus(view)}
        progress={progress}
        stepCount={view.isStale ? 0 : view.steps.length}
        onCancel={() => cancelScalingPlan(session)}
        onRestart={() => changePlanSettings(session, {})}
      />
      {view.steps.length === 0 ? null : (
        <div className={styles["result"]} data-stale={view.isStale} inert={view.isStale}>
          <CostChart steps={view.steps} load={view.load} />
          <ol className={styles["steps"]} aria-label="Steps">
            {view.steps.map((step, index) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: a step is identified by its number.
              <StepItem key={index} step={step} index={index} isCurrent={index === currentIndex} />
            ))}
          </ol>
          {stop === null ? null : <StopNote {...stop} />}
        </div>
      )}
    </>
  );
}

function StopNote({ title, bottleneck, reason, ruledOut }: StopText) {
  return (
    <div className={styles["problem"]}>
      <CircleAlert size={15} aria-hidden="true" />
      <div>
        <h4>{title}</h4>
        <p>
          {bottleneck} {reason}
        </p>
        {ruledOut.map((text) => (
          <p key={text}>{text}</p>
        ))}
      </div>
    </div>
  );
}
