import { existsSync } from "node:fs";
import { today } from "#src/api/options.ts";
import { reportContextOf } from "#src/api/results.ts";
import type { Circumstances, EmbedOption } from "#src/api/types.ts";
import { buildReport } from "#src/io/report/build-report.ts";
import type { ImportFlags } from "./import-options.ts";
import { withProgress } from "./progress.ts";
import { withDesign } from "./read-design.ts";
import { STDIO_PATH } from "./standard-streams.ts";
import { skipWasmOptimization } from "./tune-v8.ts";
import { type DocumentOptions, documentExtensions, writeDocument } from "./write-document.ts";
import { assertNoneExist, requireExtension } from "./write-output.ts";

interface ReportOptions extends Circumstances, EmbedOption, DocumentOptions, ImportFlags {
  readonly out: string;
  readonly date?: string;
  readonly full?: boolean;
}

export async function writeReport(file: string, options: ReportOptions): Promise<void> {
  // Validate the output file before the slow analyses.
  requireExtension(options.out, documentExtensions);
  if (options.out !== STDIO_PATH && existsSync(options.out)) assertNoneExist([options.out], options.force === true);
  const context = await withDesign(file, options, (design) =>
    reportContextOf(design, { date: today(), ...options }, withProgress),
  );
  if (options.full !== true) skipWasmOptimization();
  await writeDocument(options.out, buildReport(context, { isFull: options.full === true }), options);
}
