import { expect, test } from "vitest";
import { legibleZoomOf } from "#src/analysis/appearance/card-layout.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { isUncovered } from "./fit-area.ts";
import { legibleViewport, startingNodeIds } from "./legible-viewport.ts";

const area = { x: 0, y: 0, width: 360, height: 400 };
const bounds = { x: 0, y: 0, width: 4000, height: 3000 };
const cardAt = (x: number, y: number) => ({ x, y, width: 200, height: 80 });

test.each([
  ["on the left", cardAt(0, 1500), []],
  ["at the bottom right", cardAt(3800, 2920), []],
  ["far from another client", cardAt(0, 0), [cardAt(0, 2900)]],
])("shows a client %s at a legible zoom", (_position, client, others) => {
  const { x, y, zoom } = legibleViewport(
    { bounds, names: ["DB", "Recommendation"], clients: [client, ...others] },
    area,
  );
  expect(zoom).toBeGreaterThanOrEqual(legibleZoomOf("Recommendation"));
  const shown = { x: client.x * zoom + x, y: client.y * zoom + y, width: 200 * zoom, height: 80 * zoom };
  expect(isUncovered(shown, area, [])).toBe(true);
});

test("a diagram without journeys starts where its connections begin", () => {
  const design = sketchFrom("api -> redis\nusers -> api");
  expect(startingNodeIds(design, [...design.nodes.keys()])).toEqual(["users"]);
  expect(startingNodeIds(design, ["redis"])).toEqual(["redis"]);
});
