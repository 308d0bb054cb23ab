import { catalog } from "#library/catalog.ts";
import { throwInvalidValue } from "#src/api/design-error.ts";
import { journeySequence } from "#src/api/journey-sequence.ts";
import { today } from "#src/api/options.ts";
import { prepareWithScenario } from "#src/api/prepare.ts";
import { analysisOf, reportContextOf } from "#src/api/results.ts";
import { fullReportAt } from "#src/core/analysis/full-report.ts";
import { refinedReport } from "#src/core/analysis/refined-report.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { type Format, formats, type TableName } from "#src/io/formats/formats.ts";
import { writeMermaidSequence } from "#src/io/formats/mermaid/write-mermaid-sequence.ts";
import { buildReport } from "#src/io/report/build-report.ts";
import { writeHtml } from "#src/io/report/write-html.ts";
import { writeMarkdown } from "#src/io/report/write-markdown.ts";
import { writeTextSyntax } from "#src/io/text-syntax/write-text-syntax.ts";
import { InvalidInputError } from "./cli-errors.ts";
import type { ImportFlags } from "./import-options.ts";
import { withDesign } from "./read-design.ts";
import { writePdf } from "./render/pdf.ts";
import { renderImage } from "./render-command.ts";
import { STDIO_PATH } from "./standard-streams.ts";
import { requireExtension, writeOutput } from "./write-output.ts";

interface ConvertOptions extends ImportFlags {
  readonly to?: string;
  readonly journey?: string;
  readonly table: TableName;
  readonly force?: boolean;
}

type Writer = (design: Design, table: TableName) => string | Promise<string | Uint8Array>;

const buildReportDocument = (design: Design) => buildReport(reportContextOf(design, { date: today() }));

function createWriter({ title, needs = "", write }: Format): Writer {
  return async (design, table) => {
    const exportInput = {
      design,
      table,
      // A getter, because only some formats need the analysis report.
      get report() {
        const prepared = prepareWithScenario(design);
        if (!prepared.ok) return null;
        const analysis = prepared.value;
        return refinedReport({ analysis, catalog, report: fullReportAt(analysis, catalog, 1) });
      },
    };
    return (await write(exportInput)) ?? throwInvalidValue("$", `can't export to ${title}`, needs);
  };
}

const writers: Readonly<Record<string, Writer>> = {
  ".json": printDesignFile,
  ".txt": (design) => writeTextSyntax(design, { isExplicit: true }),
  ...Object.fromEntries(formats.map((format) => [`.${format.extension.split(".").at(-1)}`, createWriter(format)])),
  ".svg": (design) => renderImage(design, ".svg"),
  ".png": (design) => renderImage(design, ".png"),
  ".md": (design) => writeMarkdown(buildReportDocument(design)),
  ".html": (design) => writeHtml(buildReportDocument(design)),
  ".pdf": (design) => writePdf(buildReportDocument(design)),
};

function sequenceWriter(extension: string, journey: string): Writer {
  if (extension === ".mmd")
    return (design) =>
      writeMermaidSequence(design, journeySequence(design, journey, analysisOf(design, {}, { withFlows: true })));
  if (extension === ".svg" || extension === ".png") return (design) => renderImage(design, extension, { journey });
  throw new InvalidInputError([
    `--journey: can't write a sequence diagram as ${extension}; expected .mmd, .svg, or .png`,
  ]);
}

/**
 * Converts a file to another format. The input format is detected from the content. The output format comes from `to`
 * or the file extension. Standard output defaults to a design file, or to Mermaid for a journey.
 */
export async function convert(
  input: string,
  output: string,
  { to, table, journey, force = false, ...flags }: ConvertOptions,
): Promise<void> {
  const name = to === undefined ? output.replace(/\.yml$/i, ".yaml") : `.${to}`;
  const extension = requireExtension(name, Object.keys(writers));
  const write =
    journey === undefined
      ? (writers[extension] ?? printDesignFile)
      : sequenceWriter(name === STDIO_PATH ? ".mmd" : extension, journey);
  writeOutput(
    output,
    await withDesign(input, { ...flags, all: true, asStored: write === printDesignFile }, (design) =>
      write(design, table),
    ),
    force,
  );
}
