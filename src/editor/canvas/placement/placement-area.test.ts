import { describe, expect, it } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import type { CanvasTools } from "../canvas-context.ts";
import { emptyCanvas } from "../canvas-state.ts";
import { findFreePositionNextTo } from "../directional-navigation.ts";
import { chooseNextDirection, getPlacementArea } from "./placement-area.ts";

const tablet = { width: 820, height: 1180 };
const laptop = { width: 1440, height: 900 };

function toolsWith(frame: Pick<Box, "width" | "height">, boxes: ReadonlyMap<string, Box>): CanvasTools {
  return {
    canvas: { getState: () => ({ ...emptyCanvas, boxes }) },
    session: { getDiagram: () => emptyDesign() },
    view: { measureOverlays: () => ({ frame, covered: [] }), center: () => ({ x: 0, y: 0 }) },
  } as unknown as CanvasTools;
}

/** Adds nodes one by one, each next to the caller that `callerOf` returns. */
function addNodes(
  frame: Pick<Box, "width" | "height">,
  count: number,
  callerOf: (index: number) => number,
): readonly Box[] {
  const boxes = new Map<string, Box>([["0", { x: 0, y: 0, ...nodeSize }]]);
  for (let index = 1; index < count; index += 1) {
    const caller = String(callerOf(index));
    const from = boxes.get(caller);
    if (from === undefined) throw new Error(`Node ${caller} doesn't exist`);
    const direction = chooseNextDirection(toolsWith(frame, boxes), caller);
    boxes.set(String(index), {
      ...findFreePositionNextTo([...boxes.values()], from, direction, nodeSize),
      ...nodeSize,
    });
  }
  return [...boxes.values()];
}

const widthOf = (boxes: readonly Box[]) =>
  Math.max(...boxes.map(({ x, width }) => x + width)) - Math.min(...boxes.map(({ x }) => x));

describe("placing the next node", () => {
  it("extends the row to the right on a landscape canvas", () => {
    expect(addNodes(laptop, 12, (index) => index - 1).map(({ y }) => y)).toEqual(Array.from({ length: 12 }, () => 0));
  });

  it("continues downward on a portrait canvas once names would become too small", () => {
    const boxes = addNodes(tablet, 6, (index) => index - 1);
    expect(boxes.map(({ x, y }) => [x / 294, y / 128])).toEqual([
      [0, 0],
      [1, 0],
      [2, 0],
      [3, 0],
      [3, 1],
      [3, 2],
    ]);
  });

  it("places the node below its caller if the positions to the right are taken", () => {
    expect(addNodes(laptop, 5, () => 0).at(-1)).toMatchObject({ x: 0, y: 128 });
  });

  it("keeps the diagram narrow on a portrait canvas if one node calls many", () => {
    const boxes = addNodes(tablet, 10, (index) => Math.min(index - 1, 3));
    expect(widthOf(boxes) * 0.65).toBeLessThanOrEqual(tablet.width);
    expect(new Set(boxes.map(({ x, y }) => `${x} ${y}`)).size).toBe(10);
  });
});

it("getPlacementArea returns a viewport only for a portrait canvas", () => {
  expect(getPlacementArea(toolsWith(laptop, new Map()).view)).toEqual({ center: { x: 0, y: 0 } });
  const { viewport } = getPlacementArea(toolsWith(tablet, new Map()).view);
  expect((viewport?.height ?? 0) / (viewport?.width ?? 1)).toBeCloseTo(1180 / 820);
});
