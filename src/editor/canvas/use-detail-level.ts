import { useCallback } from "react";
import type { CanvasStore } from "./canvas-store.ts";
import { sizeAt } from "./detail-levels.ts";
import { useOnZoom } from "./react-flow-viewport.ts";

/** Updates the canvas's `size` and `data-size` attribute when the zoom level crosses a step. */
export function useDetailLevel(canvas: CanvasStore, frame: HTMLElement | null): void {
  const applyZoom = useCallback(
    (zoom: number) => {
      const size = sizeAt(zoom);
      if (frame !== null && frame.dataset["size"] !== size) frame.dataset["size"] = size;
      if (canvas.getState().size !== size) canvas.setState({ size, detail: size === "far" ? "far" : "full" });
    },
    [canvas, frame],
  );
  useOnZoom(applyZoom);
}
