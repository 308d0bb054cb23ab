/** The method and accuracy of a result. Every result has one so that the UI can explain the number. */
export interface Accuracy {
  readonly kind: "exact" | "approximation" | "simulated";
  /** Textbook name of the model, such as "M/M/c" or "Kimura 1986 (M/G/c)". */
  readonly model: string;
  readonly source: string;
  /** Typical relative error. Null if the result is exact or the error is unknown. */
  readonly typicalErrorPercent: number | null;
  /** For a simulated result: the half-width of its 95% confidence interval, relative to the value. */
  readonly halfWidth95Percent?: number;
  /** Why no formula comes close, as a clause that follows "because". On an approximation, it marks an estimate. */
  readonly reason?: string;
}

export function exact(model: string, source: string): Accuracy {
  return { kind: "exact", model, source, typicalErrorPercent: null };
}

export function approximation(model: string, source: string, typicalErrorPercent: number | null = null): Accuracy {
  return { kind: "approximation", model, source, typicalErrorPercent };
}

/** Describes an approximation that builds on `base`, so its error is at least that of `base`. */
export function approximationOf(base: Accuracy, model: string, source: string, errorPercent: number): Accuracy {
  return approximation(model, source, Math.max(errorPercent, base.typicalErrorPercent ?? 0));
}
