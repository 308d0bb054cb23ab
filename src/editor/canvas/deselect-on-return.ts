import type { CanvasTools } from "./canvas-context.ts";

/**
 * Deselects a connection that was just drawn if the pointer returns to its caller. Otherwise, the connection's end
 * covers the caller's handle, and an attempt to draw a second connection moves the first one.
 */
export function deselectOnReturn({ canvas, session }: CanvasTools, caller: string): void {
  const { selectedEdges } = session.getState();
  if (selectedEdges.size === 0) return;
  const unsubscribe = canvas.subscribe(({ hovered }, before) => {
    const isStillSelected = session.getState().selectedEdges === selectedEdges;
    if (isStillSelected && (hovered !== caller || before.hovered === caller)) return;
    unsubscribe();
    if (isStillSelected) session.select([], []);
  });
}
