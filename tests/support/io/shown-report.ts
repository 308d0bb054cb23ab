import { kindDirectory } from "#library/catalog.ts";
import { withCurrentProducts } from "#src/analysis/inference/current-products.ts";
import { unwrapOrThrow } from "#src/api/design-error.ts";
import { analysisOf } from "#src/api/results.ts";
import type { Circumstances, Design } from "#src/api/types.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { type SolverReport, withSolverFields } from "#src/core/results/solver-report.ts";

/** Returns the metrics and verdict of the library's `analyze`, without its ranges, questions, and verified fixes. */
export function shownReportOf(file: Design, circumstances: Circumstances = {}): SolverReport {
  const design = unwrapOrThrow(readDesignValue(file, kindDirectory));
  return withSolverFields(analysisOf(withCurrentProducts(design), circumstances));
}
