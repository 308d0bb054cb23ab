import { catalog } from "#library/catalog.ts";
import { today } from "#src/api/options.ts";
import { analysisOf } from "#src/api/results.ts";
import { allLogos } from "#src/io/logos/logo-of.ts";
import { buildComparison, isRegression } from "#src/io/report/build-comparison.ts";
import { exitCodes } from "./cli-errors.ts";
import type { ImportFlags } from "./import-options.ts";
import { withDesign } from "./read-design.ts";
import { type DocumentOptions, writeDocument } from "./write-document.ts";

interface CompareOptions extends DocumentOptions, ImportFlags {
  readonly out: string;
  readonly check?: boolean;
}

/** Writes a comparison of two designs. Returns exit code 1 if `check` is set and the change is a regression. */
export async function compare(oldFile: string, newFile: string, options: CompareOptions): Promise<number> {
  const analyzeFile = (file: string) =>
    withDesign(file, options, (design) => ({ design, catalog, report: analysisOf(design) }));
  const [before, after] = [await analyzeFile(oldFile), await analyzeFile(newFile)];
  await writeDocument(options.out, buildComparison(before, { ...after, logos: allLogos }, today()), options);
  return options.check === true && isRegression(before, after) ? exitCodes.targetMissed : exitCodes.done;
}
