import { useEffect, useState } from "react";
import { shallow } from "zustand/shallow";
import { kindDirectory } from "#library/catalog.ts";
import { formatUnits } from "#src/core/component-api/captions.ts";
import { applyInstancePlan } from "#src/core/design/commands/apply-instance-plan.ts";
import { describePlan } from "#src/core/planning/instances/describe-plan.ts";
import type { InstancePlan } from "#src/core/planning/instances/instance-plan.ts";
import { changePlanSettings, planSettingsSlice } from "#src/editor/ui-store/scaling-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { SwitchField } from "#src/editor/widgets/switch-field.tsx";
import { CapacityResult } from "./capacity-result.tsx";
import { PlanStatus } from "./plan-status.tsx";

/** Finds the fewest instances that today's architecture needs at one load, and applies them as one undo step. */
export function CapacityPlan() {
  const session = useSessionCommands();
  const settings = useUi(planSettingsSlice);
  const { result, failure } = useSession((state) => state.plan);
  const revision = useSession((state) => state.modelRevision);
  const effects = useSession((state) => state.whatIfEffects);
  const isReadOnly = useIsReadOnly();
  const [canceledSettings, setCanceledSettings] = useState<typeof settings | null>(null);
  const isCanceled = canceledSettings === settings;
  const { instancesLoad: load, headroom, mayReduce } = settings;
  const question = { type: "plan", load, headroom, mayReduce } as const;
  // biome-ignore lint/correctness/useExhaustiveDependencies: an edit or a what-if stops the search, so start it again.
  useEffect(() => {
    if (isCanceled) return;
    session.startBackgroundAnalysis(question);
    return () => session.stopBackgroundAnalysis("plan");
  }, [session, settings, revision, effects, isCanceled]);
  const plan = result?.revision === revision && shallow(result.question, question) ? result.value : null;

  function apply({ changes }: InstancePlan): void {
    const counts = changes.map(({ node, to }) => ({ id: node, instances: to }));
    if (session.runOrNotify("Apply capacity plan", applyInstancePlan, { counts, kinds: kindDirectory }))
      session.showPage("scaling");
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
        onRestart={() => changePlanSettings(session, {})}
      />
      {plan === null ? null : <CapacityResult plan={plan} />}
      {plan === null || plan.changes.length === 0 || isReadOnly ? null : (
        <p>
          <Button variant="primary" onClick={() => apply(plan)}>
            Apply {formatUnits(plan.changes.length, "change")}
          </Button>
        </p>
      )}
    </>
  );
}
