import { expect, test } from "vitest";
import type { Position } from "../document.ts";
import { overlaps } from "./box.ts";
import { type CardDecorations, decorationBoxes, endBeforeCard, noDecorations } from "./card-decorations.ts";
import { routeEdges } from "./edge-routing.ts";

const card = { x: 0, y: 0, width: 194, height: 76 };
const tag = { width: 128, height: 20 };
const routes = {
  left: [
    { x: -80, y: 38 },
    { x: 0, y: 38 },
  ],
  right: [
    { x: 300, y: 38 },
    { x: 194, y: 38 },
  ],
  top: [
    { x: 97, y: -80 },
    { x: 97, y: 0 },
  ],
  bottom: [
    { x: 97, y: 160 },
    { x: 97, y: 76 },
  ],
} as const;

function tipAt(side: keyof typeof routes, decorations: Partial<CardDecorations>): Position | undefined {
  return endBeforeCard(routes[side], card, { ...noDecorations, ...decorations }).at(-1);
}

test("an arrow ends before the sheets of a stack", () => {
  const tips = (["left", "right", "top", "bottom"] as const).map((side) => tipAt(side, { sheets: 2 }));
  expect(tips).toEqual([
    { x: -2, y: 38 },
    { x: 204, y: 38 },
    { x: 97, y: -10 },
    { x: 97, y: 78 },
  ]);
});

test("an arrow ends before a tag only if the tag is in its way", () => {
  expect(tipAt("top", { hasStep: true })?.y).toBe(-2);
  expect(tipAt("top", { tag })?.y).toBe(-22);
  expect(tipAt("top", { tag: { ...tag, below: 0 } })?.y).toBe(-2);
  expect(tipAt("bottom", { tag: { ...tag, below: 0 } })?.y).toBe(76 + 22);
});

test.each([13, 17, 22, 26])("a wide tag leaves space for a step badge at font size %i", (compactFontSize) => {
  const decorations = { sheets: 0, hasStep: true, tag: { ...tag, width: 240 }, compactFontSize };
  const [first = card, second = card] = decorationBoxes(card, decorations);
  expect(overlaps(first, second)).toBe(false);
});

test("a self-loop passes around the card's stack and tags", () => {
  const points = routeEdges(new Map([["a", card]]), [{ id: "e", source: "a", target: "a" }]).get("e")?.points ?? [];
  const boxes = decorationBoxes(card, { sheets: 2, hasStep: true, tag });
  expect(Math.min(...points.map(({ y }) => y))).toBeLessThan(Math.min(...boxes.map(({ y }) => y)) - 10);
  expect(Math.max(...points.map(({ x }) => x))).toBeGreaterThan(
    Math.max(...boxes.map(({ x, width }) => x + width)) + 10,
  );
});
