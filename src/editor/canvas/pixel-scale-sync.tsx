import { useCallback, useEffect, useLayoutEffect, useRef } from "react";
import { useCanvasTools } from "./canvas-context.ts";
import { scaleVariables } from "./edges/edge-line.tsx";
import { useOnZoom, useUnitsPerPixel } from "./react-flow-viewport.ts";

/** `--pixel` is set only on the layers that contain edges, because changing it restyles all descendants. */
const edgeLayerSelector = ".react-flow__edges, .react-flow__edgelabel-renderer, .react-flow__viewport-portal";
/** Labels are repositioned for their new size after the zoom has been stable for this long. */
const settleMs = 150;

/** Updates the CSS variables that keep edges and arrowheads visible when zoomed out. */
export function PixelScaleSync() {
  const anchor = useRef<HTMLSpanElement>(null);
  const { canvas } = useCanvasTools();
  const units = useUnitsPerPixel();
  useLayoutEffect(() => {
    const flow = anchor.current?.closest(".react-flow");
    for (const layer of flow?.querySelectorAll<HTMLElement>(edgeLayerSelector) ?? [])
      for (const [name, value] of Object.entries(scaleVariables(units))) layer.style.setProperty(name, String(value));
  }, [units]);
  const settleTimer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const onZoom = useCallback(
    (zoom: number) => {
      clearTimeout(settleTimer.current);
      const unitsPerPixel = Math.max(1, Math.ceil(50 / zoom) / 50);
      settleTimer.current = setTimeout(() => canvas.setState({ unitsPerPixel }), settleMs);
    },
    [canvas],
  );
  useOnZoom(onZoom);
  useEffect(() => () => clearTimeout(settleTimer.current), []);
  return <span ref={anchor} hidden />;
}
