import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";

/** The inputs to an explanation. All must come from the same design revision and load. */
export interface ExplanationContext {
  readonly design: Design;
  readonly report: AnalysisReport;
  readonly catalog: Catalog;
}

export interface Explanation {
  readonly title: string;
  readonly value: string;
  /** For example, "ρ = λ · S / (c · n)". */
  readonly formula: string;
  /** The formula with this design's values, such as "0.71 = 1,968/s × 1.44 ms / 4". */
  readonly substituted: string;
  readonly values: readonly { readonly symbol: string; readonly meaning: string; readonly value: string }[];
  readonly assumptions: readonly {
    readonly setting: string;
    readonly value: string;
    /** Either "set in this design" or the source of the default. */
    readonly source: string;
    readonly isDefault: boolean;
  }[];
  readonly exactness: Accuracy;
}
