import { removeItems } from "#src/core/design/commands/remove-items.ts";
import type { Design, Position } from "#src/core/design/document.ts";
import { distanceBetween, zeroPoint } from "#src/core/design/geometry/box.ts";
import { undeletableItems } from "#src/core/design/queries.ts";
import { isSubset } from "#src/core/util/collections.ts";
import { describeItems } from "#src/editor/session/describe-items.ts";
import { withMergedEdges } from "#src/editor/shared/displayed-groups.ts";
import type { CanvasTools } from "../canvas-context.ts";
import type { GestureHandler } from "./pointer-gesture.ts";

/** Hit radius around the pointer, in pixels. */
const hitRadius = 6;
const erasedAttribute = "data-erased";

/**
 * Creates the eraser tool, which deletes the items it touched on release. It deletes a node only on a direct click,
 * never by dragging over it. In a view, it only removes the node from that view.
 */
export function createEraserTool({ session }: CanvasTools): GestureHandler {
  const touched = new Map<string, Element>();
  let clickedNode: { readonly id: string; readonly element: Element } | null = null;
  let last: Position = zeroPoint;
  /**
   * Images under the starting point. They're spared if the stroke also hits other items, so users can erase marks on an
   * image.
   */
  let backgroundImages: readonly string[] = [];

  function spareBackgroundImages(): void {
    if (isSubset([...touched.keys()], backgroundImages)) return;
    for (const id of backgroundImages) {
      touched.get(id)?.removeAttribute(erasedAttribute);
      touched.delete(id);
    }
  }

  function touch(point: Position): void {
    const design = session.getDiagram();
    for (const { id, element } of itemsAround(point)) {
      if (touched.has(id) || !isErasableByDrag(design, id)) continue;
      touched.set(id, element);
      element.setAttribute(erasedAttribute, "");
    }
    spareBackgroundImages();
  }

  return {
    start(point) {
      const design = session.getDiagram();
      const [top] = itemsAt(point);
      const node = design.nodes.get(top?.id ?? "");
      clickedNode = top !== undefined && node !== undefined && !undeletableItems(design).has(node.id) ? top : null;
      clickedNode?.element.setAttribute(erasedAttribute, "");
      last = point;
      const { annotations } = design;
      backgroundImages = itemsAt(point).flatMap(({ id }) => (annotations.get(id)?.type === "image" ? [id] : []));
      if (clickedNode === null) touch(point);
    },
    move(point) {
      const distance = distanceBetween(last, point);
      if (clickedNode !== null) {
        if (distance < hitRadius) return;
        clickedNode.element.removeAttribute(erasedAttribute);
        clickedNode = null;
      }
      // Interpolate between pointer events, because fast moves can skip over thin lines.
      for (let traveled = hitRadius; traveled < distance; traveled += hitRadius) {
        const fraction = traveled / distance;
        touch({ x: last.x + fraction * (point.x - last.x), y: last.y + fraction * (point.y - last.y) });
      }
      touch(point);
      last = point;
    },
    end(isCommitted) {
      if (clickedNode !== null) touched.set(clickedNode.id, clickedNode.element);
      clickedNode = null;
      const ids = withMergedEdges(session, [...touched.keys()]);
      for (const element of touched.values()) element.removeAttribute(erasedAttribute);
      touched.clear();
      if (!isCommitted || ids.length === 0) return;
      const diagram = session.getDiagram();
      if (diagram.shown && ids.some((id) => diagram.nodes.has(id)))
        void import("../views/view-commands.ts").then(({ removeFromView }) => removeFromView(session, ids));
      else session.runOrNotify(`Erase ${describeItems(diagram, ids)}`, removeItems, { ids });
    },
  };
}

function isErasableByDrag(design: Design, id: string): boolean {
  const annotation = design.annotations.get(id);
  return annotation === undefined ? design.edges.has(id) : annotation.locked !== true;
}

interface Item {
  readonly id: string;
  readonly element: Element;
}

function itemsAround({ x, y }: Position): readonly Item[] {
  return [
    [0, 0],
    [hitRadius, 0],
    [-hitRadius, 0],
    [0, hitRadius],
    [0, -hitRadius],
  ].flatMap(([dx = 0, dy = 0]) => itemsAt({ x: x + dx, y: y + dy }));
}

/** Returns the items at a point, topmost first. */
function itemsAt({ x, y }: Position): readonly Item[] {
  return document.elementsFromPoint(x, y).flatMap((found) => {
    const element = found.closest(".react-flow__node, .react-flow__edge");
    const id = element?.getAttribute("data-id");
    return element == null || id == null ? [] : [{ id, element }];
  });
}
