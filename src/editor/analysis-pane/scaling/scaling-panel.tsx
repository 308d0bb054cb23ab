import { type ReactNode, useState } from "react";
import { kindDirectory } from "#library/catalog.ts";
import { describePlan } from "#src/analysis/planning/instances/describe-plan.ts";
import { changesToApply } from "#src/analysis/planning/instances/instance-plan.ts";
import { formatUnits } from "#src/core/component-api/captions.ts";
import { applyInstancePlan } from "#src/core/design/commands/apply-edit.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { BlockView } from "#src/editor/shared/block-view.tsx";
import { useBackgroundAnalysis } from "#src/editor/shared/use-background-analysis.ts";
import { focusQuestion } from "#src/editor/ui-store/open-question.ts";
import { changePlanSettings, planSettingsSlice, scalingBlockerSlice } from "#src/editor/ui-store/scaling-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { NumberField } from "#src/editor/widgets/fields/number-field.tsx";
import { labeledOptions } from "#src/editor/widgets/fields/options.ts";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { SwitchField } from "#src/editor/widgets/fields/switch-field.tsx";
import { capacityBlocks } from "#src/io/report/tables/capacity-tables.ts";
import { PaneNote } from "../pane-text.tsx";
import { PlanStatus } from "./plan-status.tsx";
import styles from "./scaling.module.css";

const modes = labeledOptions({ steps: "Any change", instances: "Instances only" });

/** Plans for a higher load, either with changes of architecture, which `children` lists, or with instance counts alone. */
export function ScalingPanel({ children }: { readonly children: ReactNode }) {
  const session = useSessionCommands();
  const { mode, headroom } = useUi(planSettingsSlice);
  const blocker = useUi(scalingBlockerSlice);
  const hasSteps = mode === "steps";
  return (
    <div className={styles["panel"]}>
      <div className={styles["controls"]}>
        <NumberField
          label="Headroom"
          unit="%"
          min={0}
          max={95}
          step={5}
          value={roundToDigits(headroom * 100, 12)}
          onCommit={(percent) => changePlanSettings(session, { headroom: roundToDigits(percent / 100, 12) })}
        />
        <SegmentedControl
          label="Allowed changes"
          value={mode}
          options={modes}
          onChange={(next) => changePlanSettings(session, { mode: next })}
        />
      </div>
      {!hasSteps ? <CapacityPlan /> : blocker === null ? children : <PaneNote>{blocker}</PaneNote>}
    </div>
  );
}

/** Finds the fewest instances that today's architecture needs at one load, and applies them as one undo step. */
function CapacityPlan() {
  const session = useSessionCommands();
  const settings = useUi(planSettingsSlice);
  const failure = useSession((state) => state.plan.failure);
  const isReadOnly = useIsReadOnly();
  const [canceledSettings, setCanceledSettings] = useState<typeof settings | null>(null);
  const isCanceled = canceledSettings === settings;
  const { instancesLoad: load, headroom, mayReduce } = settings;
  const query = { type: "plan", load, headroom, mayReduce } as const;
  const plan = useBackgroundAnalysis(query, !isCanceled) ?? null;
  const changes = plan === null ? [] : changesToApply(plan);

  function apply(): void {
    if (session.runOrNotify("Apply capacity plan", applyInstancePlan, { changes, kinds: kindDirectory }))
      focusQuestion();
  }

  return (
    <>
      <SwitchField
        label="Remove unneeded instances"
        hint="Components with multiple instances keep at least two."
        checked={mayReduce}
        onChange={(checked) => changePlanSettings(session, { mayReduce: checked })}
      />
      <PlanStatus
        status={plan !== null ? "ready" : isCanceled ? "canceled" : failure === null ? "running" : "failed"}
        text={plan !== null ? describePlan(plan) : isCanceled ? "Canceled." : (failure ?? "Testing instance counts…")}
        onCancel={() => setCanceledSettings(settings)}
        onRestart={() => {
          setCanceledSettings(null);
          session.startBackgroundAnalysis(query);
        }}
      />
      {plan === null ? null : <BlockView blocks={capacityBlocks(session.getDesign(), plan)} />}
      {changes.length === 0 || isReadOnly ? null : (
        <p>
          <Button variant="primary" onClick={apply}>
            Apply {formatUnits(changes.length, "change")}
          </Button>
        </p>
      )}
    </>
  );
}
