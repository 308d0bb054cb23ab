import { createRequire } from "node:module";
import { chromium } from "playwright";
import { afterAll, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { visibleSubset } from "#src/core/design/views/view.ts";
import { allDiagrams } from "#src/io/all-diagrams.ts";
import { writeDrawio } from "#src/io/formats/drawio/write.ts";
import { writeMermaid } from "#src/io/formats/mermaid/write.ts";
import { writeMermaidSequence } from "#src/io/formats/mermaid/write-mermaid-sequence.ts";
import { outgoingIds } from "#src/io/outgoing/outgoing-ids.ts";
import { outgoingDesign } from "#src/io/outgoing-design.ts";
import { whiteboardDesign } from "#tests/support/design/styled-designs.ts";
import { exportTestDesigns, hostileDesign, hostileNames, reportOf } from "#tests/support/io/sample-designs.ts";
import { awkwardNames, designNamed, sequenceOf, sequenceTestDesigns } from "#tests/support/sequences.ts";
import { provideBrowser } from "../support/browser.mjs";
import { stripWhitespace } from "./read-pdf.ts";

const require = createRequire(import.meta.url);

declare const mermaid: {
  parse(text: string): Promise<unknown>;
  render(id: string, text: string): Promise<{ svg: string }>;
};

interface MxCell {
  readonly id: string;
  readonly parent: MxCell;
  readonly source: MxCell | null;
  readonly target: MxCell | null;
  readonly value: Element;
  readonly vertex: boolean;
  readonly edge: boolean;
}

declare const mxUtils: { parseXml(text: string): XMLDocument };
declare const mxCodec: new (
  document: XMLDocument,
) => { decode(node: Element | null): { cells: Record<string, MxCell> } };

declare const mxGraph: new (
  container: Element,
  model: object,
) => {
  view: { getState(cell: MxCell): { shape: { node: Element } } };
};

const browser = await chromium.launch({ executablePath: await provideBrowser() });
afterAll(() => browser.close());
const page = await browser.newPage({ offline: true });

const directives = ['%%{init: {"theme":"dark"}}%%', "fa:fa-user icon", "$$x^2$$", "*a* and **b**"];
const everyKind: Design = { ...emptyDesign(), nodes: new Map([...catalog.keys()].map((id) => [id, { id, kind: id }])) };

test("Mermaid parses every exported flowchart and renders unusual names unchanged", async () => {
  await page.addScriptTag({ path: require.resolve("@mermaid-js/tiny/dist/mermaid.tiny.js") });
  for (const design of [...(await exportTestDesigns()), ...directives.map((name) => hostileDesign(name)), everyKind]) {
    const flowchart = writeMermaid(design, catalog, reportOf(design)) ?? "";
    await page.evaluate((text) => mermaid.parse(text), flowchart);
    if (design.nodes.size > 4) continue;
    const labels = await page.evaluate(async (text) => {
      const rendered = new DOMParser().parseFromString((await mermaid.render("drawn", text)).svg, "text/html");
      for (const lineBreak of rendered.querySelectorAll("br")) lineBreak.replaceWith("\n");
      return [...rendered.querySelectorAll(".node")].map(({ textContent }) =>
        textContent.replace(/\n\[.*\]\s*$|\u2060/g, ""),
      );
    }, flowchart);
    const names = [...design.nodes.values()].flatMap(({ kind, name = "" }) =>
      catalog.get(kind)?.isContainer ? [] : name,
    );
    expect.soft(labels.map(stripWhitespace)).toEqual(names.map(stripWhitespace));
  }
});

test("Mermaid parses every exported sequence and renders unusual names unchanged", async () => {
  await page.addScriptTag({ path: require.resolve("@mermaid-js/tiny/dist/mermaid.tiny.js") });
  for (const design of await sequenceTestDesigns())
    for (const id of design.journeys.keys())
      await page.evaluate((text) => mermaid.parse(text), writeMermaidSequence(design, sequenceOf(design, id)));
  for (const name of [...awkwardNames, ...hostileNames, ...directives]) {
    const design = designNamed(name);
    const texts = await page.evaluate(
      async (text) => {
        const rendered = new DOMParser().parseFromString((await mermaid.render("drawn", text)).svg, "text/html");
        return ["text.actor-box", ".messageText"].map(
          (selector) => rendered.querySelector(selector)?.textContent ?? "",
        );
      },
      writeMermaidSequence(design, sequenceOf(design)),
    );
    expect.soft(texts.map(stripWhitespace)).toEqual([name, name].map(stripWhitespace));
  }
});

test("mxGraph, the engine of draw.io, decodes every shape, zone, and connection", async () => {
  await page.evaluate(() => Object.assign(window, { mxLoadResources: false, mxLoadStylesheets: false }));
  await page.addScriptTag({ path: require.resolve("mxgraph/javascript/mxClient.min.js") });
  for (const design of await exportTestDesigns()) {
    // Like draw.io, this parses each page as its own document, because IDs are unique only within a page.
    const pages = writeDrawio({ design, report: null, embedDesign: true }).match(/<diagram .*?<\/diagram>/gs) ?? [];
    const decoded = await page.evaluate(
      (texts) =>
        texts.map((text) => {
          const xml = mxUtils.parseXml(text);
          const cells = Object.values(new mxCodec(xml).decode(xml.querySelector("mxGraphModel")).cells);
          const recordOf = (cell: MxCell | null) => JSON.parse(cell?.value?.getAttribute("plimsoll") ?? "{}");
          const idOf = (cell: MxCell | null) => recordOf(cell).id;
          // draw.io parses a tooltip as HTML.
          const hasTextTooltip = ({ value }: MxCell) => /^[^<]+$/.test(value.getAttribute("tooltip") ?? "");
          const shown = cells.filter((cell) => (recordOf(cell).source || recordOf(cell).kind) && hasTextTooltip(cell));
          return shown
            .map((cell) =>
              cell.edge ? `${idOf(cell.source)} -> ${idOf(cell.target)}` : `${idOf(cell)} in ${idOf(cell.parent)}`,
            )
            .sort();
        }),
      [...pages],
    );
    const expected = allDiagrams(outgoingDesign(design, { type: "embedded" }))
      .map(visibleSubset)
      .map(({ nodes, edges }) =>
        [
          ...[...nodes.values()].map(({ id, parent }) => `${id} in ${parent}`),
          ...[...edges.values()].map(({ source, target }) => `${source} -> ${target}`),
        ].sort(),
      );
    expect.soft(decoded, design.name).toEqual(expected);
  }
});

test("mxGraph draws the exported styles", async () => {
  await page.evaluate(() => Object.assign(window, { mxLoadResources: false, mxLoadStylesheets: false }));
  await page.addScriptTag({ path: require.resolve("mxgraph/javascript/mxClient.min.js") });
  const drawn = await page.evaluate(
    (text) => {
      const xml = mxUtils.parseXml(text);
      const model = new mxCodec(xml).decode(xml.querySelector("mxGraphModel"));
      const { view } = new mxGraph(document.body.appendChild(document.createElement("div")), model);
      const cells = Object.values(model.cells).filter(({ vertex, edge }) => vertex || edge);
      return Object.fromEntries(
        cells.map((cell) => [
          JSON.parse(cell.value.getAttribute("plimsoll") ?? "").id,
          view.getState(cell).shape.node.outerHTML,
        ]),
      );
    },
    writeDrawio({ design: whiteboardDesign(), report: null, embedDesign: true }),
  );
  const ids = outgoingIds(whiteboardDesign());
  const drawnAs = (id: string) => drawn[ids.get(id) ?? id];
  expect(drawnAs("save")).toMatch(/ Q [^>]*stroke="#b8173a"[^>]*stroke-dasharray/);
  expect(drawnAs("order").match(/ Z"[^>]*stroke-width="3.5"/g)).toHaveLength(2);
  expect(drawnAs("done")).toMatch(/<ellipse [^>]*stroke-dasharray/);
  expect(drawnAs("vpc")).toContain('fill="#dcf3e2"');
  expect(drawnAs("loose")).toContain('d="M 0 220 L');
});
