import type { Tolerance } from "../tolerances.ts";
import { type Comparison, summarizeErrors } from "./compare.ts";
import type { AccuracyRow } from "./row.ts";

export function accuracyRow(
  description: Pick<AccuracyRow, "model" | "exactness" | "against" | "figure">,
  tolerance: Tolerance,
  cases: readonly Comparison[],
): AccuracyRow {
  const { percent: tolerancePercent, breaksWhere } = tolerance;
  return { ...description, ...summarizeErrors(cases), tolerancePercent, breaksWhere };
}
