import { expect, test } from "vitest";
import { findBestFitArea, isUncovered, withCardOverhang } from "./fit-area.ts";

const frame = { width: 1440, height: 852 };
const tools = { x: 12, y: 200, width: 50, height: 450 };
const dock = { x: 340, y: 740, width: 760, height: 90 };
const diagram = { width: 1076, height: 532 };

test("findBestFitArea uses the area that the toolbars don't cover", () => {
  expect(findBestFitArea(frame, [], diagram, 2).box).toEqual({ x: 0, y: 0, ...frame });
  const { box, zoom } = findBestFitArea(frame, [tools, dock], diagram, 2);
  expect(box).toEqual({ x: 62, y: 0, width: 1378, height: 740 });
  expect(zoom).toBeCloseTo((1378 - 24) / 1076, 6);
});

test("findBestFitArea caps the zoom and picks the widest area for a small diagram", () => {
  expect(findBestFitArea(frame, [dock], { width: 194, height: 76 }, 2)).toMatchObject({
    zoom: 2,
    box: { width: 1440 },
  });
});

test("findBestFitArea zooms slightly into the margins to reach the next detail level", () => {
  const wide = { width: 1416 / 0.845, height: 100 };
  expect(findBestFitArea(frame, [], wide, 2).zoom).toBe(0.85);
  expect(findBestFitArea(frame, [], { width: 1416 / 0.8, height: 100 }, 2).zoom).toBeCloseTo(0.8, 6);
});

test("findBestFitArea fits a wide diagram next to the component palette instead of below it", () => {
  const palette = { x: 0, y: 0, width: 290, height: 620 };
  const { box } = findBestFitArea({ width: 1920, height: 940 }, [palette], { width: 2000, height: 200 }, 1);
  expect(box).toEqual({ x: 290, y: 0, width: 1630, height: 940 });
});

test("isUncovered rejects a card that is under an overlay, or whose tags are outside the canvas", () => {
  const cardAt = (x: number, y: number) => withCardOverhang({ x, y, width: 194, height: 76 });
  expect(isUncovered(cardAt(400, 300), frame, [tools, dock])).toBe(true);
  expect(isUncovered(cardAt(400, 680), frame, [tools, dock])).toBe(false);
  expect(isUncovered(cardAt(400, 10), frame, [])).toBe(false);
  expect(isUncovered(cardAt(1244, 300), frame, [])).toBe(false);
});
