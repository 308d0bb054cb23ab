import * as fc from "fast-check";
import { expect, test } from "vitest";
import { catalog, kindDirectory as kinds } from "#library/catalog.ts";
import { sketchAppearance } from "#src/analysis/appearance/card-appearance.ts";
import { layoutOutlineNumbers, outlineMarks } from "#src/analysis/appearance/marks/outline-marks.ts";
import { palettes, resolveColor } from "#src/analysis/appearance/palette.ts";
import { routeScene } from "#src/analysis/appearance/styled-edges.ts";
import { changeKind } from "#src/core/design/commands/node-commands.ts";
import { pasteStyle, reorderItems, setStyle } from "#src/core/design/commands/style-commands.ts";
import type { Annotation, Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { exactTextOf } from "#src/core/design/geometry/exact-text.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { indexById } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { toPrintSvg } from "../report/report-diagram.ts";
import { drawDiagram, type RenderOptions } from "./render-svg.ts";

const size = { width: 120, height: 60 };
const position = { x: 0, y: 0 };
const style = { fontSize: 14, fillColor: "#1168bd", strokeColor: "#0b4884", textColor: "#ffffff", bold: true };
const api: DesignNode = { id: "api", kind: "service", name: "Orders", outline: "hexagon", position, size, ...style };

function designOf(nodes: DesignNode[], annotations: Annotation[] = [], edges: DesignEdge[] = []): Design {
  return { ...emptyDesign(), nodes: indexById(nodes), annotations: indexById(annotations), edges: indexById(edges) };
}

function draw(design: Design, options: Partial<RenderOptions> = {}): string {
  return drawDiagram(design, catalog, null, { theme: "light", isSketch: true, ...options }).body;
}

const textsOf = (svg: string): string[] => Array.from(svg.matchAll(/<text[^>]*>([^<]*)/g), ([, text = ""]) => text);

test("draws an outline exactly like the untyped shape if Analyze is off", () => {
  const { outline: _, ...plain } = api;
  const shape = draw(designOf([{ ...plain, kind: "undecided", shape: "hexagon" }]));
  const marks = shape.slice(shape.indexOf("</defs>") + "</defs>".length).trim();
  expect(marks).toContain('fill="#1168bd"');
  expect(draw(designOf([api]))).toContain(`</title>${marks}</g>`);
});

test.each([1, 0.2])("keeps text literal and at its exact size at a zoom of %d", (zoom) => {
  const text = "# **a_b** <i>";
  const note: Annotation = { id: "note", type: "note", text, fontSize: 7, position, size };
  const edge: DesignEdge = { id: "call", source: "api", target: "db", name: "reads\nrows", fontSize: 9 };
  const db = { ...api, id: "db", name: "*Unbreakable_identifier_name*", position: { x: 400, y: 0 } };
  const svg = draw(designOf([api, db], [note], [edge]), { zoom });
  expect(textsOf(svg).sort()).toEqual(["# **a_b** &lt;i&gt;", db.name, "Orders", "reads", "rows"]);
  expect(new Set(Array.from(svg.matchAll(/font-size="([^"]*)"/g), ([, found]) => found))).toEqual(
    new Set(["7", "9", "14"]),
  );
});

test("wraps only between words, and loses none", async () => {
  const words = fc.array(fc.stringMatching(/^[\w*#`|/-]{1,30}$/), { minLength: 1, maxLength: 12 });
  const property = fc.property(words, fc.integer({ min: 1, max: 300 }), (written, width) => {
    const note: Annotation = { id: "note", type: "text", text: written.join(" "), fontSize: 12 };
    const lines = exactTextOf(note, { ...position, width, height: 1 })?.lines ?? [];
    expect(lines.flatMap(({ text }) => text.split(" "))).toEqual(written);
  });
  await fc.assert(property, { seed: 1 });
});

test.each([
  ["top", 2],
  ["middle", 24],
  ["bottom", 46],
] as const)("aligns text to the %s", (verticalAlign, y) => {
  const text: Annotation = { id: "text", type: "text", text: "Title", fontSize: 10, verticalAlign };
  expect(exactTextOf(text, { ...position, ...size })?.area.y).toBe(y);
});

test("adds no fill, glyph, or name to a container with an outline", () => {
  const zone: DesignNode = { id: "zone", kind: "boundary", name: "Zone A", outline: "rectangle", position, size };
  const svg = draw(designOf([{ ...zone, nameSide: "none" }]));
  expect(svg.slice(svg.indexOf("</defs>"))).toMatch(/^<\/defs>\n<g><rect [^>]*fill="none"[^>]*\/><\/g>$/);
  expect(textsOf(draw(designOf([zone])))).toEqual(["Zone A"]);
});

test("ends a line on the outline", () => {
  const web: DesignNode = { ...api, id: "web", position: { x: -300, y: 0 } };
  const edge: DesignEdge = { id: "call", source: "web", target: "api" };
  const scene = sceneOf(designOf([web, { ...api, outline: "triangle" }], [], [edge]), kinds.isContainer);
  expect(routeScene(scene, catalog).get("call")?.points.at(-1)).toEqual({ x: 30, y: 30 });
});

test("stacks nodes and annotations in one order, which Bring to front changes", () => {
  const copy: Annotation = { id: "copy", type: "text", shape: "rectangle", text: "Copy", position, size, zIndex: 0 };
  const design = designOf([{ ...api, zIndex: 1 }], [copy]);
  expect(textsOf(draw(design))).toEqual(["Copy", "Orders"]);
  const raised = required(valueOrNull(reorderItems(design, { ids: ["copy"], to: "front" })), "the design");
  expect(textsOf(draw(raised))).toEqual(["Orders", "Copy"]);
});

test("shows an outline's status and numbers, below the shape if they don't fit", () => {
  const node: DesignNode = { ...api, outline: "rectangle" };
  const status = { value: "130%", label: "busy", isUtilization: true };
  const sketch = sketchAppearance(node, required(catalog.get("service"), "the type"));
  const card = { ...sketch, state: "over", throughput: { value: "900", label: "req/s" }, status } as const;
  const box = { ...position, ...size };
  expect(outlineMarks(node, box, card, false, palettes.light)[0]?.attributes["fill"]).toBe(palettes.light.over);
  const inside = layoutOutlineNumbers(node, box, card, "whole");
  expect(inside?.text).toBe("900/s · 130%");
  expect(inside?.box.y).toBeLessThan(size.height);
  expect(layoutOutlineNumbers(node, { ...box, height: 30 }, card, "whole")?.box.y).toBeGreaterThan(30);
});

test("derives dark colors, and prints the light ones", () => {
  expect(resolveColor("#000000", palettes.dark)).toBe("#efefef");
  expect(resolveColor("#ffffff", palettes.dark)).toBe("#141414");
  const printed = toPrintSvg({ svg: draw(designOf([api]), { theme: "page" }) });
  expect(printed).toContain('fill="#1168bd"');
  expect(printed).not.toContain("var(");
});

test.each([
  [{ textSize: "large" }, ["fontSize"]],
  [{ color: null }, ["fillColor", "strokeColor", "textColor"]],
  [{ cardStyle: "card" }, ["outline", ...Object.keys(style)]],
] as const)("choosing %j removes %j", (style, removed) => {
  const node = valueOrNull(setStyle(designOf([api]), { ids: ["api"], style, kinds }))?.nodes.get("api") ?? {};
  expect(Object.keys(api).filter((key) => !(key in node))).toEqual(removed);
});

test("pastes an outline and its exact style onto a card, but not onto a line", () => {
  const edge: DesignEdge = { id: "call", source: "api", target: "db" };
  const design = designOf([api, { id: "db", kind: "cache" }], [], [edge]);
  const pasted = valueOrNull(pasteStyle(design, { ids: ["db", "call"], from: api, kinds }));
  expect(pasted?.nodes.get("db")).toEqual({ id: "db", kind: "cache", outline: "hexagon", ...style });
  expect(pasted?.edges.get("call")).toEqual(edge);
});

test("keeps the box and style of an imported shape that gets a type", () => {
  const { outline: _, ...plain } = api;
  const design = designOf([{ ...plain, kind: "undecided", shape: "hexagon" }]);
  const typed = valueOrNull(changeKind(design, { id: "api", kind: "service", kinds }));
  expect(typed?.nodes.get("api")).toEqual({ ...api, guessed: {} });
});
