import { describe, expect, it } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import type { CanvasTools } from "../canvas-context.ts";
import { findSpaceForText, moveBelowText } from "./drop-positions.ts";

const size = { width: 200, height: 100 };

/** Fakes a 1,000 × 600 viewport at the origin, with nodes and notes in the given boxes. */
function toolsWith(nodeBoxes: readonly Box[], notes: readonly Box[] = []): CanvasTools {
  const boxes = new Map([
    ...nodeBoxes.map((box, index) => [`node-${index}`, box] as const),
    ...notes.map((box, index) => [`note-${index}`, box] as const),
  ]);
  const design = {
    ...emptyDesign(),
    annotations: new Map(notes.map((_, index) => [`note-${index}`, { id: `note-${index}`, type: "note" as const }])),
  };
  return {
    canvas: { getState: () => ({ boxes }) },
    session: { getDiagram: () => design },
    view: { visibleArea: () => ({ x: 0, y: 0, width: 1000, height: 600 }), center: () => ({ x: 500, y: 300 }) },
  } as unknown as CanvasTools;
}

const overlaps = (at: { readonly x: number; readonly y: number }, box: Box) =>
  Math.abs(box.x + box.width / 2 - at.x) < (box.width + size.width) / 2 &&
  Math.abs(box.y + box.height / 2 - at.y) < (box.height + size.height) / 2;

describe("findSpaceForText", () => {
  it("returns the viewport center if it's free", () => {
    expect(findSpaceForText(toolsWith([]), size)).toEqual({ x: 500, y: 300 });
  });

  it("returns a free position in the viewport if there is one", () => {
    const nodeBox = { x: 400, y: 200, width: 194, height: 200 };
    const at = findSpaceForText(toolsWith([nodeBox]), size);
    expect(overlaps(at, nodeBox)).toBe(false);
    expect(Math.abs(at.x - 500)).toBeLessThanOrEqual(400);
    expect(Math.abs(at.y - 300)).toBeLessThanOrEqual(250);
  });

  it("returns a position outside the viewport if the viewport is covered", () => {
    const wall = { x: -50, y: -50, width: 1100, height: 700 };
    expect(overlaps(findSpaceForText(toolsWith([wall]), size), wall)).toBe(false);
  });
});

it("moveBelowText stacks text below existing notes at the same position", () => {
  const first = { x: 400, y: 250, width: 200, height: 100 };
  const second = { x: 400, y: 358, width: 200, height: 100 };
  expect(moveBelowText(toolsWith([first]), { x: 500, y: 300 }, size)).toEqual({ x: 500, y: 300 });
  expect(moveBelowText(toolsWith([], [second, first]), { x: 500, y: 300 }, size)).toEqual({ x: 500, y: 516 });
});
