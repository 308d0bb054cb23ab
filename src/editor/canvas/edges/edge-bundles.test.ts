import { expect, test } from "vitest";
import { lineAppearance } from "#src/analysis/appearance/line-appearance.ts";
import { type BundleStyle, groupIntoBundles, headsPath, linesPath } from "./edge-bundles.ts";

const route = (...coordinates: (readonly [number, number])[]) => ({
  points: coordinates.map(([x, y]) => ({ x, y })),
  style: "solid" as const,
  sharedEnd: undefined,
  branch: [],
  label: { x: 0, y: 0 },
});
const right = route([0, 0], [200, 0]);
const down = route([0, 50], [100, 50], [100, 300]);
const plain: BundleStyle = { line: lineAppearance({}, "solid", "normal"), isDimmed: false, isSelected: false };

test("groupIntoBundles merges nearby edges with the same style", () => {
  const styles = Object.entries<BundleStyle>({
    plain,
    same: { ...plain },
    highlighted: { ...plain, line: lineAppearance({}, "solid", "highlighted") },
    dashed: { ...plain, line: lineAppearance({}, "dashed", "normal") },
    red: { ...plain, line: lineAppearance({ color: "red" }, "solid", "normal") },
    aside: { ...plain, isDimmed: true },
    selected: { ...plain, isSelected: true },
    away: plain,
  });
  const routes = new Map(styles.map(([id]) => [id, id === "away" ? route([9000, 0], [9200, 0]) : right]));
  expect(groupIntoBundles(styles, routes).map(({ ids }) => ids.join())).toEqual([
    "aside",
    "plain,same",
    "dashed",
    "red",
    "selected",
    "away",
    "highlighted",
  ]);
});

test("linesPath follows each route, and headsPath adds an arrowhead in proportion to the cards", () => {
  expect(linesPath([right, down], plain.line)).toBe("M0 0L200 0M0 50L100 50L100 300");
  expect(linesPath([right], lineAppearance({}, "solid", "normal", 13.6))).toBe("M0 0L185 0");
  expect(headsPath([right, down], plain.line, 10)).toBe("M180 10L200 0L180 -10M90 280L100 300L110 280");
});
