import { roundToDigits } from "#src/core/util/numbers.ts";

/** One row of the model accuracy table: a model's error against a reference, over all test cases. */
export interface AccuracyRow {
  /** The model's textbook name. */
  readonly model: string;
  readonly exactness: "exact" | "approximation";
  /** The reference: a closed-form formula, a published table, a Markov chain, or a simulation. */
  readonly against: string;
  /** The metric compared, such as mean queueing delay or p99 latency. */
  readonly figure: string;
  readonly cases: number;
  /** The mean and maximum relative error, in percent. */
  readonly meanErrorPercent: number;
  readonly worstErrorPercent: number;
  /** A description of the case with the largest error. */
  readonly worstCase: string;
  /** The largest error that the tests accept, in percent. */
  readonly tolerancePercent: number;
  /** The conditions in which the model is unreliable. Empty for exact models. */
  readonly breaksWhere: string;
}

/** The rows of the model accuracy table for one subject. */
export interface AccuracySection {
  readonly subject: string;
  readonly rows: readonly AccuracyRow[];
}

/** Formats a percentage error with two digits. A tiny error is shown as an upper bound, such as "< 1e-5%". */
export function formatErrorPercent(percent: number): string {
  if (percent === 0) return "0";
  if (percent < 1e-3) return `< 1e${Math.ceil(Math.log10(percent))}%`;
  return `${roundToDigits(percent, 2)}%`;
}
