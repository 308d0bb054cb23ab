import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";

/** The inputs to an explanation. All must come from the same design revision and load. */
export interface ExplanationContext {
  readonly design: Design;
  readonly report: AnalysisReport;
  readonly catalog: Catalog;
}

export interface Assumption {
  readonly setting: string;
  readonly value: string;
  /** Either "set in this design" or the source of the default. */
  readonly source: string;
  readonly isDefault: boolean;
}

export type BreakdownItem = readonly [label: string, value: string];

export interface Explanation {
  readonly title: string;
  readonly value: string;
  readonly formula: string;
  /** The formula with this design's values, such as "71% = 1,968/s × 1.44 ms / 4". */
  readonly substituted: string | undefined;
  readonly breakdown: readonly BreakdownItem[];
  readonly assumptions: readonly Assumption[];
  /** The advanced settings that the design leaves at their defaults. */
  readonly advancedDefaults: readonly Assumption[];
  readonly exactness: Accuracy;
}
