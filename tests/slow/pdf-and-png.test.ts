import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { computeScalingPlan } from "#src/analysis/planning/scaling/plan-scaling.ts";
import { unwrapOrThrow } from "#src/api/design-error.ts";
import { analysisOf, reportContextOf } from "#src/api/results.ts";
import { loadFontsFor } from "#src/cli/render/fonts.ts";
import { writePdf } from "#src/cli/render/pdf.ts";
import { writePng } from "#src/cli/render/png.ts";
import { renderImage } from "#src/cli/render-command.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { outgoingDesign } from "#src/io/outgoing-design.ts";
import { buildReport } from "#src/io/report/build-report.ts";
import { heading, list, type ReportDocument, table } from "#src/io/report/document.ts";
import { type PaperSize, pageMargins } from "#src/io/report/page-layout.ts";
import type { ReportContext } from "#src/io/report/report-context.ts";
import { writeHtml } from "#src/io/report/write-html.ts";
import { writeMarkdown } from "#src/io/report/write-markdown.ts";
import { svgText } from "#src/io/svg/svg-text.ts";
import { templates } from "#src/io/templates/templates.ts";
import { openFile } from "#tests/support/io/open-one-file.ts";
import { contextOf, contextWithOutages } from "#tests/support/io/report.ts";
import { hostileDesign, hostileNames, manyScriptsDesign, templateDesign } from "#tests/support/io/sample-designs.ts";
import { realisticDesigns } from "../support/realistic/realistic-designs.ts";
import { bySize, range, sampleOf } from "../support/sample-size.ts";
import { readPdf, stripWhitespace } from "./read-pdf.ts";

beforeEach(() => void vi.spyOn(process.stderr, "write").mockReturnValue(true));
afterEach(() => vi.restoreAllMocks());

/** Returns the visible text of report blocks. */
function textsOf(value: unknown): readonly string[] {
  if (typeof value === "string") return [value];
  const hiddenKeys = [
    "type",
    "id",
    "as",
    "kind",
    "tone",
    "color",
    "svg",
    "flowchart",
    "mermaid",
    "inlineNote",
    "alt",
    "name",
    "anchor",
    "anchors",
    "data",
    "page",
    "toneLabel",
    "metric",
    "metricTitle",
    "nodes",
    "edges",
  ];
  // A table's label is its name for screen readers in the editor.
  if (value instanceof Object && "columns" in value) hiddenKeys.push("label");
  return Object.entries(value ?? {}).flatMap(([key, inner]) => (hiddenKeys.includes(key) ? [] : textsOf(inner)));
}

const alphanumerics = (text: string) =>
  stripWhitespace(text)
    .replace(/[^\p{L}\p{N}]/gu, "")
    .toLowerCase();

