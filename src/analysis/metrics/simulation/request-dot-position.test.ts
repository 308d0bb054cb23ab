import { describe, expect, test } from "vitest";
import { pointAlong, positionDot } from "./request-dot-position.ts";
import type { AnimationLeg } from "./trace-animation.ts";

const points = [
  { x: 0, y: 0 },
  { x: 30, y: 0 },
  { x: 30, y: 10 },
];
const routes = new Map([["e", { points, label: { x: 15, y: 0 } }]]);
const boxes = new Map([["a", { x: 100, y: 50, width: 200, height: 80 }]]);
const leg = (at: AnimationLeg["at"]): AnimationLeg => ({ at, failed: false, from: 0, until: 1 });

describe("request dot position", () => {
  test("follows the edge's route in both directions", () => {
    expect(pointAlong(points, 0)).toEqual({ x: 0, y: 0 });
    expect(pointAlong(points, 0.5)).toEqual({ x: 20, y: 0 });
    expect(pointAlong(points, 1)).toEqual({ x: 30, y: 10 });
    const back = positionDot(leg({ type: "edge", id: "e", isReturn: true }), 0.25, routes, boxes, new Map());
    expect(back).toMatchObject({ x: 30, y: 0 });
  });

  test("is in a row on the node's top border while queued, and on its bottom border while served", () => {
    const waiting = new Map<string, number>();
    const queued = leg({ type: "node", id: "a", isWaiting: true });
    expect(positionDot(queued, 0.5, routes, boxes, waiting)).toMatchObject({ x: 110, y: 50, isWaiting: true });
    expect(positionDot(queued, 0.5, routes, boxes, waiting)).toMatchObject({ x: 119, y: 50 });
    const served = leg({ type: "node", id: "a", isWaiting: false });
    expect(positionDot(served, 0.5, routes, boxes, waiting)).toMatchObject({ x: 200, y: 130, isWaiting: false });
  });

  test("is null if the node or edge isn't in the diagram", () => {
    expect(positionDot(leg({ type: "edge", id: "gone", isReturn: false }), 0.5, routes, boxes, new Map())).toBeNull();
    expect(positionDot(leg({ type: "node", id: "gone", isWaiting: false }), 0.5, routes, boxes, new Map())).toBeNull();
  });
});
