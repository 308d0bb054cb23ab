import type { NodeChange } from "@xyflow/react";
import { type PointerEvent, type ReactNode, useEffect, useRef } from "react";
import { resizeItems, scaleItems, shownBoxesOf } from "#src/analysis/editing/drawing/resize-items.ts";
import type { Design, Position } from "#src/core/design/document.ts";
import { type Box, expandBox, offsetBetween } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { canvasItems } from "#src/core/design/queries.ts";
import { lookUpAll } from "#src/core/util/collections.ts";
import { callAll } from "#src/core/util/listeners.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { describeItems } from "#src/editor/session/describe-items.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { consumeEvent } from "#src/editor/widgets/dom-events.ts";
import { listen } from "#src/editor/widgets/listen.ts";
import { type CanvasTools, useCanvas, useCanvasTools } from "../canvas-context.ts";
import { clientPoint } from "../focus.ts";
import { boxStyle, CanvasPortal } from "../portals.tsx";
import type { FlowNode } from "../react-flow-nodes.ts";
import styles from "./selection-resizer.module.css";
import { unlockedSelection } from "./size-actions.ts";
import { stretchBox } from "./stretch-box.ts";

/** Each handle is the direction from the center of the selection to a corner or a side. */
const handles = {
  nw: { x: -1, y: -1 },
  n: { x: 0, y: -1 },
  ne: { x: 1, y: -1 },
  e: { x: 1, y: 0 },
  se: { x: 1, y: 1 },
  s: { x: 0, y: 1 },
  sw: { x: -1, y: 1 },
  w: { x: -1, y: 0 },
} as const;

/** In pixels. It keeps the handles clear of the cards' sides, which start connections. */
const margin = 14;

/** The handles around several selected items. The keyboard has a shortcut instead. */
export function SelectionResizer(): ReactNode {
  const tools = useCanvasTools();
  const selectedIds = useSession(({ selectedNodes }) => selectedNodes);
  const boxes = useCanvas((state) => state.boxes);
  const pixel = useCanvas(({ unitsPerPixel }) => unitsPerPixel);
  const cancel = useRef<() => void>(undefined);
  // biome-ignore lint/correctness/useExhaustiveDependencies: Another selection ends the gesture.
  useEffect(() => () => cancel.current?.(), [selectedIds]);
  const ids = unlockedSelection(tools.session.getState());
  const bounds = boundingBoxOf(lookUpAll(boxes, ids));

  function start(event: PointerEvent, direction: Position): void {
    if (event.button !== 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    cancel.current?.();
    cancel.current = trackResize(tools, { ids, bounds, direction, start: tools.view.toCanvas(clientPoint(event)) });
  }

  const style = { ...boxStyle(expandBox(bounds, margin * pixel)), fontSize: 10 * pixel };
  return (
    <CanvasPortal>
      <div className={styles["bounds"]} style={style} aria-hidden="true">
        {Object.entries(handles).map(([name, { x, y }]) => (
          <div
            key={name}
            className={`${styles["handle"]} nodrag nopan nokey`}
            style={{ left: `${50 + 50 * x}%`, top: `${50 + 50 * y}%`, cursor: `${name}-resize` }}
            data-resize={name}
            onPointerDown={(event) => start(event, { x, y })}
          />
        ))}
      </div>
    </CanvasPortal>
  );
}

interface Gesture {
  readonly ids: readonly string[];
  readonly bounds: Box;
  readonly direction: Position;
  /** The pointer's first position, in canvas units. */
  readonly start: Position;
}

/** Previews a resize until the pointer is released, and then runs it as one command. Returns a function that cancels. */
function trackResize({ session, canvas, view }: CanvasTools, { ids, bounds, direction, start }: Gesture): () => void {
  let target: Box | null = null;
  const resize = (design: Design, to: Box) => resizeItems(design, scaleItems(design, ids, bounds, to));

  function preview(event: globalThis.PointerEvent): void {
    const offset = offsetBetween(start, view.toCanvas(clientPoint(event)));
    target = stretchBox(bounds, direction, offset, event.shiftKey);
    const resized = valueOrNull(resize(session.getDiagram(), target));
    if (resized !== null) canvas.changeNodes(changesToShow(resized, canvas.getState().nodes));
  }

  function cancel(): void {
    callAll(stops);
    if (target === null) return;
    target = null;
    canvas.changeNodes(changesToShow(session.getDiagram(), canvas.getState().nodes));
    canvas.sync();
  }

  function commit(): void {
    if (target !== null)
      session.runOrNotify(`Resize ${describeItems(session.getDiagram(), ids)}`, resize, target, null);
    cancel();
  }

  function cancelOnEscape(event: KeyboardEvent): void {
    if (event.key !== "Escape") return;
    consumeEvent(event);
    cancel();
  }

  const stops = [
    listen(window, "pointermove", preview),
    listen(window, "pointerup", commit),
    listen(window, "pointercancel", cancel),
    listen(window, "keydown", cancelOnEscape, true),
  ];
  return cancel;
}

/** Returns the changes that give the canvas a design's geometry. Strokes and arrows follow when the gesture ends. */
function changesToShow(design: Design, nodes: readonly FlowNode[]): readonly NodeChange<FlowNode>[] {
  const boxes = shownBoxesOf(design);
  const boxed = canvasItems(design).filter((item) => !("ends" in item || "points" in item));
  const positions = new Map(boxed.map(({ id, position }) => [id, position]));
  return nodes.flatMap((node) => {
    const { id } = node;
    const position = positions.get(id);
    const box = boxes.get(id);
    if (position === undefined || box === undefined) return [];
    const changes: NodeChange<FlowNode>[] = [];
    if (position.x !== node.position.x || position.y !== node.position.y)
      changes.push({ id, type: "position", position });
    if (box.width !== node.width || box.height !== node.height)
      changes.push({ id, type: "dimensions", dimensions: box, setAttributes: true });
    return changes;
  });
}
