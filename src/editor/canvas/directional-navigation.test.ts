import { describe, expect, it } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { findFreePositionNextTo, findNeighborInDirection } from "./directional-navigation.ts";

const nodeBox = (x: number, y: number) => ({ x, y, width: 194, height: 76 });

describe("findNeighborInDirection", () => {
  const boxes = new Map([
    ["a", nodeBox(0, 0)],
    ["near", nodeBox(250, 0)],
    ["called", nodeBox(500, 20)],
    ["below", nodeBox(0, 200)],
  ]);
  const design: Design = {
    ...emptyDesign("Walk"),
    edges: new Map([["e", { id: "e", source: "a", target: "called" }]]),
  };

  it("prefers a connected node to a nearer one", () => {
    expect(findNeighborInDirection(design, boxes, "a", "right")).toBe("called");
    expect(findNeighborInDirection(design, boxes, "called", "left")).toBe("a");
  });

  it("returns the nearest node if no connected node is in that direction", () => {
    expect(findNeighborInDirection(design, boxes, "a", "down")).toBe("below");
    expect(findNeighborInDirection(emptyDesign("None"), boxes, "a", "right")).toBe("near");
  });

  it("returns null if no node is in that direction", () => {
    expect(findNeighborInDirection(design, boxes, "a", "up")).toBeNull();
    expect(findNeighborInDirection(design, boxes, "unknown", "up")).toBeNull();
  });
});

describe("findFreePositionNextTo", () => {
  const size = { width: 194, height: 76 };

  it("places the box next to the source in the given direction", () => {
    expect(findFreePositionNextTo([], nodeBox(0, 0), "right", size)).toEqual({ x: 294, y: 0 });
    expect(findFreePositionNextTo([], nodeBox(0, 0), "up", size)).toEqual({ x: 0, y: -128 });
  });

  it("never overlaps another node", () => {
    const taken = [nodeBox(0, 0)];
    for (let count = 0; count < 12; count += 1) {
      const position = findFreePositionNextTo(taken, nodeBox(0, 0), "right", size);
      for (const box of taken) {
        const isApart = Math.abs(box.x - position.x) >= 194 || Math.abs(box.y - position.y) >= 76;
        expect(isApart).toBe(true);
      }
      taken.push(nodeBox(position.x, position.y));
    }
  });
});
