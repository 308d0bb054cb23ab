export interface Estimates {
  readonly format: "plimsoll-numbers";
  readonly version: 1;
  /** `missing` names the requirements to set to get more rows. */
  readonly groups: readonly Readonly<{ title: string; rows: readonly Estimate[]; missing: string | null }>[];
}

export interface Estimate {
  readonly id: string;
  readonly title: string;
  readonly value: number;
  readonly unit: string;
  /** The value as display text. */
  readonly text: string;
  /** The formula with named terms, and with their values. */
  readonly formula: string;
  readonly substituted: string;
  /** `isUsual` means that the value is a default. */
  readonly inputs: readonly Readonly<{ meaning: string; text: string; isUsual: boolean }>[];
  readonly source: string;
  /** The design's value. Null if it has nothing comparable. */
  readonly drawn: Readonly<{ text: string; state: "enough" | "short" | "unknown" }> | null;
}
