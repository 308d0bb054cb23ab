import { useCallback } from "react";
import type { CanvasStore } from "./canvas-store.ts";
import { detailAt, sizeAt } from "./detail-levels.ts";
import { useOnZoom } from "./react-flow-viewport.ts";

/** Updates the canvas's `size`, `detail`, and `data-size` attribute when the zoom level crosses a step. */
export function useDetailLevel(canvas: CanvasStore, frame: HTMLElement | null): void {
  const applyZoom = useCallback(
    (zoom: number) => {
      const [size, detail] = [sizeAt(zoom), detailAt(zoom)];
      if (frame !== null && frame.dataset["size"] !== size) frame.dataset["size"] = size;
      const before = canvas.getState();
      if (before.size !== size || before.detail !== detail) canvas.setState({ size, detail });
    },
    [canvas, frame],
  );
  useOnZoom(applyZoom);
}
