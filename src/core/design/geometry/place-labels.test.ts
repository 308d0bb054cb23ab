import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Position } from "../document.ts";
import type { Box } from "./box.ts";
import { routeEdges } from "./edge-routing.ts";
import { labelScaleOf, labelShapes, stepScaleAt, stepSize } from "./label-shapes.ts";
import { placeLabels } from "./place-labels.ts";

const overlap = (one: Box, other: Box): boolean =>
  one.x < other.x + other.width &&
  one.x + one.width > other.x &&
  one.y < other.y + other.height &&
  one.y + one.height > other.y;

describe("placeLabels", () => {
  const size = { width: 60, height: 19 };

  test("places every label without overlapping a box or another label", async () => {
    const cells = fc.uniqueArray(fc.tuple(fc.nat(4), fc.nat(4)), {
      minLength: 2,
      maxLength: 10,
      selector: ([column, row]) => `${column},${row}`,
    });
    const ends = fc.array(fc.tuple(fc.nat(9), fc.nat(9)), { maxLength: 15 });
    await fc.assert(
      fc.property(cells, ends, (positions, pairs) => {
        const obstacles = new Map(
          positions.map(([column, row], index): [string, Box] => [
            `n${index}`,
            { x: column * 290, y: row * 110, width: 194, height: 76 },
          ]),
        );
        const edges = pairs.map(([from, to], index) => ({
          id: `e${index}`,
          source: `n${from % positions.length}`,
          target: `n${to % positions.length}`,
        }));
        const lines = routeEdges(obstacles, edges);
        const placed = placeLabels(lines, new Map(edges.map(({ id }) => [id, [size]])), obstacles.values());
        expect([...placed.keys()]).toEqual(edges.map(({ id }) => id));
        const labels: Box[] = [];
        for (const { center } of placed.values()) {
          const label = { x: center.x - 30, y: center.y - 9.5, ...size };
          expect([...obstacles.values()].some((box) => overlap(box, label))).toBe(false);
          expect(labels.some((other) => overlap(other, label))).toBe(false);
          labels.push(label);
        }
      }),
    );
  });

  const lineAt = (y: number, length: number) => {
    const points = [0, length].map((x) => ({ x, y }));
    return { points, branch: points, sharedEnd: undefined };
  };
  const straightRoute = (length: number) => new Map([["e", lineAt(0, length)]]);
  const shapesOf = (shapes: readonly { readonly width: number; readonly height: number }[]) => new Map([["e", shapes]]);

  test("centers a label on its edge, or shifts it along the edge to avoid an obstacle", () => {
    expect(placeLabels(straightRoute(400), shapesOf([size]), []).get("e")?.center).toEqual({ x: 194, y: 0 });
    const shifted = placeLabels(straightRoute(400), shapesOf([size]), [{ x: 180, y: -10, width: 40, height: 20 }]).get(
      "e",
    );
    expect(Math.abs((shifted?.center.x ?? 194) - 194)).toBeGreaterThan(40);
    expect(shifted?.center.y).toBe(0);
  });

  test("on a short edge, uses a shape that fits or else places the label next to the edge", () => {
    const narrow = { width: 36, height: 32 };
    expect(placeLabels(straightRoute(72), shapesOf([size, narrow]), []).get("e")).toEqual({
      center: { x: 30, y: 0 },
      shape: narrow,
    });
    const shifted = placeLabels(straightRoute(50), shapesOf([size]), []).get("e")?.center;
    expect(Math.abs(shifted?.y ?? 0)).toBeGreaterThan(size.height / 2);
    expect(Math.abs(shifted?.y ?? 0)).toBeLessThan(size.height);
  });

  test("moves a label off its edge to avoid covering an adjacent edge", () => {
    const next = lineAt(8, 400);
    const placement = placeLabels(new Map([...straightRoute(400), ["next", next]]), shapesOf([size]), []).get("e");
    expect(placement?.center.y).toBeLessThan(-size.height / 2);
    expect(placement?.center.y).toBeGreaterThan(-size.height);
  });

  test("between close cards, a label stays whole with a leader line", () => {
    const cards = [-194, 60].map((x) => ({ x, y: -38, width: 194, height: 76 }));
    const placementOf = (label: string) =>
      placeLabels(straightRoute(60), new Map([["e", labelShapes(label)]]), cards).get("e");
    const label = "POST /v1/authorizations over mutual TLS";
    expect(placementOf(label)?.shape.lines.join(" ")).toBe(label);
    expect(placementOf(label)?.anchor?.y).toBe(0);
  });

  test("places a label even if there's no free space", () => {
    const everywhere = { x: -1000, y: -1000, width: 2000, height: 2000 };
    expect(placeLabels(straightRoute(50), shapesOf([size]), [everywhere]).get("e")?.center.y).toBe(0);
  });
});

describe("a step's disc", () => {
  test("moves off a line that crosses its edge", () => {
    const routeOf = (...points: Position[]) => ({ points, branch: points, sharedEnd: undefined });
    const routes = new Map([
      ["own", routeOf({ x: 0, y: 0 }, { x: 212, y: 0 })],
      ["other", routeOf({ x: 106, y: -80 }, { x: 106, y: 80 })],
    ]);
    const labels = new Map([["own", [{ width: 0, height: 0, disc: stepSize("1", 1) }]]]);
    expect(placeLabels(routes, labels, []).get("own")?.anchor).toEqual({ x: 80, y: 0 });
  });

  test.each([
    [1, 22],
    [0.75, 16.5],
    [0.44, 14.7],
    [0.25, 8.8],
  ])("at a zoom of %d, is %d px high", (zoom, pixels) => {
    expect(zoom * stepSize("1", labelScaleOf({}, stepScaleAt(1 / zoom))).height).toBeCloseTo(pixels, 1);
  });
});
