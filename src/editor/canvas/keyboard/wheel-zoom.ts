import { useLayoutEffect } from "react";
import { clamp } from "#src/core/util/numbers.ts";
import { consumeEvent } from "#src/editor/widgets/dom-events.ts";
import { listen } from "#src/editor/widgets/listen.ts";
import { useToggleValue } from "#src/editor/widgets/persistent-toggle.ts";
import { clientPoint } from "../focus.ts";
import type { FlowView } from "../react-flow-viewport.ts";
import { wheelZooms } from "./canvas-preferences.ts";

// Makes the mouse wheel zoom if the user enabled it. By default, React Flow pans with the wheel or trackpad (sideways
// with Shift), and zooms with Ctrl or a pinch.

export function useWheelZoom(frame: HTMLElement | null, view: FlowView): void {
  const isZooming = useToggleValue(wheelZooms);
  useLayoutEffect(() => {
    if (frame === null || !isZooming) return;
    const isMac = /Mac/.test(navigator.platform);
    function onWheel(event: WheelEvent): void {
      const notches = notchesOf(event, isMac);
      if (notches === 0) return;
      consumeEvent(event);
      view.zoomAt(clientPoint(event), 1.15 ** -clamp(notches, -3, 3));
    }
    const options = { capture: true, passive: false };
    return listen(frame, "wheel", onWheel, options);
  }, [frame, view, isZooming]);
}

type Wheel = Pick<WheelEvent, "ctrlKey" | "metaKey" | "shiftKey" | "deltaMode" | "deltaX" | "deltaY"> & {
  /**
   * Wheel movement: 120 per notch, up is positive. It's nonstandard, but all browsers have it and zoom doesn't affect
   * it.
   */
  readonly wheelDeltaY?: number;
};

const deltaPerNotch = 120;
const linesPerNotch = 3;
/** Pixels per wheel notch on macOS, which also reports fractional notches. */
const macPixelsPerNotch = 40;

/**
 * Returns the downward wheel movement in notches, or 0 for trackpad scrolling and modifier keys. A wheel is recognized
 * by whole, purely vertical notches. macOS reports both devices the same way, so both zoom.
 */
export function notchesOf(event: Wheel, isMac: boolean): number {
  const { ctrlKey, metaKey, shiftKey, deltaMode, deltaX, deltaY, wheelDeltaY = 0 } = event;
  if (ctrlKey || metaKey || shiftKey || deltaX !== 0 || deltaY === 0) return 0;
  if (deltaMode !== 0) return deltaY / linesPerNotch;
  if (isMac) return deltaY / macPixelsPerNotch;
  return wheelDeltaY % deltaPerNotch === 0 ? -wheelDeltaY / deltaPerNotch : 0;
}
