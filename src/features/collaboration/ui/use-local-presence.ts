import { useCallback, useEffect, useRef } from "react";
import type { Box } from "#src/core/design/geometry/box.ts";
import { roundPoint } from "#src/core/design/geometry/box.ts";
import { useCanvasTools } from "#src/editor/canvas/canvas-context.ts";
import { type FlowView, useOnMove, zoomBounds } from "#src/editor/canvas/react-flow-viewport.ts";
import type { Presence } from "#src/features/collaboration/state/presence.ts";

/** Broadcasts the local pointer position. */
export function useBroadcastPointer(presence: Presence, frame: HTMLElement): void {
  const { session, view } = useCanvasTools();
  useEffect(() => {
    const controller = new AbortController();
    const options = { capture: true, signal: controller.signal };
    const clearPointer = () => presence.report({ pointer: null, isLaser: false });
    for (const type of ["pointermove", "pointerdown", "pointerup"] as const) {
      frame.addEventListener(
        type,
        ({ clientX, clientY, buttons }) => {
          const point = view.toCanvas({ x: clientX, y: clientY });
          const isLaser = buttons === 1 && session.getState().tool === "laser";
          presence.report({ pointer: roundPoint(point), isLaser });
        },
        options,
      );
    }
    frame.addEventListener("pointerleave", clearPointer, { signal: controller.signal });
    return () => {
      controller.abort();
      clearPointer();
    };
  }, [presence, frame, session, view]);
}

type Viewport = ReturnType<FlowView["viewport"]>;

/** Follows another participant's viewport until the user pans or zooms. Otherwise, broadcasts the local viewport. */
export function useSharedViewport(presence: Presence, followed: Box | null): void {
  const { view } = useCanvasTools();
  const targetViewport = useRef<Viewport | null>(null);
  const onMove = useCallback(() => {
    const { x, y, zoom } = view.viewport();
    const target = targetViewport.current;
    if (target !== null && Math.hypot(x - target.x, y - target.y, 1000 * (zoom - target.zoom)) < 1) return;
    if (target !== null) presence.store.setState({ followed: null });
    const { width, height } = view.frame();
    presence.report({ view: { x: -x / zoom, y: -y / zoom, width: width / zoom, height: height / zoom } });
  }, [presence, view]);
  useOnMove(onMove);
  const { x = 0, y = 0, width = 0, height = 0 } = followed ?? {};
  useEffect(() => {
    if (width <= 0 || height <= 0) {
      targetViewport.current = null;
      return onMove();
    }
    const localFrame = view.frame();
    const zoom = Math.max(
      zoomBounds.min,
      Math.min(zoomBounds.max, localFrame.width / width, localFrame.height / height),
    );
    targetViewport.current = {
      x: localFrame.width / 2 - (x + width / 2) * zoom,
      y: localFrame.height / 2 - (y + height / 2) * zoom,
      zoom,
    };
    view.setViewport(targetViewport.current);
  }, [view, onMove, x, y, width, height]);
}
