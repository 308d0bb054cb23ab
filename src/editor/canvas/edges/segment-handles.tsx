import type { KeyboardEvent } from "react";
import { kindDirectory } from "#library/catalog.ts";
import { adjustLine, type LineChanges } from "#src/core/design/commands/adjust-line.ts";
import type { DesignEdge, PinnedSegment } from "#src/core/design/document.ts";
import { type Box, centerOf } from "#src/core/design/geometry/box.ts";
import type { EdgeRoute } from "#src/core/design/geometry/edge-routing.ts";
import { lanesOf } from "#src/core/design/geometry/pinned-route.ts";
import { pointAt } from "#src/core/design/geometry/polyline.ts";
import { connectionName } from "#src/core/design/names.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { consumeEvent } from "#src/editor/widgets/dom-events.ts";
import { gridStep } from "../alignment.ts";
import { useBox, useCanvasTools } from "../canvas-context.ts";
import styles from "./edge.module.css";
import { dragLine, handleFraction } from "./line-gestures.ts";
import { type MiddleSegment, middleSegments } from "./middle-segments.ts";

interface SegmentHandlesProps {
  readonly line: DesignEdge;
  readonly labelBoxes: readonly Box[];
  readonly route: EdgeRoute;
}

/** Shows a handle on each middle segment of the selected edge. Dragging a handle moves and pins the segment. */
export function SegmentHandles({ line: edge, route: { points }, labelBoxes }: SegmentHandlesProps) {
  const tools = useCanvasTools();
  const source = useBox(edge.source);
  if (source === undefined) return null;
  const pinned = lanesOf(edge.route ?? [], source);
  const segments = middleSegments(points, pinned);
  const sourceCenter = centerOf(source);
  const { id } = edge;
  const label = `Reroute ${connectionName(tools.session.getDesign(), edge)}`;
  const moveTo = (moved: MiddleSegment, at: number): LineChanges => {
    const route = segments.flatMap((segment): PinnedSegment[] => {
      if (segment !== moved && !segment.isPinned) return [];
      const offset = Math.round((segment === moved ? at : segment.at) - sourceCenter[segment.axis]);
      return [segment.axis === "x" ? { x: offset } : { y: offset }];
    });
    return { route };
  };
  return segments.map((segment) => {
    const { axis, at, ordinal } = segment;
    const ends = points.slice(ordinal, ordinal + 2);
    const center = pointAt(ends, handleFraction(ends, labelBoxes));
    return (
      <g
        key={ordinal}
        role="slider"
        tabIndex={0}
        aria-label={`Connection segment ${ordinal}`}
        aria-orientation={axis === "x" ? "horizontal" : "vertical"}
        aria-valuenow={Math.round(at)}
        aria-valuetext={segment.isPinned ? "pinned" : "free"}
        className={classNames(
          "nopan",
          styles["bar"],
          styles[axis === "x" ? "vertical" : "horizontal"],
          segment.isPinned && styles["pinned"],
        )}
        style={{ translate: `${center.x}px ${center.y}px` }}
        onPointerDown={(event) =>
          dragLine(tools, event, { id, label, changesAt: (offset) => moveTo(segment, at + offset[axis]) })
        }
        onKeyDown={(event) => {
          const step = stepOf(event, axis);
          if (step === 0) return;
          consumeEvent(event);
          const changes = moveTo(segment, at + step);
          tools.session.runOrNotify(label, adjustLine, { id, changes, kinds: kindDirectory }, `move segment ${id}`);
        }}
      >
        <rect className={styles["barHitArea"]} />
        <rect className={styles["barMark"]} />
      </g>
    );
  });
}

function stepOf({ key, shiftKey }: KeyboardEvent, axis: "x" | "y"): number {
  const [decreaseKey, increaseKey] = axis === "x" ? ["ArrowLeft", "ArrowRight"] : ["ArrowUp", "ArrowDown"];
  const direction = key === increaseKey ? 1 : key === decreaseKey ? -1 : 0;
  return direction * (shiftKey ? 1 : gridStep);
}
