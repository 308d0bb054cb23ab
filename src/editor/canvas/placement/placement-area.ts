import { cardScales } from "#src/analysis/appearance/card-layout.ts";
import { rightOf, type Size } from "#src/core/design/geometry/box.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import type { PlacementArea } from "#src/core/design/place-new-nodes.ts";
import type { CanvasTools } from "../canvas-context.ts";
import { type Direction, findFreePositionNextTo } from "../directional-navigation.ts";
import type { FlowView } from "../react-flow-viewport.ts";
import { allItemIds, boundsOfItems } from "../reveal-items.ts";
import { getObstacleBoxes } from "./drop-positions.ts";

/** Returns where to place new nodes. On a portrait canvas, it includes the visible size so that the layout fits it. */
export function getPlacementArea(view: FlowView): PlacementArea {
  const screen = portraitSizeAt(portraitZoom, view);
  return { center: view.center(), ...(screen === null ? {} : { viewport: screen }) };
}

/**
 * The zoom level assumed when placing nodes on a portrait canvas. On a tablet, this value gives the largest final view
 * of a diagram typed line by line. See `incremental-layout.test.ts`.
 */
const portraitZoom = 0.95;

/** Returns the visible size of a portrait canvas at a zoom level, in canvas units. Returns null for landscape. */
function portraitSizeAt(zoom: number, view: FlowView): Size | null {
  const { width, height } = view.measureOverlays().frame;
  return height > width ? { width: width / zoom, height: height / zoom } : null;
}

const directions = ["right", "down", "left"] as const;

/**
 * Chooses the default direction for a new downstream node, normally right. On a portrait canvas, it chooses down or
 * left if fitting the wider diagram would zoom out far enough to hide node icons.
 */
export function chooseNextDirection(tools: CanvasTools, from: string): Direction {
  const screen = portraitSizeAt(cardScales.medium.minZoom, tools.view);
  const caller = tools.canvas.getState().boxes.get(from);
  const diagramBounds = boundsOfItems(tools, allItemIds(tools));
  if (caller === undefined || diagramBounds === null) return "right";
  const obstacles = getObstacleBoxes(tools);
  const verticalOffset = (direction: Direction) =>
    Math.abs(findFreePositionNextTo(obstacles, caller, direction, nodeSize).y - caller.y);
  const isFreeBelow = findFreePositionNextTo(obstacles, caller, "down", nodeSize).x === caller.x;
  // Place the node below if the nearest free space on the right is far up or down, where its edge would cross others.
  if (isFreeBelow && verticalOffset("right") > verticalOffset("down")) return "down";
  if (screen === null) return "right";
  const fits = (direction: Direction) => {
    const { x } = findFreePositionNextTo(obstacles, caller, direction, nodeSize);
    const [left, right] = [Math.min(x, diagramBounds.x), Math.max(x + nodeSize.width, rightOf(diagramBounds))];
    return right - left <= Math.max(screen.width, diagramBounds.width);
  };
  return directions.find(fits) ?? "down";
}
