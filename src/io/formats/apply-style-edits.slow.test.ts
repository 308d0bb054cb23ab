import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { palettes, swatchOf } from "#src/analysis/appearance/palette.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { styleValues } from "#src/core/design/style/style.ts";
import { outgoingIds } from "#src/io/outgoing/outgoing-ids.ts";
import { outgoingDesign, printEmbeddedDesign } from "#src/io/outgoing-design.ts";
import { styledDesigns, whiteboardDesign } from "#tests/support/design/styled-designs.ts";
import { mxEdge, mxModel, mxVertex } from "#tests/support/io/drawing-fixtures.ts";
import { openFile } from "#tests/support/io/open-one-file.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { writeCompose } from "./compose/write.ts";
import { nearestColor } from "./drawing/nearest-color.ts";
import { writeDrawio } from "./drawio/write.ts";
import { writeExcalidraw } from "./excalidraw/write.ts";
import { writeMermaid } from "./mermaid/write.ts";
import { writeStructurizr } from "./structurizr/write.ts";

function open(text: string): Design {
  const read = openFile("a", new TextEncoder().encode(text), kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

const design = whiteboardDesign();
const input = { design, report: null, embedDesign: true };
const newId = (id: string): string => outgoingIds(design).get(id) ?? id;

describe.each([
  ["draw.io", writeDrawio, /plimsoll="[^"]*"/g],
  ["Excalidraw", writeExcalidraw, /"customData": \{.*?\n {6}\}/gs],
])("%s", (_, write, embeddedData) => {
  test("restores a design with any styles exactly", async () => {
    await fc.assert(
      fc.property(styledDesigns(design), (styled) => {
        expect(printDesignFile(open(write({ ...input, design: styled })))).toBe(printEmbeddedDesign(styled));
      }),
      { seed: 1, numRuns: bySize({ small: 5, full: 20 }), examples: [[design]], endOnFailure: true },
    );
  });

  test.each([
    ["nodes", "booking", { highlight: "teal", size: { width: 170, height: 200 }, description: "Sells" }],
    ["nodes", "orders", { highlight: undefined }],
    ["nodes", "vpc", { highlight: "grey", dash: "dotted" }],
    ["nodes", "check", { shape: "rectangle", textSize: "large", align: "right", dash: "dashed" }],
    ["edges", "order", { heads: "none", weight: "medium", dash: "dashed", color: "grey", textSize: "large" }],
    ["edges", "send", { heads: "both", dash: "solid", line: "straight", targetSide: "top" }],
    ["annotations", "title", { colour: "red", align: "center" }],
    ["annotations", "hint", { colour: "violet", textSize: "medium", size: { width: 240, height: 70 } }],
    ["annotations", "frame", { colour: "blue", dash: "solid" }],
    [
      "annotations",
      "loose",
      {
        line: "curved",
        weight: "thick",
        ends: [
          { x: 0, y: 0 },
          { x: 90, y: 40 },
        ],
      },
    ],
  ] as const)("reads edits to %s.%s from the tool's own properties", (table, id, edits) => {
    const wanted = { ...design[table].get(id), ...edits };
    const edited = { ...design, [table]: new Map<string, object>(design[table]).set(id, wanted) };
    // The edited drawing gets the original's embedded data.
    const original = [...(write(input).match(embeddedData) ?? [])];
    expect(original.length).toBeGreaterThanOrEqual(20);
    const text = write({ ...input, design: edited }).replace(embeddedData, () => original.shift() ?? "");
    expect(open(text)[table].get(newId(id))).toEqual(
      outgoingDesign(edited as Design, { type: "embedded" })[table].get(newId(id)),
    );
  });

  test("keeps the formatting of the lines that weren't edited", () => {
    const visible = new RegExp(`${embeddedData.source}|(twice|Floor)`, "gs");
    const { annotations } = open(write(input).replace(visible, (data, word) => (word ? "again" : data)));
    expect(annotations.get(newId("goals"))?.text).toBe(
      design.annotations.get("goals")?.text?.replace("twice", "again"),
    );
    expect(annotations.get(newId("prices"))?.text).toMatch(
      /^\| Seat \| Price \|\n\|-\|-\|\nagain +\| \$90[ |]*\n\| Balcony/,
    );
  });

  test("shows step numbers, their legend, and descriptions", () => {
    const shown = write(input).replace(embeddedData, "");
    for (const text of ["(1) Buy", "Purchase", "Takes payments", "• No seat"]) expect(shown).toContain(text);
    expect(shown).not.toContain("**");
  });
});

test("draw.io gets a user's HTML as text, and returns a moved label", () => {
  const text = writeDrawio(input);
  expect(text).toContain("&amp;lt;i&amp;gt;under");
  expect(open(text.replace('x="-0.4"', 'x="0.5"')).edges.get(newId("order"))?.labelAt).toBe(0.75);
});

test("maps colors to the nearest hue, and defaults to none", () => {
  for (const color of styleValues.color)
    expect(Object.values(swatchOf(color, palettes.light)).map(nearestColor)).toEqual([color, color]);
  const drawio = ["#F5F5F5", "#f8cecc", "#ffe6cc", "#fff2cc", "#d5e8d4", "#b0e3e6", "#dae8fc", "#e1d5e7"];
  const excalidraw = ["#e9ecef", "#ffc9c9", "#f08c00", "#ffec99", "#b2f2bb", "#0c8599", "#a5d8ff", "#6741d9"];
  for (const presets of [drawio, excalidraw]) expect(presets.map(nearestColor)).toEqual(styleValues.color);
  const defaults = ["#fff", "#1e1e1e", "#232F3E", "none", "transparent", palettes.light.dataTint, 7];
  expect(defaults.filter(nearestColor)).toEqual([]);
});

test("another author's drawing keeps its styles, but not its icon colors", () => {
  const { nodes, edges } = open(
    mxModel([
      mxVertex("a", "API", [0, 0, 60, 30], "ellipse;fillColor=#f8cecc"),
      mxVertex("b", "Orders", [200, 0, 60, 60], "shape=mxgraph.aws4.rds;fillColor=#3334B9"),
      mxVertex("c", "Worker", [200, 200, 60, 30]),
      mxEdge("ab", "a", "b", "strokeColor=#0000FF;strokeWidth=4;curved=1;startArrow=block"),
      mxEdge("ac", "a", "c", "dashed=1"),
    ]),
  );
  expect([...nodes.values()].map(({ highlight }) => highlight)).toEqual(["red", undefined, undefined]);
  const [call, message] = edges.values();
  expect(call).toMatchObject({ color: "blue", weight: "thick", line: "straight", heads: "both" });
  expect(Object.keys(message ?? {}).filter((key) => key in styleValues)).toEqual(["line", "dash"]);
});

test("Mermaid draws shapes and keeps call modes, and deployment formats omit shapes", () => {
  const chart = writeMermaid(design, catalog, null);
  for (const text of ['n5{"Cache"}', 'n6((" "))', 'n2 -->|"(2)"| n3', "n2 --> n5"]) expect(chart).toContain(text);
  const { nodes, edges } = open(chart ?? "");
  expect([...nodes.values()].flatMap(({ shape }) => shape ?? [])).toEqual(["diamond", "ellipse"]);
  expect([...edges.values()].filter(({ drawnOnly }) => drawnOnly)).toHaveLength(2);
  for (const write of [writeCompose, writeStructurizr]) expect(write(input)).not.toMatch(/check|n5|Yes/);
});
