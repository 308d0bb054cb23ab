import type { AccuracyRow } from "./row.ts";

/** A model's result and the reference value for one test case. */
export interface Comparison {
  /** Describes the case on the Model accuracy page. */
  readonly name: string;
  readonly model: number;
  readonly truth: number;
}

/** Returns the case count, the mean and maximum relative error in percent, and the worst case. */
export function summarizeErrors(
  cases: readonly Comparison[],
): Pick<AccuracyRow, "cases" | "meanErrorPercent" | "worstErrorPercent" | "worstCase"> {
  let sum = 0;
  let worstErrorPercent = -1;
  let worstCase = "";
  for (const { name, model, truth } of cases) {
    const error = 100 * (model === truth ? 0 : Math.abs(model / truth - 1));
    sum += error;
    if (error > worstErrorPercent) {
      worstErrorPercent = error;
      worstCase = name;
    }
  }
  return { cases: cases.length, meanErrorPercent: sum / cases.length, worstErrorPercent, worstCase };
}
