import { describe, expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { mapValues } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { printEmbeddedDesign } from "#src/io/outgoing-design.ts";
import { mxEdge, mxModel, mxVertex } from "#tests/support/io/drawing-fixtures.ts";
import { importText } from "#tests/support/io/import-text.ts";
import { openFile } from "#tests/support/io/open-one-file.ts";
import { writeDrawio } from "../../formats/drawio/write.ts";
import { writeExcalidraw } from "../../formats/excalidraw/write.ts";
import { allLogos } from "../../logos/all-logos.ts";
import { renderSvg } from "../../svg/render-svg.ts";

/** With this font size, one pixel becomes one canvas unit. */
const html = "html=1;whiteSpace=wrap;fontSize=16;";

function importLabel(label: string, style = "", width = 200): Design {
  const others = [1, 2].map((row) => mxVertex(`other${row}`, "-", [0, 300 * row], html));
  const cells = [mxVertex("a", label, [0, 0, width, 100], html + style), ...others];
  return importText("a.drawio", mxModel(cells)).design;
}

const svgOf = (design: Design): string => renderSvg(design, catalog, null, { theme: "light", isSketch: true });

function runsOf(design: Design) {
  const runs = [...svgOf(design).matchAll(/<text([^>]*)>([^<]+)/g)].map(([, attributes = "", text = ""]) => {
    const read = (name: string): string | undefined => new RegExp(` ${name}="([^"]+)"`).exec(attributes)?.[1];
    const width = Number(read("textLength"));
    const left = Number(read("x")) - (read("text-anchor") === "middle" ? width / 2 : 0);
    const font = { size: Number(read("font-size")), isBold: read("font-weight") === "600", color: read("fill") };
    return { text, left, width, y: Number(read("y")), ...font };
  });
  return runs.filter(({ text }) => text !== "-");
}

const textsOf = (design: Design): string[] => runsOf(design).map(({ text }) => text);
const near = (length: number): unknown => expect.closeTo(length, -0.3);

describe("draw.io", () => {
  test.each([
    // "Order history" is 92.5 px wide in Helvetica, and a label is 2 px narrower than its shape.
    ["Order history", 95, ["Order history"]],
    ["Order history", 94, ["Order", "history"]],
    ["order-history", 60, ["order-", "history"]],
  ])("wraps %j in a shape of %d px as Helvetica does", (label, width, lines) => {
    expect(textsOf(importLabel(label, "", width))).toEqual(lines);
  });

  test("keeps each font of a label, and of an icon's caption", () => {
    const label = 'Jobs <b>v2</b><br><font color="#999999" style="font-size: 8px">Cloud Run</font>';
    const fonts = [
      { text: "Jobs", size: 16, isBold: false, color: "#000000" },
      { text: "v2", size: 16, isBold: true, color: "#000000" },
      { text: "Cloud Run", size: 8, isBold: false, color: "#999999" },
    ];
    expect(runsOf(importLabel(label))).toMatchObject(fonts);
    const beside = "shape=mxgraph.aws4.lambda;labelPosition=right;align=left;spacingLeft=5";
    const caption = runsOf(importLabel(label, beside, 100));
    expect(caption).toMatchObject(fonts);
    expect(caption[0]?.left).toEqual(near(107));
  });

  test("gives a long line its width in Helvetica", () => {
    expect(runsOf(importLabel("0".repeat(28), "", 400))[0]?.width).toEqual(near(28 * 0.556 * 16));
  });

  test("centers each block of a centered label", () => {
    const runs = runsOf(importLabel("Web application<div>Java</div>"));
    expect(runs.map(({ left, width }) => left + width / 2)).toEqual([near(100), near(100)]);
  });

  test("indents a list, and hangs its bullets", () => {
    const [bullet, first, second] = runsOf(
      importLabel("<ul><li>Retries requests indefinitely</li></ul>", "align=left"),
    );
    expect([first, second]).toMatchObject([{ text: "Retries requests", left: near(42) }, { left: near(42) }]);
    expect(bullet).toMatchObject({ text: "•", y: first?.y });
    expect(bullet?.left).toBeLessThan(35);
  });

  test("aligns the columns of a table", () => {
    const rows = "<tr><td>id</td><td>uuid</td></tr><tr><td>customer</td><td>text</td></tr>";
    const [id, uuid, customer, text] = runsOf(importLabel(`<table border="1">${rows}</table>`, "align=left"));
    expect([uuid?.y, uuid?.left, customer?.left]).toEqual([id?.y, text?.left, id?.left]);
    expect(customer?.y).toBeGreaterThan(required(id, "a cell").y + 16);
  });

  test("turns the title of a vertical swimlane, at its left edge", () => {
    const svg = svgOf(importLabel("Lane", "swimlane;horizontal=0;startSize=30"));
    const [, x, y] = /rotate\(-90 ([\d.]+) ([\d.]+)\)"><text[^>]*>Lane/.exec(svg) ?? [];
    expect([Number(x), Number(y)]).toEqual([near(15), near(50)]);
  });

  test("turns a line's label, and keeps its fonts", () => {
    const line = mxEdge("line", "a", "b", `${html}horizontal=0`, "reads &lt;b>rows&lt;/b>");
    const cells = [mxVertex("a", "API", [0, 0]), mxVertex("b", "Postgres", [0, 300]), line];
    const svg = svgOf(importText("a.drawio", mxModel(cells)).design);
    expect(svg).toMatch(/rotate\(-90 [^>]*><text[^>]*>reads<\/text><text[^>]*font-weight="600"[^>]*>rows/);
  });

  test("lays out a text again after an edit, or if its box gets too narrow", () => {
    const design = importLabel("one <b>two</b> three four five six seven", "", 120);
    const change = (fields: object): Design => ({
      ...design,
      annotations: mapValues(design.annotations, (item) => (item.text === "-" ? item : { ...item, ...fields })),
    });
    expect(textsOf(change({ text: "one two" }))).toEqual(["one two"]);
    expect(textsOf(change({ size: { width: 20, height: 100 } }))).toHaveLength(7);
  });

  test("reads deeply nested tables", () => {
    expect(textsOf(importLabel(`${"<table><tr><td>".repeat(500)}deep`))).toEqual(["deep"]);
  });

  test.each([
    [writeDrawio, /font-style:italic.*horizontal=0/],
    [writeExcalidraw, /"angle": 4\.71/],
  ])("exports rotated and formatted text, and imports it again", (write, pattern) => {
    const design = importLabel("Public <i>zone</i><br><b>A</b>", "horizontal=0");
    const written = write({ design, report: null, logos: allLogos, embedDesign: true });
    expect(written).toMatch(pattern);
    const read = openFile("a", new TextEncoder().encode(written), kindDirectory);
    expect(read.ok && printDesignFile(read.value)).toBe(printEmbeddedDesign(design));
  });
});

test("keeps the width and the line height of an Excalidraw text", () => {
  const fields = { text: "Order history\nAPI", fontSize: 16, fontFamily: 5, lineHeight: 1.5 };
  const elements = [{ id: "a", type: "text", x: 0, y: 0, width: 108, height: 48, ...fields }];
  const { design } = importText("a.excalidraw", JSON.stringify({ type: "excalidraw", elements }));
  const [first, second] = runsOf(design);
  expect(first?.width).toEqual(near(108));
  expect(second?.y).toEqual(near(required(first, "a line").y + 24));
});
