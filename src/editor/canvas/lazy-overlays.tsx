import { Suspense } from "react";
import { useIsSimulating } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { FailedOverlay, lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { useCanvas } from "./canvas-context.ts";
import { widthKeySlice } from "./edges/sync-line-traffic.ts";
import { resizeBlocker } from "./nodes/size-actions.ts";
import { useMarkedChanges } from "./use-marked-changes.ts";

const Dots = lazyComponent(async () => (await import("./playback-dots.tsx")).PlaybackDots, FailedOverlay);

const Markers = lazyComponent(
  async () => (await import("./comparison/comparison-layer.tsx")).ComparisonLayer,
  () => <FailedOverlay />,
);

const ProposalMarks = lazyComponent(
  async () => (await import("./proposals/proposal-marks.tsx")).ProposalMarks,
  () => <FailedOverlay />,
);

const RateEditor = lazyComponent(
  async () => (await import("./insert/rate-editor.tsx")).RateEditor,
  () => <FailedOverlay />,
);

const WidthKey = lazyComponent(
  async () => (await import("./edges/width-key.tsx")).WidthKey,
  () => null,
);

const SelectionResizer = lazyComponent(
  async () => (await import("./nodes/selection-resizer.tsx")).SelectionResizer,
  () => null,
);

export function SelectionResizerHost() {
  const session = useSessionCommands();
  const isShown = useSession(
    ({ selectedNodes, tool }) => selectedNodes.size > 1 && tool === "select" && resizeBlocker(session) === null,
  );
  return <Suspense>{isShown && <SelectionResizer />}</Suspense>;
}

export function WidthKeyHost() {
  const hasKey = useUi(widthKeySlice, (entries) => entries.length > 0);
  const hasText = useCanvas(({ detail }) => detail === "full");
  return <Suspense>{hasKey && hasText && <WidthKey />}</Suspense>;
}

export function RateEditorHost() {
  const id = useCanvas(({ rateEditorId }) => rateEditorId);
  const edge = useSession(({ design }) => design.edges.get(id ?? ""));
  return <Suspense>{edge && <RateEditor key={edge.id} edge={edge} />}</Suspense>;
}

export function PlaybackHost() {
  const isShown = useIsSimulating();
  return <Suspense>{isShown && !matchMedia("(prefers-reduced-motion: reduce)").matches && <Dots />}</Suspense>;
}

export function ComparisonHost() {
  const comparison = useMarkedChanges((changes) => changes);
  const isProposalOpen = useSession(({ proposalId }) => proposalId !== null);
  return (
    <>
      <Suspense>{isProposalOpen && <ProposalMarks />}</Suspense>
      <Suspense>{comparison && <Markers comparison={comparison} />}</Suspense>
    </>
  );
}
