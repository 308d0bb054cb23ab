import { useMemo } from "react";
import { useShallow } from "zustand/react/shallow";
import { visiblePoints } from "#src/analysis/appearance/line-appearance.ts";
import type { DesignEdge } from "#src/core/design/document.ts";
import type { Polyline } from "#src/core/design/geometry/polyline.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useCanvasTools } from "../canvas-context.ts";
import { cardDecorationsSlice } from "./sync-card-decorations.ts";

/** Far cards have no decorations to avoid. */
export function useVisiblePoints(edge: DesignEdge, points: Polyline, isFar = false): Polyline {
  const { canvas } = useCanvasTools();
  const decorations = useUi(
    cardDecorationsSlice,
    useShallow((byNode) => {
      const atSource = byNode.get(edge.source);
      return [edge.heads === "both" || atSource?.label ? atSource : undefined, byNode.get(edge.target)];
    }),
  );
  return useMemo(
    () => (isFar ? points : visiblePoints(edge, points, canvas.getState().boxes, decorations)),
    [edge, points, canvas, decorations, isFar],
  );
}
