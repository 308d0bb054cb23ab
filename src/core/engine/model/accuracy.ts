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

/** The facts about a station's formula that decide whether to simulate. Reports don't include them. */
export interface StationFormula {
  /** Set for a Kendall model with Poisson arrivals, such as M/M/1. */
  readonly isPoisson?: boolean;
  /** Set for M/G/c and its variants, whose percentiles are fitted to two moments. */
  readonly isFitted?: boolean;
  /** Set if the queueing delay uses only the mean and variance of a shaped service time. */
  readonly ignoresShape?: boolean;
  /** Set if a CPU quota's pauses dominate the delay. */
  readonly isThrottled?: boolean;
}

export interface StationAccuracy extends Accuracy {
  readonly formula?: StationFormula;
}

/** Marks a model with Poisson arrivals. */
export function poisson(accuracy: Accuracy): StationAccuracy {
  return { ...accuracy, formula: { isPoisson: true } };
}

/** Marks M/G/c or a variant of it. */
export function fittedPoisson(accuracy: Accuracy): StationAccuracy {
  return { ...accuracy, formula: { isPoisson: true, isFitted: true } };
}

/** Separates the accuracy that reports show from the formula. An accuracy without one keeps its identity. */
export function splitFormula(station: StationAccuracy): { accuracy: Accuracy; formula: StationFormula } {
  if (station.formula === undefined) return { accuracy: station, formula: {} };
  const { formula, ...accuracy } = station;
  return { accuracy, formula };
}

export function exact(model: string, source: string): Accuracy {
  return { kind: "exact", model, source, typicalErrorPercent: null };
}

export function approximation(model: string, source: string, typicalErrorPercent: number | null = null): Accuracy {
  return { kind: "approximation", model, source, typicalErrorPercent };
}

/** Describes an approximation that builds on `base`, so its error is at least that of `base`. */
export function approximationOf(
  base: StationAccuracy,
  model: string,
  source: string,
  errorPercent: number,
): StationAccuracy {
  const accuracy = approximation(model, source, Math.max(errorPercent, base.typicalErrorPercent ?? 0));
  return base.formula === undefined ? accuracy : { ...accuracy, formula: base.formula };
}
