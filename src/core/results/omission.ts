/** A result that the analysis skipped because it was too expensive to compute. */
export interface Omission {
  readonly what: "means" | "percentiles" | "paths" | "load-limit" | "risks";
  /** ID of the affected journey. If this and `node` are absent, the whole design is affected. */
  readonly journey?: string;
  readonly node?: string;
}
