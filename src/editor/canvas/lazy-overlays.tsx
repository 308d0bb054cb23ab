import { Suspense } from "react";
import { type CanvasComparison, comparisonSlice, undimmedComparisonSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { FailedOverlay, lazyComponent } from "#src/editor/widgets/lazy-component.tsx";

const Dots = lazyComponent<object>(async () => (await import("./playback-dots.tsx")).PlaybackDots, FailedOverlay);

const Markers = lazyComponent<{ readonly comparison: CanvasComparison }>(
  async () => (await import("./comparison/comparison-layer.tsx")).ComparisonLayer,
  () => <FailedOverlay />,
);

export function PlaybackHost() {
  const isShown = useUi(playbackSlice, (state) => state.run !== null);
  return <Suspense>{isShown && !matchMedia("(prefers-reduced-motion: reduce)").matches && <Dots />}</Suspense>;
}

export function ComparisonHost() {
  const undimmed = useUi(undimmedComparisonSlice);
  const comparison = useUi(comparisonSlice) ?? undimmed;
  return <Suspense>{comparison && <Markers comparison={comparison} />}</Suspense>;
}
