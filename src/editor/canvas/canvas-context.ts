import { createContext, type RefObject, useContext } from "react";
import { useStore } from "zustand";
import type { DesignEdge, Position } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import type { CanvasState } from "./canvas-state.ts";
import type { CanvasStore } from "./canvas-store.ts";
import type { FlowView } from "./react-flow-viewport.ts";

/** Services that all canvas components share. */
export interface CanvasTools {
  readonly session: Session;
  readonly canvas: CanvasStore;
  readonly view: FlowView;
  /** Pointer position in client pixels, or null if the pointer is outside the canvas. */
  readonly pointer: RefObject<Position | null>;
}

export const CanvasContext = createContext<CanvasTools | null>(null);

export function useCanvasTools(): CanvasTools {
  const tools = useContext(CanvasContext);
  if (tools === null) throw new Error("useCanvasTools must be called inside the canvas provider.");
  return tools;
}

export function useCanvas<Selected>(selector: (state: CanvasState) => Selected): Selected {
  return useStore(useCanvasTools().canvas, selector);
}

/** Returns the selected edge if it's the only selected item. */
export function getSelectedEdge({
  diagram,
  selectedNodes,
  selectedEdges,
}: Pick<SessionState, "diagram" | "selectedNodes" | "selectedEdges">): DesignEdge | null {
  const [only] = selectedEdges;
  return selectedNodes.size === 0 && selectedEdges.size === 1 ? (diagram.edges.get(only ?? "") ?? null) : null;
}

/** Returns the box of an item that the canvas shows. */
export function useBox(id: string): Box | undefined {
  return useCanvas(({ boxes }) => boxes.get(id));
}
