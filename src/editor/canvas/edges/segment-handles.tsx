import type { KeyboardEvent, PointerEvent } from "react";
import { pinSegments } from "#src/core/design/commands/edge-commands.ts";
import type { DesignEdge, PinnedSegment, Position } from "#src/core/design/document.ts";
import { centerOf } from "#src/core/design/geometry/box.ts";
import { lanesOf } from "#src/core/design/geometry/pinned-route.ts";
import { connectionName } from "#src/core/design/names.ts";
import { useHasFocusView } from "#src/editor/shared/active-focus.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { followPointer } from "#src/editor/widgets/follow-pointer.ts";
import { gridStep } from "../alignment.ts";
import { type CanvasTools, useCanvas, useCanvasTools } from "../canvas-context.ts";
import { clientPoint } from "../focus.ts";
import styles from "./edge.module.css";
import { type MiddleSegment, middleSegments } from "./middle-segments.ts";

interface SegmentHandlesProps {
  readonly edge: DesignEdge;
  readonly points: readonly Position[];
}

/** Shows a handle on each middle segment of the selected edge. Dragging a handle moves and pins the segment. */
export function SegmentHandles({ edge, points }: SegmentHandlesProps) {
  const tools = useCanvasTools();
  const source = useCanvas((state) => state.boxes.get(edge.source));
  const isFocusView = useHasFocusView();
  if (source === undefined || isFocusView) return null;
  const pinned = lanesOf(edge.route ?? [], source);
  const segments = middleSegments(points, pinned);
  const sourceCenter = centerOf(source);
  const moveTo = (moved: MiddleSegment, at: number, gesture: string) => {
    const route = segments.flatMap((segment): PinnedSegment[] => {
      if (segment !== moved && !segment.isPinned) return [];
      const offset = Math.round((segment === moved ? at : segment.at) - sourceCenter[segment.axis]);
      return [segment.axis === "x" ? { x: offset } : { y: offset }];
    });
    pinRoute(tools, edge, route, gesture);
  };
  return segments.map((segment) => {
    const { axis, at, center, ordinal } = segment;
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
        onPointerDown={(event) => dragSegment(tools, segment, event, moveTo)}
        onKeyDown={(event) => {
          const step = stepOf(event, axis);
          if (step === 0) return;
          event.preventDefault();
          event.stopPropagation();
          moveTo(segment, at + step, `move segment ${edge.id}`);
        }}
      >
        <rect className={styles["barHitArea"]} />
        <rect className={styles["barMark"]} />
      </g>
    );
  });
}

function pinRoute({ session }: CanvasTools, edge: DesignEdge, route: readonly PinnedSegment[], gesture: string): void {
  const { design } = session.store.getState();
  const edgeName = connectionName(design, edge);
  session.runOrNotify(`Reroute ${edgeName}`, pinSegments, { id: edge.id, route }, gesture);
}

function stepOf({ key, shiftKey }: KeyboardEvent, axis: "x" | "y"): number {
  const [decreaseKey, increaseKey] = axis === "x" ? ["ArrowLeft", "ArrowRight"] : ["ArrowUp", "ArrowDown"];
  const direction = key === increaseKey ? 1 : key === decreaseKey ? -1 : 0;
  return direction * (shiftKey ? 1 : gridStep);
}

let dragCount = 0;

/** Drags a segment. The whole drag is one undo step. */
function dragSegment(
  { view }: CanvasTools,
  segment: MiddleSegment,
  downEvent: PointerEvent,
  moveTo: (segment: MiddleSegment, at: number, gesture: string) => void,
): void {
  if (downEvent.button !== 0) return;
  downEvent.stopPropagation();
  const start = view.toCanvas(clientPoint(downEvent));
  const gesture = `drag a segment ${dragCount++}`;
  followPointer((event) => {
    const point = view.toCanvas(clientPoint(event));
    moveTo(segment, segment.at + point[segment.axis] - start[segment.axis], gesture);
  });
}
