import { useMemo } from "react";
import { catalog } from "#library/catalog.ts";
import { edgeStepNumbers } from "#src/analysis/appearance/drawn-steps.ts";
import type { Position } from "#src/core/design/document.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { type CanvasTools, useCanvas } from "../canvas-context.ts";
import type { CanvasState } from "../canvas-state.ts";
import { inkToolOf } from "../ink-tool.ts";
import type { FlowEdge } from "../react-flow-nodes.ts";
import { findEdgeAt } from "./edge-insertion.ts";

// Each edge that is its own DOM element slows down panning and zooming. When a design with more edges than this is
// zoomed out, only numbered edges and those that the user is interacting with stay separate.

const maxUnbundledEdges = 200;
/** Above this many selected edges, assume a box selection and keep drawing them as merged SVG paths. */
const maxUnbundledSelectedEdges = 20;

export const isBundled = ({ detail, edges }: CanvasState): boolean =>
  detail === "far" && edges.length > maxUnbundledEdges;

export function useEdgeBundling(): { readonly single: FlowEdge[]; readonly bundled: readonly FlowEdge[] } {
  const edges = useCanvas((state) => state.edges);
  // The eraser hit-tests DOM elements, so each edge needs its own element.
  const isErasing = useSession(({ tool }) => inkToolOf(tool) === "eraser");
  const isOn = useCanvas(isBundled) && !isErasing;
  const focusEdges = useCanvas((state) => state.keyboardEdges);
  const insertTarget = useCanvas((state) => state.insertInto);
  const steps = useSession(({ design }) => edgeStepNumbers(design, catalog));
  return useMemo(() => {
    if (!isOn) return { single: edges, bundled: [] };
    const isSmallSelection = edges.filter(({ selected }) => selected).length <= maxUnbundledSelectedEdges;
    const isSingle = ({ id, selected }: FlowEdge) =>
      (selected === true && isSmallSelection) || id === insertTarget || focusEdges.includes(id) || steps.has(id);
    return { single: edges.filter(isSingle), bundled: edges.filter((edge) => !isSingle(edge)) };
  }, [edges, isOn, focusEdges, insertTarget, steps]);
}

/** Returns the ID of the edge under a point, among edges merged into shared SVG paths. Null if there's none. */
export function findBundledEdgeAt({ canvas }: CanvasTools, point: Position): string | null {
  const state = canvas.getState();
  return isBundled(state) ? findEdgeAt(state.routes, point) : null;
}
