import { catalog } from "#library/catalog.ts";
import { throwInvalidValue } from "#src/api/design-error.ts";
import { today } from "#src/api/options.ts";
import { prepareWithScenario } from "#src/api/prepare.ts";
import { reportContextOf } from "#src/api/results.ts";
import { fullReportAt } from "#src/core/analysis/full-report.ts";
import { refinedReport } from "#src/core/analysis/refined-report.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { type Format, formats, type TableName } from "#src/io/formats/formats.ts";
import { buildReport } from "#src/io/report/build-report.ts";
import { writeHtml } from "#src/io/report/write-html.ts";
import { writeMarkdown } from "#src/io/report/write-markdown.ts";
import { writeTextSyntax } from "#src/io/text-syntax/write-text-syntax.ts";
import type { ImportFlags } from "./import-options.ts";
import { withDesign } from "./read-design.ts";
import { writePdf } from "./render/pdf.ts";
import { renderImage } from "./render-command.ts";
import { requireExtension, writeOutput } from "./write-output.ts";

interface ConvertOptions extends ImportFlags {
  readonly to?: string;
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

/**
 * Converts a file to another format. The input format is detected from the content. The output format comes from `to`
 * or the file extension. Standard output defaults to a design file.
 */
export async function convert(
  input: string,
  output: string,
  { to, table, force = false, ...flags }: ConvertOptions,
): Promise<void> {
  const write =
    writers[requireExtension(to === undefined ? output.replace(/\.yml$/i, ".yaml") : `.${to}`, Object.keys(writers))] ??
    printDesignFile;
  writeOutput(output, await withDesign(input, flags, (design) => write(design, table)), force);
}
