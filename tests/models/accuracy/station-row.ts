import type { Tolerance } from "../tolerances.ts";
import type { AccuracyRow } from "./row.ts";
import { type Comparison, summarizeErrors } from "./summarize-errors.ts";

export function accuracyRow(
  description: Pick<AccuracyRow, "model" | "exactness" | "against" | "figure">,
  tolerance: Tolerance,
  cases: readonly Comparison[],
): AccuracyRow {
  const { percent: tolerancePercent, breaksWhere } = tolerance;
  return { ...description, ...summarizeErrors(cases), tolerancePercent, breaksWhere };
}
