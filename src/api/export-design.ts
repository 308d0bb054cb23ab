import { catalog } from "#library/catalog.ts";
import { withStoredProducts } from "#src/analysis/inference/current-products.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { refinedReport } from "#src/analysis/report/refined-report.ts";
import type { Design } from "#src/core/design/document.ts";
import { type Format, formats, type TableName } from "#src/io/formats/formats.ts";
import { writeMermaidSequence } from "#src/io/formats/mermaid/write-mermaid-sequence.ts";
import { writeDesignText } from "#src/io/live-text/proposals/write-proposals.ts";
import { allLogos } from "#src/io/logos/all-logos.ts";
import { buildReport } from "#src/io/report/build-report.ts";
import type { ReportDocument } from "#src/io/report/document.ts";
import type { PaperSize } from "#src/io/report/page-layout.ts";
import { writeHtml } from "#src/io/report/write-html.ts";
import { writeMarkdown } from "#src/io/report/write-markdown.ts";
import { describeOmissions } from "#src/io/text-syntax/write-text-syntax.ts";
import { throwInvalidValue } from "./design-error.ts";
import { findViewDiagram } from "./find-diagram.ts";
import { journeySequence } from "./journey-sequence.ts";
import { today } from "./options.ts";
import { prepareWithScenario } from "./prepare.ts";
import { printDesign } from "./print-design.ts";
import { analysisOf, reportContextOf } from "./results.ts";
import type { DrawOptions } from "./types.ts";

export interface ExportOptions extends DrawOptions {
  readonly table?: TableName;
  readonly full?: boolean;
  readonly paper?: PaperSize;
}

type Content = string | Uint8Array;

/** The writers that need Node.js. */
export interface Renderers {
  readonly renderImage: (design: Design, extension: ".svg" | ".png", options: DrawOptions) => Promise<Content>;
  readonly writePdf: (document: ReportDocument, options: ExportOptions) => Promise<Content>;
}

type Writer = (design: Design, options: ExportOptions, renderers: Renderers) => Content | Promise<Content>;

const buildDocument = (design: Design, options: ExportOptions): ReportDocument =>
  buildReport(reportContextOf(design, { ...options, date: today() }), { isFull: options.full === true });

const diagramsOf = (design: Design, view: string | undefined): readonly Design[] | undefined =>
  view === undefined ? undefined : [findViewDiagram(design, view)];

const extensionOf = ({ extension }: Format): string => `.${extension.split(".").at(-1)}`;

/** Returns one sentence for each thing that an export of this design leaves out or changes. */
export async function listOmissions(design: Design, extension: string, view?: string): Promise<readonly string[]> {
  if (extension === ".txt") return [describeOmissions(design) ?? []].flat();
  const format = formats.find((candidate) => extensionOf(candidate) === extension);
  return (await format?.describeLosses?.({ design, report: null, diagrams: diagramsOf(design, view) })) ?? [];
}

function createWriter({ title, needs = "", write }: Format): Writer {
  return async (design, { table = "parts", load = 1, scenario, view, embedDesign }) => {
    const exportInput = {
      design,
      table,
      diagrams: diagramsOf(design, view),
      logos: allLogos,
      embedDesign,
      // A getter, because only some formats need the analysis report.
      get report() {
        const prepared = prepareWithScenario(design, scenario);
        if (!prepared.ok) return null;
        const analysis = prepared.value;
        return refinedReport({ analysis, catalog, report: fullReportAt(analysis, catalog, load) });
      },
    };
    return (await write(exportInput)) ?? throwInvalidValue("$", `can't export to ${title}`, needs);
  };
}

const writers: Readonly<Record<string, Writer>> = {
  ".json": (design) => printDesign(withStoredProducts(design)),
  ".txt": (design) => writeDesignText(design),
  ...Object.fromEntries(formats.map((format) => [extensionOf(format), createWriter(format)])),
  ".svg": (design, options, { renderImage }) => renderImage(design, ".svg", options),
  ".png": (design, options, { renderImage }) => renderImage(design, ".png", options),
  ".md": (design, options) => writeMarkdown(buildDocument(design, options)),
  ".html": (design, options) => writeHtml(buildDocument(design, options), options.paper),
  ".pdf": (design, options, { writePdf }) => writePdf(buildDocument(design, options), options),
};

export const exportExtensions: readonly string[] = Object.keys(writers);
export const sequenceExtensions: readonly string[] = [".mmd", ".svg", ".png"];

const embeddingExtensions: readonly string[] = [
  ...[".svg", ".png", ".html", ".pdf"],
  ...formats.filter(({ canEmbedDesign }) => canEmbedDesign).map(extensionOf),
];

/** Writes a design in the format that a file extension selects. */
export function exportDesign(
  design: Design,
  extension: string,
  options: ExportOptions,
  renderers: Renderers,
): Content | Promise<Content> {
  const { journey, embedDesign } = options;
  if (embedDesign && !embeddingExtensions.includes(extension))
    throwInvalidValue("embedDesign", `doesn't apply to ${extension}`, embeddingExtensions.join(", "));
  if (journey !== undefined && extension === ".mmd") {
    const report = analysisOf(design, options, { withFlows: true });
    return writeMermaidSequence(design, journeySequence(design, journey, report));
  }
  const write =
    writers[extension] ?? throwInvalidValue("out", "has an unsupported extension", exportExtensions.join(", "));
  return write(design, options, renderers);
}
