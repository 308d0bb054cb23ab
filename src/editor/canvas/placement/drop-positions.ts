import { type RefObject, useLayoutEffect, useRef } from "react";
import type { Position } from "#src/core/design/document.ts";
import {
  type Box,
  bottomOf,
  boxAround,
  centerOf,
  containsBox,
  overlapsCentered,
  pointBox,
  type Size,
} from "#src/core/design/geometry/box.ts";
import { findClearSpot } from "#src/core/design/layout/find-clear-spot.ts";
import { ascending } from "#src/core/util/collections.ts";
import { callAll } from "#src/core/util/listeners.ts";
import type { InsertionPoint } from "#src/editor/session/session.ts";
import { listen } from "#src/editor/widgets/listen.ts";
import type { CanvasTools } from "../canvas-context.ts";
import { isCard, isContainerKind } from "../canvas-store.ts";
import { containerAt } from "../containers.ts";
import { findFreePositionNextTo } from "../directional-navigation.ts";
import { clientPoint } from "../focus.ts";
import { toStored } from "../shards/canvas-stretch.ts";

/** Returns the stored position of a displayed point, and the container at that point. */
export function dropLocationAt(
  { canvas, session }: Pick<CanvasTools, "canvas" | "session">,
  center: Position,
): InsertionPoint {
  const design = session.getDiagram();
  const { boxes, expansion } = canvas.getState();
  return {
    center: toStored(expansion?.stretch, center),
    container: containerAt(design, boxes, isContainerKind, center),
  };
}

/** Returns the center of the free space nearest to the viewport center. Looks outside the viewport if it's full. */
export function findSpaceForText(tools: CanvasTools, size: Size): Position {
  const area = tools.view.visibleArea();
  const costOf = (spot: Box): number => (containsBox(area, spot) ? 0 : area.width);
  return centerOf(findClearSpot(boxAround(centerOf(area), size), getObstacleBoxes(tools), costOf));
}

/** Returns the viewport center, or the center of the nearest free position if it's occupied. */
export function findFreeCenter(tools: CanvasTools, size: Size): Position {
  const center = tools.view.center();
  const boxes = getObstacleBoxes(tools);
  if (!boxes.some((box) => overlapsCentered(box, center, size))) return center;
  const topLeft = findFreePositionNextTo(boxes, pointBox(center), "down", size);
  return centerOf({ ...size, ...topLeft });
}

/** Moves a point down past existing notes and text, so that new text doesn't cover them. */
export function moveBelowText({ canvas, session }: CanvasTools, center: Position, size: Size): Position {
  const { annotations } = session.getDiagram();

  const textBoxes = [...canvas.getState().boxes]
    .flatMap(([id, box]) => (/^(?:note|text)$/.test(annotations.get(id)?.type ?? "") ? [box] : []))
    .sort(ascending(({ y }) => y));
  let { y } = center;
  for (const box of textBoxes)
    if (overlapsCentered(box, { x: center.x, y }, size)) y = bottomOf(box) + 8 + size.height / 2;
  return { x: center.x, y };
}

/** Returns the boxes that a new item must not cover. Containers and frames don't count. */
export function getObstacleBoxes({ canvas, session }: CanvasTools): readonly Box[] {
  const design = session.getDiagram();
  return [...canvas.getState().boxes].flatMap(([id, box]) => {
    const node = design.nodes.get(id);
    return (node === undefined ? design.annotations.get(id)?.type !== "frame" : isCard(node)) ? [box] : [];
  });
}

/**
 * Tracks the mouse position over an element without rerendering. The value is in client pixels, or null if the mouse is
 * outside.
 */
export function usePointerPosition(element: HTMLElement | null): RefObject<Position | null> {
  const position = useRef<Position | null>(null);
  useLayoutEffect(() => {
    if (element === null) return;
    const onMove = (event: PointerEvent) => {
      position.current = event.pointerType === "mouse" ? clientPoint(event) : null;
    };
    const onLeave = () => {
      position.current = null;
    };
    const subscriptions = [listen(element, "pointermove", onMove), listen(element, "pointerleave", onLeave)];
    return () => callAll(subscriptions);
  }, [element]);
  return position;
}
