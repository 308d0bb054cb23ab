import { describe, expect, it } from "vitest";
import { align } from "./alignment.ts";

const nodeBox = (x: number, y: number) => ({ x, y, width: 194, height: 76 });

describe("align", () => {
  it("snaps a box to the grid if no neighbor is near", () => {
    expect(align(nodeBox(13, 21), [], 5)).toEqual({ shift: { x: 3, y: 3 }, guides: [] });
    expect(align(nodeBox(11, 19), [nodeBox(700, 700)], 5).shift).toEqual({ x: -3, y: -3 });
  });

  it("prefers a neighbor's edge to the grid, independently on each axis", () => {
    const { shift, guides } = align(nodeBox(303, 19), [nodeBox(300, 400)], 5);
    expect(shift).toEqual({ x: -3, y: -3 });
    expect(guides).toEqual([{ axis: "x", at: 300, from: 19, to: 476 }]);
  });

  it("aligns the centers of boxes of different sizes", () => {
    const wide = { x: 0, y: 0, width: 294, height: 76 };
    // The wide box is centered at x = 147, and a node at x = 52 is centered at 149.
    const { shift, guides } = align(nodeBox(52, 200), [wide], 5);
    expect(shift.x).toBe(-2);
    expect(guides[0]).toMatchObject({ axis: "x", at: 147 });
  });

  it("snaps to the nearest of several guides", () => {
    expect(align(nodeBox(304, 200), [nodeBox(300, 0), nodeBox(306, 400)], 5).shift.x).toBe(2);
  });
});
