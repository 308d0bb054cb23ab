import { expect, test } from "vitest";
import { maxOf } from "#src/core/util/collections.ts";
import { readOrThrow } from "#tests/support/io/drawing-fixtures.ts";
import type { ImportedGraph } from "../../import/imported-graph.ts";
import type { Decoration } from "../../import/original/drawn-items.ts";
import { findImagesToRedraw } from "../../import/original/embedded-images.ts";
import { readGraph } from "./read-graph.ts";

const pixel = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==";
const box = { x: 0, y: 0, width: 100, height: 100 };

/** Each element also gets the image at its index. */
function read(elements: readonly object[], images: readonly string[] = []): ImportedGraph {
  const files = { ...images.map((data) => ({ dataURL: `data:image/png;base64,${data}` })) };
  const all = elements.map((fields, index) => ({ id: `e${index}`, fileId: `${index}`, ...box, ...fields }));
  const api = { id: "api", type: "rectangle", ...box, y: 500, label: { text: "API" } };
  return readOrThrow(readGraph, JSON.stringify({ type: "excalidraw", elements: [...all, api], files }));
}

function itemsOf({ components, decorations = [] }: ImportedGraph): readonly Decoration[] {
  const items = [...components.flatMap(({ appearance }) => appearance ?? []), ...decorations];
  return items.filter((item) => item.key !== "api" && !(item.type === "text" && item.text === ""));
}

test("draws a round polygon as a curve through its points", () => {
  const points = JSON.parse("[[0, 0], [100, 0], [100, 100], [0, 100], [0, 0]]");
  const [stroke] = itemsOf(read([{ type: "line", points, roundness: { type: 2 } }]));
  expect(stroke?.type === "freehand" && maxOf(stroke.points, ({ x }) => x)).toBeCloseTo(112.5);
});

test("traces a tilted shape with its dashes", () => {
  const items = itemsOf(read([{ type: "rectangle", angle: Math.PI / 4, strokeStyle: "dashed" }]));
  expect(items).toMatchObject([{ type: "freehand", style: { dash: "dashed" } }]);
  expect(items[0]?.box.width).toBeCloseTo(141.4, 1);
});

test("draws no box around a group of images", () => {
  const images = [0, 110].map((x) => ({ type: "image", x, groupIds: ["logos"] }));
  expect(itemsOf(read(images, [pixel, pixel])).map(({ type }) => type)).toEqual(["image", "image"]);
});

test("pins a sticker to the icon that would cover it", () => {
  const laptop = [0, 10].map((x) => ({ type: "rectangle", x, backgroundColor: "#ced4da", groupIds: ["laptop"] }));
  const sticker = { type: "freedraw", x: 40, y: 40, points: JSON.parse("[[0, 0], [9, 9]]") };
  const arrow = { type: "arrow", x: 50, y: 100, width: 0, height: 400, start: { id: "e0" }, end: { id: "api" } };
  const items = itemsOf(read([...laptop, sticker, arrow]));
  expect(items.find(({ key }) => key === "e2")?.pieceOf).toBe("group:laptop");
});

test("keeps the head of an arrow inside an icon", () => {
  const tile = { type: "rectangle", groupIds: ["tile"] };
  const points = JSON.parse("[[0, 0], [60, 0]]");
  const arrow = { type: "arrow", points, endArrowhead: "triangle", strokeColor: "#fa5252", groupIds: ["tile"] };
  const strokes = itemsOf(read([tile, arrow])).filter((item) => item.type === "freehand");
  expect(strokes.map(({ style }) => style.fillColor)).toEqual([undefined, undefined, "#fa5252"]);
});

test("doesn't cover an icon's solid fill with its hatching", () => {
  const tile = { type: "rectangle", backgroundColor: "#fa5252", groupIds: ["tile"] };
  const strokes = itemsOf(read([tile, { ...tile, fillStyle: "hachure" }])).filter((item) => item.type === "freehand");
  expect(strokes.map(({ style }) => style.fillColor)).toEqual(["#fa5252", undefined]);
});

test("redraws images that fit a design alone, but not together", () => {
  const large = [..."ABCDEFGH"].map((char) => pixel.slice(0, 40) + char.repeat(380_000));
  const images = [pixel, ...large];
  const elements = images.map((_, index) => ({ type: "image", x: 200 * index }));
  const redrawn = findImagesToRedraw(read(elements, images));
  expect(redrawn.map(({ data }) => large.indexOf(data))).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
  expect(redrawn[0]?.maxBytes).toBeLessThan(250_000);
});
