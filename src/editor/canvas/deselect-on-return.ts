import type { CanvasTools } from "./canvas-context.ts";

/**
 * Deselects a connection that was just drawn if the pointer returns to its caller, or to its start. Otherwise, the
 * connection's end covers the caller's handle, and an attempt to draw a second connection moves the first one.
 */
export function deselectOnReturn({ canvas, session }: CanvasTools, caller: string): void {
  const { selectedEdges } = session.getState();
  if (selectedEdges.size === 0) return;

  function check(hasReturned: boolean): void {
    const isStillSelected = session.getState().selectedEdges === selectedEdges;
    if (isStillSelected && !hasReturned) return;
    unsubscribe();
    window.removeEventListener("pointerover", onPointerOver);
    if (isStillSelected) session.select([], []);
  }

  function onPointerOver({ target, pointerType }: PointerEvent): void {
    const isAtStart = target instanceof Element && target.closest("[data-line-handle=source]") !== null;
    check(isAtStart && pointerType === "mouse");
  }

  const unsubscribe = canvas.subscribe(({ hovered }, before) => check(hovered === caller && before.hovered !== caller));
  window.addEventListener("pointerover", onPointerOver);
}
