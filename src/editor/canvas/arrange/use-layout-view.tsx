import { useEffect } from "react";
import { createStore, type StoreApi, useStore } from "zustand";
import { revealedSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { ProgressBar } from "#src/editor/widgets/progress-bar.tsx";
import { useToast } from "#src/editor/widgets/toast.tsx";
import type { CanvasTools } from "../canvas-context.ts";
import { findBestFitArea, withCardOverhang } from "../fit-area.ts";
import { boundsOfItems, revealItems } from "../reveal-items.ts";
import { fitDiagram } from "../use-auto-fit.ts";

/** A faster layout shows no progress, which would only flicker. */
const progressDelayMs = 200;

/** Connects auto layout and the panes to the viewport: measures the free area, shows progress, and reveals items. */
export function useLayoutView(tools: CanvasTools): void {
  const showToast = useToast();
  const revealed = useUi(revealedSlice);
  useEffect(() => revealItems(tools, revealed), [tools, revealed]);
  useEffect(() => {
    const { session, view } = tools;
    session.setLayoutView({
      measureFreeArea() {
        const { frame, covered } = view.measureOverlays();
        return findBestFitArea(frame, covered, frame, 1).box;
      },
      showProgress(signal, cancel) {
        const progress = createStore<number | null>(() => null);
        const message = <LayoutProgress progress={progress} />;
        const timer = setTimeout(
          () => showToast({ message, actionLabel: "Cancel", onAction: cancel, signal }),
          progressDelayMs,
        );
        signal.addEventListener("abort", () => clearTimeout(timer));
        const onKeyDown = (event: KeyboardEvent): void => {
          if (event.key !== "Escape") return;
          event.stopPropagation();
          cancel();
        };
        window.addEventListener("keydown", onKeyDown, { capture: true, signal });
        return progress.setState;
      },
      reveal(ids) {
        requestAnimationFrame(() => {
          const bounds = ids && boundsOfItems(tools, ids);
          if (bounds === null) fitDiagram(tools);
          else view.revealOrFit(withCardOverhang(bounds));
        });
      },
    });
    return () => session.setLayoutView(null);
  }, [tools, showToast]);
}

function LayoutProgress({ progress }: { readonly progress: StoreApi<number | null> }) {
  return (
    <>
      Running auto layout. Press Esc to cancel.
      <ProgressBar label="Auto layout" value={useStore(progress)} delayMs={0} />
    </>
  );
}
