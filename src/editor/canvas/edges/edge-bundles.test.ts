import { expect, test } from "vitest";
import { type BundleStyle, groupIntoBundles, headsPath, linesPath } from "./edge-bundles.ts";

const route = (...coordinates: (readonly [number, number])[]) => ({
  points: coordinates.map(([x, y]) => ({ x, y })),
  label: { x: 0, y: 0 },
});
const right = route([0, 0], [200, 0]);
const down = route([0, 50], [100, 50], [100, 300]);
const plain: BundleStyle = { strokeStyle: "solid", width: 2, state: "ok", isDimmed: false, isSelected: false };

test("groupIntoBundles merges nearby edges with the same style", () => {
  const styles = Object.entries<BundleStyle>({
    plain,
    wider: { ...plain, width: 2.2 },
    over: { ...plain, state: "over" },
    dashed: { ...plain, strokeStyle: "dashed" },
    aside: { ...plain, isDimmed: true },
    selected: { ...plain, isSelected: true },
    away: plain,
  });
  const routes = new Map(styles.map(([id]) => [id, id === "away" ? route([9000, 0], [9200, 0]) : right]));
  expect(groupIntoBundles(styles, routes).map(({ ids }) => ids.join())).toEqual([
    "plain,wider",
    "over",
    "dashed",
    "aside",
    "selected",
    "away",
  ]);
});

test("linesPath follows each route, and headsPath adds a 9 px arrowhead at its end", () => {
  expect(linesPath([right, down])).toBe("M0 0L200 0M0 50L100 50L100 300");
  expect(headsPath([right, down], 1.5, 10)).toBe("M110 45L200 0L110 -45M55 210L100 300L145 210");
});
