import { Suspense, useSyncExternalStore } from "react";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { FailedOverlay, lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { setAddingGoal, useIsAddingGoal } from "#src/features/interview/ui/goals/goal-form-state.ts";
import { goalImportCount, loadGoalsJson } from "#src/features/interview/ui/goals/goal-storage.ts";

const OpenGoals = lazyComponent(
  async () => (await import("./connected-goals-panel.tsx")).ConnectedGoalsPanel,
  () => <FailedOverlay />,
);

/** Loads the goals panel only if the design has goals or the user is adding one. */
export function GoalsHost() {
  const designId = useSession((state) => state.designId);
  const isAdding = useIsAddingGoal(designId);
  const importCount = useSyncExternalStore(goalImportCount.subscribe, goalImportCount.getState);
  if (isAdding === null && loadGoalsJson(designId) === null) return null;
  return (
    <Suspense>
      <OpenGoals
        key={importCount}
        isAdding={isAdding === true}
        onAddingChange={(isNowAdding) => setAddingGoal(designId, isNowAdding)}
      />
    </Suspense>
  );
}
