import { NodeResizer, type OnResizeEnd, useKeyPress } from "@xyflow/react";
import { type ReactElement, useCallback } from "react";
import { minSizeOf, resizeItem } from "#src/analysis/editing/drawing/resize-item.ts";
import type { Annotation, DesignNode } from "#src/core/design/document.ts";
import { roundPoint } from "#src/core/design/geometry/box.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { gridStep } from "../alignment.ts";
import { useCanvasTools } from "../canvas-context.ts";
import { isCard } from "../canvas-store.ts";
import styles from "./resizer.module.css";
import { resizeBlocker, resizeLabel } from "./size-actions.ts";

interface ResizerProps {
  readonly record: DesignNode | Annotation;
}

/** The resize handles of one item. Render it only while the item is selected. */
export function Resizer({ record }: ResizerProps): ReactElement | null {
  const { session } = useCanvasTools();
  const canResize = useSession(({ selectedNodes }) => selectedNodes.size === 1 && resizeBlocker(session) === null);
  return canResize ? <Handles record={record} /> : null;
}

function Handles({ record }: ResizerProps): ReactElement {
  const { canvas, session } = useCanvasTools();
  const { id } = record;
  const isShiftHeld = useKeyPress("Shift", keyOptions);
  const step = "kind" in record && !isCard(record) ? gridStep : 1;
  // A new callback would end a touch gesture.
  const commit = useCallback<OnResizeEnd>(
    (_event, bounds) => {
      const size = { width: Math.round(bounds.width / step) * step, height: Math.round(bounds.height / step) * step };
      session.runOrNotify(resizeLabel(session, id), resizeItem, { id, size, position: roundPoint(bounds) });
      canvas.sync();
    },
    [canvas, session, id, step],
  );
  const { width, height } = minSizeOf(record);
  return (
    <NodeResizer
      minWidth={width}
      minHeight={height}
      keepAspectRatio={isShiftHeld || "image" in record}
      handleClassName={`nokey ${styles["handle"]}`}
      lineClassName={`nokey ${styles["kind" in record && isCard(record) ? "noSide" : "side"]}`}
      onResizeEnd={commit}
    />
  );
}

const keyOptions = { preventDefault: false };
