import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import type { Design, Scenario } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import type { View } from "#src/core/design/views/view.ts";
import { indexById } from "#src/core/util/collections.ts";
import { printEmbeddedDesign } from "#src/io/outgoing-design.ts";
import { openFile } from "#tests/support/io/open-one-file.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { drawDesign } from "./draw-design.ts";
import { editDesign } from "./edit-design.ts";
import { type ExportOptions, exportDesign } from "./export-design.ts";

const model = withLayout(
  sketchFrom(`Shoppers (client) 100/s -> Cart (service) ~> Kafka ~> Mailer (worker)
Backend { Cart -> Store }`),
);
const note = { id: "why", type: "note", text: "At least once", position: { x: 0, y: 300 } } as const;
const design: Design = {
  ...model,
  views: indexById<View>([
    { id: "v1", name: "Order events", members: ["cart", "kafka"], annotations: [note] },
    { id: "v2", name: "Empty" },
  ]),
};

const draw = (view: string): string => drawDesign(design, { view, allNumbers: true });
const write = async (extension: string, options: ExportOptions = {}): Promise<string> =>
  String(await exportDesign(design, extension, options, { renderImage: async () => "", writePdf: async () => "" }));
const pagesOf = (xml: string): readonly string[] => xml.match(/<diagram .*?<\/diagram>/gs) ?? [];

function expectWholeDesign(text: string): void {
  const read = openFile("a", new TextEncoder().encode(text), kindDirectory);
  expect(read.ok && printDesignFile(read.value)).toBe(printEmbeddedDesign(design));
}

test("draws a view with its title, notes, outside connections, and the traffic of a hidden client", () => {
  const svg = draw("Order events");
  for (const text of ["Order events, 2 of 5 components", "At least once", ">+2<", ">+1<", "outside this view"])
    expect(svg).toContain(text);
  expect(svg).toMatch(/Cart,[^<]* 100\sreq\/s/);
  expect(svg).not.toMatch(/>(?:Shoppers|Mailer|Store)</);
  expectWholeDesign(drawDesign(design, { view: "v1", embedDesign: true }));
});

test("a collapsed group counts the traffic from outside the view", () => {
  const view: View = { id: "v", members: ["backend"], nodes: [{ id: "backend", collapsed: true }] };
  expect(drawDesign({ ...model, views: indexById([view]) }, { view: "v" })).toMatch(/100\sreq\/s in/);
});

test("a view mentions a hidden bottleneck without its name, and a group's card counts its hidden members and held-back demand", () => {
  const overloaded = sketchFrom(
    "Shoppers (client) 90000/s -> Front (service) x1 -> Cart (service)\nBackend { Cart -> Store }",
  );
  const view: View = { id: "v", members: ["cart"], nodes: [{ id: "backend", collapsed: true }] };
  const svg = drawDesign({ ...overloaded, views: indexById([view]) }, { view: "v" });
  expect(svg.replace(/\s*<.*?>\s*/g, " ")).toMatch(/bottleneck\s+is\s+outside\s+this\s+view/);
  expect(svg).not.toContain("Front");
  expect(svg).toMatch(/1 of 2\scomponents/);
  expect(svg).toMatch(/90(?:,000|k)\sreq\/s in/);
});

test("a view doesn't name a hidden component that a card waits for", () => {
  const blocked = sketchFrom("users writes 400/s -> sqs -> worker -> ses (limit 14/s)");
  const drawView = (members: string[]) =>
    drawDesign({ ...blocked, views: indexById([{ id: "v", members }]) }, { view: "v", allNumbers: true });
  expect(drawView(["worker", "amazon-ses"])).toMatch(/waits for Amazon/i);
  expect(drawView(["worker"])).not.toContain("Amazon");
});

test("finds a view by name or ID in any letter case, and lists the choices otherwise", () => {
  expect(draw("ORDER EVENTS")).toBe(draw("V1"));
  expect(draw("everything")).toBe(drawDesign(model, { allNumbers: true }));
  expect(draw("empty")).not.toMatch(/NaN|Infinity/);
  expect(() => draw("billing")).toThrow('"Everything", "Order events", "Empty"');
  expect(() => drawDesign(design, { view: "v1", focus: "cart" })).toThrow("can't be combined with view");
});

test("a draw.io file has a page per view, and imports whole in any page order", async () => {
  const xml = await write(".drawio", { embedDesign: true });
  const pages = pagesOf(xml);
  expect(pages.map((page) => /name="(.*?)"/.exec(page)?.[1])).toEqual(["Everything", "Order events", "Empty"]);
  expect(pages[1]?.match(/edge="1"/g)).toHaveLength(1);
  expect(pages[1]).toContain("+2 outside");
  expectWholeDesign(xml);
  expectWholeDesign(`<mxfile>${pages.toReversed().join("")}</mxfile>`);
});

test.each(["v1", "Everything"])("a draw.io file of only %s imports whole", async (view) => {
  const xml = await write(".drawio", { view, embedDesign: true });
  expect(pagesOf(xml)).toHaveLength(1);
  expectWholeDesign(xml);
});

test.each([".drawio", ".excalidraw"])("a %s file without the design imports as a drawing", async (extension) => {
  const text = await write(extension);
  expect(text).not.toMatch(/plimsoll(?:File)?"?[=:]/);
  const read = openFile(`a${extension}`, new TextEncoder().encode(text), kindDirectory);
  const { nodes, edges } = read.ok ? read.value : expect.unreachable();
  expect([...nodes.values()].map(({ name }) => name).sort()).toEqual(
    [...design.nodes.values()].map(({ name }) => name).sort(),
  );
  expect(edges.size).toBe(design.edges.size);
});

test("refuses to embed the design in a format that can't have it", async () => {
  await expect(write(".mmd", { embedDesign: true })).rejects.toThrow("doesn't apply to .mmd");
});

test("a report ends with the views that have content", async () => {
  const [main, ...views] = (await write(".md")).split("## View: ");
  expect(main).toContain("## Assumptions");
  expect(views).toEqual([expect.stringMatching(/^Order events.*mermaid.*Kafka.*Cart/s)]);
  expect(views[0]).not.toContain("Mailer");
  expectWholeDesign(await write(".html", { embedDesign: true }));
});

test("an edit keeps the views, without the components that it removes", () => {
  const { views } = editDesign(design, { text: "Cart -> Redis", remove: ["Kafka"] }).design;
  expect([...views.values()]).toMatchObject([{ members: ["cart"], annotations: [note] }, { name: "Empty" }]);
});

test("an image of a question's view shows its answer", () => {
  const scenarios = indexById<Scenario>([{ id: "q", effects: [{ type: "down", target: "store", forMs: 60_000 }] }]);
  const views = indexById<View>([{ id: "v", members: ["cart", "store"], scenario: "q" }]);
  const svg = drawDesign({ ...model, scenarios, views }, { view: "v" });
  expect(svg.replace(/\s*<.*?>\s*/g, " ")).toMatch(/What\s+if:\s+Store/);
  expect(svg).toContain(">Down<");
});
