import { describe, expect, it } from "vitest";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { overlaps } from "#src/core/design/geometry/box.ts";
import type { Box } from "#src/core/design/geometry/edge-routing.ts";
import { layoutRemovedItems } from "./removed-items.ts";

const designInRow = (names: readonly string[]): Design => ({
  ...emptyDesign(),
  nodes: new Map(
    names.map((id, index): [string, DesignNode] => [id, { id, kind: "service", position: { x: index * 240, y: 0 } }]),
  ),
});
const boxes = (names: readonly string[]): ReadonlyMap<string, Box> =>
  new Map(names.map((id, index) => [id, { x: index * 240 + 30, y: 20, width: 194, height: 76 }]));

function layoutRemoved(before: readonly string[], after: readonly string[]) {
  const removedIds = before.filter((id) => !after.includes(id));
  const marks = new Map(removedIds.map((id) => [id, { changeType: "gone", text: "Removed" } as const]));
  const found = layoutRemovedItems({ earlier: designInRow(before), markers: marks }, boxes(after), []);
  for (const { box } of found.items) {
    expect([...boxes(after).values()].some((other) => overlaps(other, box))).toBe(false);
  }
  return found;
}

describe("layoutRemovedItems", () => {
  it("moves removed nodes below the diagram as a block if the designs share few nodes", () => {
    const { items, isMovedBelow } = layoutRemoved(["a", "b", "c", "d", "e"], ["v", "w", "x", "y", "e"]);
    expect(isMovedBelow).toBe(true);
    expect(new Set(items.map(({ box }) => box.y)).size).toBe(1);
    expect(items.map(({ box }) => box.x)).toEqual([...items.map(({ box }) => box.x)].sort((a, other) => a - other));
    expect(items).toHaveLength(4);
  });

  it("doesn't move the block below the diagram if few nodes were removed", () => {
    expect(layoutRemoved(["a", "b", "c", "d", "e"], ["a", "b", "c", "x"]).isMovedBelow).toBe(false);
  });
});
