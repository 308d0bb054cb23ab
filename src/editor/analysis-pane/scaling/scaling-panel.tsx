import {
  changePlanSettings,
  maxScalingLoad,
  planSettingsSlice,
  scalingBlockerSlice,
} from "#src/editor/ui-store/scaling-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { NumberField } from "#src/editor/widgets/number-field.tsx";
import { SegmentedControl } from "#src/editor/widgets/segmented-control.tsx";
import { PaneNote } from "../pane-text.tsx";
import { CapacityPlan } from "./capacity-plan.tsx";
import styles from "./scaling.module.css";
import { ScalingSteps } from "./scaling-steps.tsx";

const modes = [
  { value: "steps", label: "Any change" },
  { value: "instances", label: "Instances only" },
] as const;

/** Plans for a higher load, either with changes of architecture or with instance counts alone. */
export function ScalingPanel() {
  const session = useSessionCommands();
  const { mode, load, instancesLoad, headroom } = useUi(planSettingsSlice);
  const blocker = useUi(scalingBlockerSlice);
  const hasSteps = mode === "steps";
  return (
    <div className={styles["panel"]}>
      <div className={styles["controls"]}>
        <NumberField
          key={mode}
          label="Target load"
          unit="×"
          min={hasSteps ? 1 : 0.01}
          max={hasSteps ? maxScalingLoad : 100}
          step={hasSteps ? 10 : 0.1}
          value={hasSteps ? load : instancesLoad}
          onCommit={(value) => changePlanSettings(session, hasSteps ? { load: value } : { instancesLoad: value })}
        />
        <NumberField
          label="Headroom"
          unit="%"
          min={0}
          max={95}
          step={5}
          value={Number((headroom * 100).toPrecision(12))}
          onCommit={(percent) => changePlanSettings(session, { headroom: Number((percent / 100).toPrecision(12)) })}
        />
        <SegmentedControl
          label="Allowed changes"
          value={mode}
          options={modes}
          onChange={(next) => changePlanSettings(session, { mode: next })}
        />
      </div>
      {!hasSteps ? <CapacityPlan /> : blocker === null ? <ScalingSteps /> : <PaneNote>{blocker}</PaneNote>}
    </div>
  );
}
