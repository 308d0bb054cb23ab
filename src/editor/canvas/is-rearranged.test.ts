import { describe, expect, it } from "vitest";
import { isRearranged } from "./is-rearranged.ts";

const boxes = (...positions: readonly (readonly [number, number])[]) =>
  new Map(positions.map(([x, y], index) => [`n${index}`, { x, y, width: 194, height: 76 }]));

describe("isRearranged", () => {
  it("is true if every node moved by a different offset", () => {
    expect(isRearranged(boxes([0, 0], [300, 0]), boxes([40, 40], [40, 200]))).toBe(true);
  });

  it("is false if a node stayed, all nodes moved together, or nodes were added or removed", () => {
    expect(isRearranged(boxes([0, 0], [300, 0]), boxes([0, 0], [300, 80]))).toBe(false);
    expect(isRearranged(boxes([0, 0], [300, 0]), boxes([8, 8], [308, 8]))).toBe(false);
    expect(isRearranged(boxes([0, 0], [300, 0]), boxes([8, 8]))).toBe(false);
    expect(isRearranged(boxes([0, 0]), boxes([8, 8]))).toBe(false);
  });
});