/** Returns the document text that is missing from each output format. */
async function findMissingText(document: ReportDocument, pages: readonly string[]) {
  const outputs = {
    // Removes the footer, because a sentence can continue on the next page.
    pdf: pages.map((page) => stripWhitespace(page.replace(/.*Page \d+ of \d+$/, ""))).join(""),
    html: (await writeHtml(document)).replace(/<[^>]*>|&#?\w+;/g, ""),
    markdown: writeMarkdown(document),
  };
  const texts = textsOf(document.blocks);
  return Object.entries(outputs).flatMap(([format, text]) => {
    const all = alphanumerics(text);
    // Skips non-European scripts, because PDF.js returns right-to-left text in visual order and Japanese fonts vary by
    // machine.
    const pieces =
      format === "pdf" ? texts.flatMap((fragment) => fragment.split(/[^\0-\u058f\u2000-\u2bff]+/u)) : texts;
    return pieces
      .filter((fragment) => !all.includes(alphanumerics(fragment)))
      .map((fragment) => `${format}: ${fragment}`);
  });
}

/** Measures each page's smallest font size in points, the empty fraction below its content, and its broken units. */
async function measurePages({ pdf }: Awaited<ReturnType<typeof readPdf>>) {
  const pages = await Promise.all(range(pdf.numPages).map((index) => pdf.getPage(index + 1)));
  return Promise.all(
    pages.map(async (page) => {
      const texts = (await page.getTextContent()).items.flatMap((item) =>
        "str" in item && item.str.trim() !== "" ? item : [],
      );
      const baselines = texts.map(({ transform }) => Number(transform[5])).filter((y) => y > pageMargins.bottom);
      return {
        size: page.view.slice(2).map(Math.round),
        minFontSize: Math.min(...texts.map(({ transform }) => Math.hypot(transform[2], transform[3]))),
        emptyFraction: Math.min(...baselines) / (page.view[3] ?? 0),
        brokenUnits: texts.filter(({ str }) => /(?:\d|req)\/$/.test(str)).map(({ str }) => str),
      };
    }),
  );
}

async function expectFourPages(document: ReportDocument, paper: PaperSize) {
  const read = await readPdf(await writePdf(document, { paper }));
  const hasDiagramPage = document.blocks.some(
    (block) => block.type === "pictures" && block.items[0]?.page !== undefined,
  );
  if (hasDiagramPage) expect.soft(read.pages[1], document.title).toMatch(/^Diagram/);
  const pages = (await measurePages(read)).filter((_, index) => !hasDiagramPage || index !== 1);
  const name = `${document.title} on ${paper}`;
  expect.soft(pages.length, name).toBeLessThanOrEqual(4);
  expect.soft(pages[0]?.size, name).toEqual({ a4: [595, 842], letter: [612, 792] }[paper]);
  expect.soft(Math.min(...pages.map(({ minFontSize }) => minFontSize)), name).toBeGreaterThanOrEqual(6.995);
  expect.soft(Math.max(0, ...pages.slice(0, -1).map(({ emptyFraction }) => emptyFraction)), name).toBeLessThan(1 / 3);
  expect
    .soft(
      pages.flatMap(({ brokenUnits }) => brokenUnits),
      name,
    )
    .toEqual([]);
  const actions =
    document.blocks[document.blocks.findIndex((block) => block.type === "heading" && block.id === "top-actions") + 1];
  for (const text of textsOf(actions))
    expect.soft(alphanumerics(read.pages[0] ?? ""), name).toContain(alphanumerics(text));
  return read.pages;
}

const contexts = new Map<string, ReportContext>();

async function templateContext(id: string): Promise<ReportContext> {
  const context = contexts.get(id) ?? reportContextOf(await templateDesign(id), { date: "2026-12-22" });
  contexts.set(id, context);
  return context;
}

test.each(bySize({ small: ["microservices-platform"], full: templates.map(({ id }) => id) }))(
  "the report for %s has at most four filled pages, no text below 7 pt, and its actions on page one",
  async (id) => {
    const context = await templateContext(id);
    const document = buildReport({ ...context, design: { ...context.design, views: new Map() } });
    await expectFourPages(document, "a4");
    expect(await findMissingText(document, await expectFourPages(document, "letter"))).toEqual([]);
  },
);

test.each(bySize({ small: realisticDesigns.filter(({ id }) => id === "food"), full: realisticDesigns }))(
  "the report for $id has at most four filled pages besides its diagram",
  async ({ open }) => {
    const document = buildReport(reportContextOf(open(), { date: "2026-12-22" }));
    await expectFourPages(document, "a4");
    await expectFourPages(document, "letter");
  },
);

test("a report ends with its views, each on the page of its title, with no text below 7 pt", async () => {
  const context = await templateContext("microservices-platform");
  const read = await readPdf(await writePdf(buildReport(context), { paper: "letter" }));
  const sections = read.pages.flatMap((page) => page.split("View:").slice(1));
  expect(sections).toEqual([...context.design.views].map(() => expect.stringContaining("outside this view")));
  expect(read.pages.at(-1)).toContain("View:");
  for (const { minFontSize } of await measurePages(read)) expect(minFontSize).toBeGreaterThanOrEqual(6.995);
});

test("a report with long names, many journeys, long goals, and a long scaling plan fits on four pages", async () => {
  const { design, report: _, ...context } = await templateContext("microservices-platform");
  const scalingPlan = unwrapOrThrow(computeScalingPlan(design, context.catalog, {}));
  const long = (name = "") => `${name} of the regional order fulfillment and inventory reconciliation platform`;
  const journeys = [...design.journeys.values()].flatMap((journey) =>
    range(4).map((index) => ({
      ...journey,
      id: journey.id + "-".repeat(index),
      name: long(`${journey.name} ${index}`),
    })),
  );
  const crowded = {
    ...design,
    views: new Map(),
    about: {
      summary: long().repeat(20),
      goals: range(50).map(() => long()),
      openQuestions: range(50).map(() => long()),
    },
    nodes: new Map([...design.nodes].map(([id, node]) => [id, { ...node, name: long(node.name) }])),
    journeys: new Map(journeys.map((journey) => [journey.id, journey])),
  };
  const steps = range(12).flatMap(() => scalingPlan.steps.map((step) => ({ ...step, design: crowded })));
  const action = { title: long("Add a standby"), outcome: long(long()), monthlyCost: 120, riskKeys: [], edit: {} };
  const results = { ...context, scalingPlan: { ...scalingPlan, steps }, actions: [action, action, action] };
  const report = analysisOf(crowded, {}, { withFlows: true });
  const pages = await expectFourPages(buildReport(contextOf(crowded, { ...results, report })), "letter");
  expect(stripWhitespace(pages.join(""))).toMatch(/Risks.*Scalingplan.*tosee\d+moresteps/);
});

test("PDF, HTML, and Markdown have the same text for designs with unusual names", async () => {
  for (const design of sampleOf([manyScriptsDesign(), ...hostileNames.map(hostileDesign)], 16)) {
    const document = buildReport(contextOf(design));
    const { pages } = await readPdf(await writePdf(document));
    expect.soft(await findMissingText(document, pages), design.name).toEqual([]);
  }
});

test("the full PDF has tags, an outline, page numbers, and links, and the same text as HTML and Markdown", async () => {
  const design = await templateDesign("url-shortener");
  const designFile = printDesignFile(design);
  const document = buildReport({ ...contextWithOutages(design), designFile }, { isFull: true });
  const read = await readPdf(await writePdf(document));
  const { pdf, pages } = read;
  for (const { minFontSize } of await measurePages(read)) expect(minFontSize).toBeGreaterThanOrEqual(6.995);
  expect(await (await pdf.getPage(1)).getStructTree()).toMatchObject({
    role: "Root",
    children: [{ role: "Document" }],
  });
  const [top] = await pdf.getOutline();
  const sections = document.blocks.flatMap((block) =>
    block.type === "heading" && block.level === 2 ? block.text : [],
  );
  expect(top?.items.map(({ title }) => title).slice(0, sections.length)).toEqual(sections);
  for (const [at, page] of pages.entries()) expect(page).toContain(`Page ${at + 1} of ${pages.length}`);
  const appendix = pages.findIndex((page) => /^Appendix$/m.test(page));
  const [link] = await (await pdf.getPage(appendix + 1)).getAnnotations();
  const [target] = typeof link.dest === "string" ? ((await pdf.getDestination(link.dest)) ?? []) : link.dest;
  expect(pages[await pdf.getPageIndex(target)]).toContain("A. Assumption details");
  const attached = await pdf.getAttachmentContent("design.plimsoll.json");
  expect(new TextDecoder().decode(attached ?? undefined)).toBe(designFile);
  expect(pages.join("")).toMatch(/Diagram under stress\s+At max throughput.*Failure of Link cache/s);
  expect(await findMissingText(document, pages)).toEqual([]);
});

test("a PDF table repeats its header on every page", async () => {
  const rows = Array.from({ length: 150 }, (_, at) => [`Shard ${at}`, "1"]);
  const { pages } = await readPdf(
    await writePdf({
      title: "",
      writtenOn: "2026-12-22",
      blocks: [heading(2, "Parts"), ...table(["Part", "Copies"], rows)],
    }),
  );
  expect(pages.length).toBeGreaterThan(2);
  for (const page of pages) expect(page).toContain("Part Copies");
});

test("PDF output escapes Typst markup and is deterministic", async () => {
  const texts = [
    '#import "x"',
    "$x$",
    '] #panic("no")',
    "<label> @ref",
    '\\") #read("a")',
    "= *a* _b_ // c",
    "Покупатели",
    "מטמון",
  ];
  const document = { title: texts.join(""), writtenOn: "2026-12-22", blocks: list(texts) };
  const bytes = await writePdf(document);
  const [listed = ""] = (await readPdf(await writePdf({ ...document, title: "" }))).pages;
  for (const text of texts) expect(stripWhitespace(listed)).toContain(stripWhitespace(text));
  expect(Buffer.compare(await writePdf(document), bytes)).toBe(0);
});

test("PNG output is deterministic and opens as the design that it embeds", async () => {
  const design = manyScriptsDesign();
  const draw = async () => Buffer.from(await renderImage(design, ".png", { scale: "1", embedDesign: true }));
  const png = await draw();
  expect(png.equals(await draw())).toBe(true);
  expect(openFile("a.png", png, kindDirectory)).toEqual({
    ok: true,
    value: outgoingDesign(design, { type: "embedded" }),
  });
});

test.each([
  ["واجهة…", "الدفع…"],
  ["מטמון", "שרתים"],
  ["Заказ", "Склад"],
])("%s renders as real glyphs, so it differs from %s", async (one, other) => {
  const draw = (text: string) =>
    writePng(
      `<svg xmlns="http://www.w3.org/2000/svg" width="90" height="30" font-family="Inter">${svgText(5, 20, text, { size: 14, ink: "#000", isStrong: true })}</svg>`,
      1,
    );
  expect(Buffer.compare(await draw(one), await draw(other))).not.toBe(0);
  expect(process.stderr.write).not.toHaveBeenCalled();
});

test("missing glyphs come from a system font or cause a warning, and an invalid font file is rejected", async () => {
  const fromSystem = (await loadFontsFor("注")).length - (await loadFontsFor("a")).length;
  expect(vi.mocked(process.stderr.write).mock.calls).toEqual(
    fromSystem === 1 ? [] : [["No font supports 注. Add a font with --font.\n"]],
  );
  await expect(loadFontsFor("a", ["package.json"])).rejects.toThrow("unsupported font file");
});
