import { useLayoutEffect } from "react";

/** Slightly longer than the native long-press delay, so that a native `contextmenu` event fires first. */
const longPressMs = 650;
/** Moving more than this many pixels cancels a long press. */
const maxMovement = 3;

/** Opens the context menu on a long press, including in browsers that don't fire `contextmenu` for touch. */
export function useLongPress(frame: HTMLElement | null): void {
  useLayoutEffect(() => {
    if (frame === null) return;
    let press = new AbortController();
    function onDown({ pointerType, isPrimary, target, clientX, clientY }: PointerEvent): void {
      press.abort();
      if (pointerType !== "touch" || !isPrimary || !(target instanceof Element)) return;
      if (
        target.closest(".react-flow, [role=tab]") === null ||
        target.closest("input, select, textarea, button:not([role=tab])") !== null
      )
        return;
      press = new AbortController();
      const options = { capture: true, signal: press.signal };
      const timer = setTimeout(() => {
        // Don't treat lifting the finger as a tap.
        target.addEventListener("touchend", (event) => event.cancelable && event.preventDefault(), options);
        target.dispatchEvent(new MouseEvent("contextmenu", { bubbles: true, cancelable: true, clientX, clientY }));
      }, longPressMs);
      const cancel = () => clearTimeout(timer);
      const onMove = (to: PointerEvent) =>
        Math.hypot(to.clientX - clientX, to.clientY - clientY) > maxMovement && cancel();
      press.signal.addEventListener("abort", cancel);
      window.addEventListener("pointermove", onMove, options);
      for (const type of ["pointerup", "pointercancel", "contextmenu"]) window.addEventListener(type, cancel, options);
    }
    // Listen in the bubble phase so that drawing tools can intercept the event first.
    frame.addEventListener("pointerdown", onDown);
    return () => {
      press.abort();
      frame.removeEventListener("pointerdown", onDown);
    };
  }, [frame]);
}
