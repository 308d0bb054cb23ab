import { useLayoutEffect } from "react";
import type { Position } from "#src/core/design/document.ts";
import { distanceBetween, midpointOf, zeroPoint } from "#src/core/design/geometry/box.ts";
import { isWithin } from "#src/editor/widgets/dom-events.ts";
import type { CanvasTools } from "../canvas-context.ts";

/**
 * Pans and zooms with two fingers anywhere on the canvas, and cancels the first finger's gesture. React Flow supports
 * this only on empty canvas, and never ends a drag that a second finger interrupts.
 */
export function usePinchZoom({ canvas, view }: CanvasTools, frame: HTMLElement | null): void {
  useLayoutEffect(() => {
    if (frame === null) return;
    const stop = new AbortController();
    const options = { capture: true, signal: stop.signal };
    const fingers = new Map<number, Position>();
    /** True from the second finger's touch until all fingers lift. */
    let isPinching = false;

    function onDown({ pointerType, pointerId, isPrimary, target, clientX, clientY }: PointerEvent): void {
      if (pointerType !== "touch" || isPrimary) {
        fingers.clear();
        isPinching = false;
      }
      if (pointerType !== "touch" || !isWithin(target, ".react-flow")) return;
      fingers.set(pointerId, { x: clientX, y: clientY });
      isPinching ||= fingers.size > 1;
    }

    function onTouchStart(event: TouchEvent): void {
      if (!isPinching) return;
      event.stopPropagation();
      canvas.cancelDrag();
      canvas.setState({ connection: null });
      // Send `touchcancel` to React Flow now, while the touched elements are still in the DOM.
      for (const touch of event.touches) {
        const cancel = new Event("touchcancel", { bubbles: true });
        touch.target.dispatchEvent(Object.assign(cancel, { touches: [], changedTouches: [touch] }));
      }
    }

    function onMove({ pointerId, clientX, clientY }: PointerEvent): void {
      if (!fingers.has(pointerId)) return;
      const before = measurePinch(fingers.values());
      fingers.set(pointerId, { x: clientX, y: clientY });
      if (!isPinching) return;
      const after = measurePinch(fingers.values());
      view.zoomAt(before, after.span / before.span, after);
    }

    frame.addEventListener("pointerdown", onDown, options);
    frame.addEventListener("touchstart", onTouchStart, options);
    window.addEventListener("pointermove", onMove, options);
    for (const type of ["pointerup", "pointercancel"] as const)
      window.addEventListener(type, ({ pointerId }) => fingers.delete(pointerId), options);
    return () => stop.abort();
  }, [canvas, view, frame]);
}

/** Returns the midpoint of the first two touches and the distance between them. */
function measurePinch([first = zeroPoint, second = first]: Iterable<Position>): Position & {
  readonly span: number;
} {
  const span = Math.max(1, distanceBetween(second, first));
  return { ...midpointOf(first, second), span };
}
