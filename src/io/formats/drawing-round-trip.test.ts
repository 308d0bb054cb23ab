import { describe, expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { shapes } from "#src/core/design/style/style.ts";
import { outgoingIds } from "#src/io/outgoing/outgoing-ids.ts";
import { printEmbeddedDesign } from "#src/io/outgoing-design.ts";
import { mxEdge, mxModel, mxVertex } from "#tests/support/io/drawing-fixtures.ts";
import { openFile } from "#tests/support/io/open-one-file.ts";
import { allLogos } from "../logos/all-logos.ts";
import type { Drawing, Shape } from "./drawing/drawing.ts";
import { parsePages } from "./drawio/parse-pages.ts";
import { readDrawing as readPage } from "./drawio/read-drawing.ts";
import { describeDrawioLosses, writeDrawio } from "./drawio/write.ts";
import { describeExcalidrawLosses } from "./excalidraw/export-losses.ts";
import { parseElements } from "./excalidraw/parse-elements.ts";
import { readDrawing as readScene } from "./excalidraw/read-drawing.ts";
import { writeExcalidraw } from "./excalidraw/write.ts";

function open(text: string): Design {
  const read = openFile("a", new TextEncoder().encode(text), kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

const readDrawio = (text: string): Drawing => parsePages(text).map(readPage)[0] ?? { shapes: [], lines: [] };
const readExcalidraw = (text: string): Drawing => readScene(parseElements(text));
const inputOf = (design: Design) => ({ design, report: null, embedDesign: true, logos: allLogos });
const at = (x: number, y: number, width: number, height: number) => ({ position: { x, y }, size: { width, height } });

const pixel = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg==";
const paint = { fontSize: 19, textColor: "#112233", fillColor: "#fedcba", strokeColor: "#aa00aa", strokeWidth: 3 };
const icon = { kind: "service", cardStyle: "icon" };
const design = open(
  JSON.stringify({
    format: "plimsoll",
    version: 1,
    name: "Shop",
    nodes: [
      { id: "aws", kind: "provider", name: "AWS Cloud", ...at(0, 0, 500, 500) },
      { id: "region", kind: "region", name: "us-east-1", parent: "aws", ...at(20, 40, 460, 440) },
      { id: "top", ...icon, name: "Lambda", parent: "region", ...at(40, 40, 120, 120), link: "view:data" },
      { id: "bottom", ...icon, name: "Orders", description: "Sells", parent: "region", ...at(40, 280, 120, 136) },
      { id: "side", ...icon, name: "Stock", nameSide: "right", fontSize: 11, ...at(600, 0, 48, 48) },
      { id: "hidden", ...icon, name: "Hidden", nameSide: "none", image: "dot", ...at(600, 100, 48, 48) },
      {
        id: "box",
        kind: "service",
        name: "Billing API",
        drawnName: { name: "Billing API", text: "Billing\nAPI" },
        description: "<b>Charges</b>",
        outline: "rectangle",
        ...paint,
        ...at(600, 200, 160, 100),
        bold: true,
        descriptionSize: 10,
        cornerRadius: 12,
        align: "left",
        verticalAlign: "top",
        textOffset: { x: 9, y: 7 },
        link: "https://example.com/?a=1&b=2",
        zIndex: 2,
      },
      ...shapes.map((shape, index) => ({
        id: shape,
        kind: "service",
        name: shape,
        outline: shape,
        ...paint,
        ...at(180 * index, 600, 160, 100),
      })),
    ],
    edges: [
      { id: "down", source: "top", target: "bottom", name: "Buy", steps: ["2b"] },
      { id: "note", source: "hidden", target: "aws", drawnOnly: true },
      {
        id: "pay",
        source: "side",
        target: "box",
        name: "Pay",
        fontSize: 9,
        strokeColor: "#00aa00",
        labelAt: 0.2,
        course: { points: [0, 24, 0, 176], span: { x: 56, y: 226 }, labelOffset: { x: 30, y: -12 } },
      },
    ],
    annotations: [
      { id: "under", type: "text", shape: "ellipse", text: "Under", ...paint, ...at(700, 250, 160, 100), zIndex: 1 },
      { id: "words", type: "text", text: "# Not *Markdown*", fontSize: 23, ...at(900, 0, 300, 40) },
      { id: "pen", type: "freehand", position: { x: 900, y: 100 }, points: [5, 5, 40, -20, 80, 30], penWidth: 4 },
      { id: "photo", type: "image", image: "dot", text: "A dot", ...at(900, 200, 60, 40) },
      { id: "pin", type: "note", text: "Pinned", pinnedTo: "box", ...at(0, 200, 160, 60) },
    ],
    images: [{ id: "dot", type: "image/png", width: 1, height: 1, data: pixel }],
    views: [{ id: "data", name: "Data" }],
  }),
);

function findShape({ shapes: all }: Drawing, words: string): Shape {
  const found = all.find(({ label }) => label.replace(/\s+/g, " ").startsWith(words));
  if (found === undefined) throw new Error(`No shape shows ${words}.`);
  return found;
}

const foreignDrawio = mxModel([
  mxVertex("g", "Backend", [0, 0, 520, 200], "verticalAlign=top;fillColor=#f0f4ff;strokeColor=#3355aa;fontSize=18"),
  mxVertex("a", "Orders API", [20, 60, 140, 70], "rounded=1;fillColor=#ffe6cc;strokeColor=#d79b00;fontSize=15"),
  mxVertex("b", "Postgres", [340, 50, 90, 110], "shape=cylinder3;fillColor=#123456;fontColor=#ffffff;fontSize=13"),
  mxVertex("c", "Draft", [600, 40, 100, 100], "ellipse;fillColor=none;strokeColor=#ff0000;fontSize=21"),
  mxEdge("ab", "a", "b", "strokeColor=#008800;fontSize=14", "SQL"),
]);

const labeled = (id: string, type: string, x: number, text: string, fontSize: number, backgroundColor: string) => [
  { id, type, x, y: 0, width: 180, height: 90, backgroundColor, strokeColor: "#1971c2" },
  { id: `${id}t`, type: "text", containerId: id, text, fontSize, textAlign: "center", strokeColor: "#e03131" },
];
const foreignExcalidraw = JSON.stringify({
  type: "excalidraw",
  elements: [
    ...labeled("a", "rectangle", 0, "Orders API", 20, "#ffec99"),
    ...labeled("b", "ellipse", 300, "Postgres", 16, "transparent"),
    ...labeled("c", "diamond", 600, "Draft", 28, "#b2f2bb"),
    { id: "e", type: "arrow", x: 180, y: 45, width: 120, start: { id: "a" }, end: { id: "b" }, label: { text: "SQL" } },
  ],
});

describe.each([
  ["draw.io", writeDrawio, readDrawio],
  ["Excalidraw", writeExcalidraw, readExcalidraw],
])("%s", (_, write, read) => {
  const text = write(inputOf(design));
  const drawing = read(text);

  test("restores every style field", () => {
    expect(printDesignFile(open(text))).toBe(printEmbeddedDesign(design));
  });

  test("shows exact styles, links, steps, and the stacking order in the tool's own properties", () => {
    const box = findShape(drawing, "Billing API <b>Charges</b>");
    expect(box.appearance).toMatchObject({ ...paint, cornerRadius: 12, align: "left" });
    expect(box.link).toBe("https://example.com/?a=1&b=2");
    expect(drawing.shapes.indexOf(findShape(drawing, "Under"))).toBeLessThan(drawing.shapes.indexOf(box));
    expect(findShape(drawing, "# Not *Markdown*").fontSize).toBe(23);
    expect(findShape(drawing, "us-east-1").style).toMatchObject({ color: "teal", dash: "dashed" });
    expect(drawing.lines.map(({ label }) => label)).toEqual(["(2b) Buy", "", "Pay"]);
    expect(drawing.lines[2]?.appearance).toMatchObject({ fontSize: 9, strokeColor: "#00aa00" });
  });

  test("makes the icon the shape, and ends lines at it or below its name", () => {
    const top = findShape(drawing, "Lambda");
    const bottom = findShape(drawing, "Orders");
    const [down] = drawing.lines;
    expect(top.box.width).toBe(top.box.height);
    expect(atob(top.image ?? "")).toContain("<use ");
    expect(down?.start.point?.y).toBeGreaterThan(top.box.y + top.box.height + top.fontSize);
    expect(Math.abs(bottom.box.y - (down?.end.point?.y ?? 0))).toBeLessThanOrEqual(4);
    expect(findShape(drawing, "Stock").box).toEqual({ x: 600, y: 0, width: 48, height: 48 });
  });

  test("applies edits to a name, a description, an exact color, and a link", () => {
    const recordPattern = /plimsoll="[^"]*"|"customData": \{.*?\n {6}\}/.source;
    const edits: Record<string, string> = { Stock: "Store", Sells: "Ships", "#fedcba": "#abcdef", "a=1": "a=3" };
    const pattern = new RegExp(`${recordPattern}|${Object.keys(edits).join("|")}`, "gs");
    const { nodes } = open(text.replace(pattern, (match) => edits[match] ?? match));
    const newId = (id: string): string => outgoingIds(design).get(id) ?? id;
    expect(nodes.get(newId("side"))?.name).toBe("Store");
    expect(nodes.get(newId("bottom"))).toEqual({ ...open(text).nodes.get(newId("bottom")), description: "Ships" });
    expect(nodes.get(newId("box"))).toMatchObject({ fillColor: "#abcdef", link: "https://example.com/?a=3&b=2" });
  });

  test.each([
    ["draw.io", foreignDrawio, readDrawio],
    ["Excalidraw", foreignExcalidraw, readExcalidraw],
  ])("keeps the boxes, text sizes, and colors of a drawing from %s", (source, original, readOriginal) => {
    // An import scales everything alike, so lengths are in widths of the first shape.
    const summarize = (shown: Drawing, expectLength = (length: number): unknown => length) => {
      const origin = findShape(shown, "Orders API").box;
      return ["Orders API", "Postgres", "Draft"].map((name) => {
        const { box, fontSize, appearance: { fillColor, strokeColor, textColor } = {} } = findShape(shown, name);
        // Excalidraw has no cylinder, so its outline is a separate element.
        const hasPaint = !(write === writeExcalidraw && source === "draw.io" && name === "Postgres");
        const lengths = [box.x - origin.x, box.y - origin.y, box.width, box.height, fontSize];
        const scaled = lengths.map((length) => expectLength(length / origin.width));
        return { scaled, textColor, ...(hasPaint && { fillColor, strokeColor }) };
      });
    };
    const imported = open(original);
    const written = write(inputOf(imported));
    expect(summarize(read(written))).toEqual(summarize(readOriginal(original), (length) => expect.closeTo(length, 2)));
    expect(printDesignFile(open(written))).toBe(printEmbeddedDesign(imported));
  });
});

test("draw.io gets all ten shapes, the position of a text, and a link to a view's page", () => {
  const text = writeDrawio(inputOf(design));
  const drawing = readDrawio(text);
  expect(shapes.map((shape) => findShape(drawing, shape).appearance?.shape)).toEqual(shapes);
  const placement = { bold: true, descriptionSize: 10, verticalAlign: "top", textOffset: { x: 9, y: 7 } };
  expect(findShape(drawing, "Billing").appearance).toMatchObject(placement);
  expect(text).toContain('<mxPoint x="624" y="198" as="targetPoint"/><mxPoint x="30" y="-12" as="offset"/>');
  expect(text).toMatch(/link="data:page\/id,design1".*<diagram id="design1" name="Data"/s);
});

test("Excalidraw gets a closed line for a shape that it doesn't have", () => {
  const { elements } = parseElements(writeExcalidraw(inputOf(design)));
  const hexagon = elements.find(({ type, points }) => type === "line" && points.length === 7);
  expect(hexagon?.box).toEqual({ x: 180 * shapes.indexOf("hexagon"), y: 600, width: 160, height: 100 });
  expect(hexagon?.fields).toMatchObject({ backgroundColor: paint.fillColor, strokeColor: paint.strokeColor });
});

test("an export lists what the format can't show", () => {
  expect(describeDrawioLosses(inputOf(design))).toEqual([]);
  expect(describeDrawioLosses({ ...inputOf(design), diagrams: [design] })).toEqual([
    "1 link is left out, because the file has no page for the view.",
  ]);
  expect(describeExcalidrawLosses(inputOf(design))).toEqual([
    "1 view is not shown, because Excalidraw has no pages.",
    "1 line label is moved to the middle of the line.",
    "1 label is exported without bold text or other formatting.",
    "1 link is left out, because Excalidraw has no views.",
  ]);
});

test("an import lists translucent shapes, but not rotated labels", () => {
  const warnings = ["1 translucent shape is drawn opaque, in a paler color."];
  expect(readDrawio(mxModel([mxVertex("a", "Lane", [0, 0], "horizontal=0;opacity=50")])).warnings).toEqual(warnings);
  const elements = [
    { id: "a", type: "rectangle", width: 90, height: 90, opacity: 50 },
    { id: "b", type: "text", text: "Lane", width: 40, height: 20, angle: Math.PI / 2 },
  ];
  expect(readExcalidraw(JSON.stringify({ type: "excalidraw", elements })).warnings).toEqual(warnings);
});

describe("an import resolves what the tool displays", () => {
  test("makes a group of a collapsed container", () => {
    const container = mxVertex("g", "Backend", [200, 0, 120, 30], "swimlane")
      .replace(" vertex=", ' collapsed="1" vertex=')
      .replace(
        'as="geometry"/>',
        'as="geometry"><mxRectangle width="400" height="200" as="alternateBounds"/></mxGeometry>',
      );
    const members = [mxVertex("a", "API", [20, 50], "", "g"), mxVertex("b", "Postgres", [240, 50], "", "g")];
    const lines = [mxEdge("ua", "u", "a"), mxEdge("ab", "a", "b")];
    const { nodes } = open(mxModel([mxVertex("u", "Users", [0, 0]), container, ...members, ...lines]));
    expect(kindDirectory.isContainer(nodes.get("backend")?.kind ?? "")).toBe(true);
    expect(nodes.get("backend")?.collapsed).toBe(true);
    expect([nodes.get("api")?.parent, nodes.get("postgres")?.parent]).toEqual(["backend", "backend"]);
  });

  test("turns anchors with a shape's direction", () => {
    const pipe = mxVertex("q", "Jobs", [200, 0, 120, 60], "shape=cylinder3;direction=south");
    const { lines } = readDrawio(mxModel([pipe, mxEdge("e", [0, 30], "q", "entryX=0.5;entryY=1")]));
    expect(lines[0]?.end.point?.x).toBeCloseTo(200);
    expect(lines[0]?.end.point?.y).toBeCloseTo(30);
  });

  test("turns a box by a quarter turn", () => {
    const bar = { id: "a", type: "rectangle", x: 0, y: 100, width: 240, height: 40, angle: Math.PI / 2 };
    const { shapes: turned } = readExcalidraw(JSON.stringify({ type: "excalidraw", elements: [bar] }));
    expect(turned[0]?.box).toEqual({ x: 100, y: 0, width: 40, height: 240 });
  });

  test("fills a placeholder from an ancestor", () => {
    const wrap = (id: string, attributes: string, parent: string): string =>
      `<object id="${id}" ${attributes}>${mxVertex("", "", [0, 0], "", parent)}</object>`;
    const cells = [wrap("g", 'label="Team" name="Orders"', "1"), wrap("a", 'label="%name% API" placeholders="1"', "g")];
    expect(readDrawio(mxModel(cells)).shapes.map(({ label }) => label)).toEqual(["Team", "Orders API"]);
  });
});
