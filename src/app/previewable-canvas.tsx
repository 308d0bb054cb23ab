import { Suspense } from "react";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { Canvas } from "#src/editor/canvas/canvas.tsx";
import { openQuestionSlice } from "#src/editor/ui-store/open-question.ts";
import { planSettingsSlice, scalingBlockerSlice, useShownEditor } from "#src/editor/ui-store/scaling-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { EditorContext, useSession } from "#src/editor/ui-store/use-session.ts";
import { FailedOverlay, lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { PresenceLayerHost } from "#src/features/collaboration/ui/collaboration-hosts.tsx";
import { openFollower } from "./sessions.ts";

const LazyScalingHost = lazyComponent(
  async () => (await import("#src/editor/analysis-pane/scaling/scaling-host.tsx")).ScalingHost,
  () => <FailedOverlay />,
);

/** The canvas, which shows the scaling plan's preview instead of the design while there is one. */
export function PreviewableCanvas() {
  const shownEditor = useShownEditor();
  const isPlanOpen = useIsPlanOpen();
  return (
    <>
      <Suspense>{isPlanOpen ? <LazyScalingHost openFollower={openFollower} /> : null}</Suspense>
      <EditorContext value={shownEditor}>
        <Canvas Overlay={PresenceLayerHost} />
      </EditorContext>
    </>
  );
}

/** The plan stays open if the pane closes, because the pane covers the canvas on a phone. */
function useIsPlanOpen(): boolean {
  const isGrowth = useUi(openQuestionSlice, (open) => open?.question.type === "growth");
  const hasSteps = useUi(planSettingsSlice, ({ mode }) => mode === "steps");
  const isAllowed = useUi(scalingBlockerSlice, (blocker) => blocker === null);
  return useSession(({ design }) => isGrowth && hasSteps && isAllowed && hasTraffic(design));
}
