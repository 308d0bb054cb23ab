import { formatAmount, type MetricUnit } from "#src/analysis/metrics/definitions/metric-definition.ts";
import type { Requirements } from "#src/core/design/document.ts";
import { type RequirementField, requirementFields } from "#src/core/design/requirements.ts";
import { inSentence } from "#src/core/util/format.ts";
import type { EstimateInput } from "./formula.ts";

export type EstimateUnit =
  "per second" | "bytes" | "bits per second" | "count" | "ms" | "minutes a year" | "money a month" | "ratio";

/** The design's value, for comparison with an estimate. */
export interface DesignComparison {
  readonly text: string;
  /** `unknown` means that the value is informational and neither passes nor fails. */
  readonly state: "enough" | "short" | "unknown";
}

/** One row on the Estimates page: the estimate, its derivation, and the design's value. */
export interface EstimateRow {
  /** Stable across changes to the input values. */
  readonly id: string;
  readonly title: string;
  readonly value: number;
  readonly unit: EstimateUnit;
  readonly text: string;
  /** The formula with named terms. */
  readonly formula: string;
  /** The formula with the input values substituted. */
  readonly substituted: string;
  readonly inputs: readonly EstimateInput[];
  /** A citation, or a note that the formula is a rule of thumb. */
  readonly source: string;
  /** The design's value. Null if the design has nothing comparable. */
  readonly drawn: DesignComparison | null;
}

/** A row before defaults are applied. Set `text` only to override the unit's standard formatting. */
export type EstimateRowSpec = Omit<EstimateRow, "text" | "source" | "drawn"> & {
  readonly text?: string;
  /** Defaults to "By definition". */
  readonly source?: string;
  readonly drawn?: DesignComparison | null;
};

export interface EstimateGroup<Row = EstimateRow> {
  readonly title: string;
  readonly rows: readonly Row[];
  /** Names the requirements to set to get more rows. Null if all are set. */
  readonly missing: string | null;
}

export type EstimateGroupSpec = EstimateGroup<EstimateRowSpec>;

const displayUnits: Readonly<Record<EstimateUnit, MetricUnit>> = {
  "per second": "rate",
  bytes: "bytes",
  "bits per second": "bandwidth",
  count: "count",
  ms: "time",
  "minutes a year": "minutes",
  "money a month": "money",
  ratio: "share",
};

export function completeGroup({ title: heading, rows, missing }: EstimateGroupSpec): EstimateGroup {
  return {
    title: heading,
    rows: rows.map((row) => {
      const { id, title, value, unit, text = formatAmount(displayUnits[unit], value) } = row;
      const { formula, substituted, inputs, source = byDefinition, drawn = null } = row;
      return { id, title, value, unit, text, formula, substituted, inputs, source, drawn };
    }),
    missing,
  };
}

export const ruleOfThumb = "Rule of thumb";
export const byDefinition = "By definition";

/** Returns the rows for a value, or no rows if the value is undefined. */
export function rowsIfSet<Value>(
  value: Value | undefined,
  rowsOf: (value: Value) => EstimateRowSpec | readonly EstimateRowSpec[],
) {
  return value === undefined ? [] : [rowsOf(value)].flat();
}

export function describeUnset(requirements: Requirements, names: readonly RequirementField["name"][]): string | null {
  const titles = requirementFields.flatMap(({ name, title }) =>
    names.includes(name) && requirements[name] === undefined ? [inSentence(title)] : [],
  );
  return titles.length === 0 ? null : `Not set: ${titles.join(", ")}.`;
}

/** Relative tolerance, so that a rounded value in a design file doesn't count as a shortfall. */
const TOLERANCE = 0.005;

/** Compares a value from the design with the required minimum. Returns null if the design has no value. */
export function compareWithMin(
  actual: number | null,
  needed: number,
  text: (actual: number) => string,
): DesignComparison | null {
  if (actual === null) return null;
  return { text: text(actual), state: actual >= needed * (1 - TOLERANCE) ? "enough" : "short" };
}

/**
 * Like `compareWithMin`, but never reports a shortfall. Use it if the estimate is an upper bound or depends on
 * defaults.
 */
export function compareLeniently(
  actual: number | null,
  needed: number,
  text: (actual: number) => string,
): DesignComparison | null {
  const comparison = compareWithMin(actual, needed, text);
  return comparison?.state === "short" ? { text: comparison.text, state: "unknown" } : comparison;
}
