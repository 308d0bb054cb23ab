import { Suspense } from "react";
import { comparisonSlice, undimmedComparisonSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { useIsSimulating } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { FailedOverlay, lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { useCanvas } from "./canvas-context.ts";

const Dots = lazyComponent(async () => (await import("./playback-dots.tsx")).PlaybackDots, FailedOverlay);

const Markers = lazyComponent(
  async () => (await import("./comparison/comparison-layer.tsx")).ComparisonLayer,
  () => <FailedOverlay />,
);

const RateEditor = lazyComponent(
  async () => (await import("./insert/rate-editor.tsx")).RateEditor,
  () => <FailedOverlay />,
);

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
  const undimmed = useUi(undimmedComparisonSlice);
  const comparison = useUi(comparisonSlice) ?? undimmed;
  return <Suspense>{comparison && <Markers comparison={comparison} />}</Suspense>;
}
