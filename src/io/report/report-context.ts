import type { RecommendedFix } from "#src/analysis/advice/recommended-fix.ts";
import type { SavedAnswers } from "#src/analysis/advice/what-if/answer-saved.ts";
import type { VerdictChanges } from "#src/analysis/assumptions/list-guesses.ts";
import type { MeasurementComparison } from "#src/analysis/calibration/compare-measurements.ts";
import type { OptionComparison } from "#src/analysis/comparison/option-comparison.ts";
import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { ScalingPlan } from "#src/analysis/planning/scaling/scaling-plan.ts";
import type { WhatIf } from "#src/analysis/what-if/what-if.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import type { Proposal } from "#src/core/design/proposals/proposal.ts";
import type { AnalysisReport, LoadCurvePoint } from "#src/core/results/analysis-report.ts";
import type { LikelyRanges } from "#src/core/results/likely-ranges.ts";
import type { Logos } from "../logos/find-logo.ts";

/** The inputs for building a report. */
export interface ReportContext {
  readonly design: Design;
  /** The current design, with the proposals to show. Defaults to `design`. */
  readonly stored?: Design | undefined;
  /** Set if the author asked to embed the design. See `printEmbeddedDesign`. */
  readonly designFile?: string | undefined;
  /** Set if `design` is a proposal's. */
  readonly proposal?: Proposal | undefined;
  /** One comparison for each of `proposalGroups`. Absent if they weren't computed. */
  readonly comparisons?: readonly OptionComparison[] | undefined;
  readonly catalog: Catalog;
  readonly report: AnalysisReport;
  /** Absent if they weren't computed. */
  readonly actions?: readonly RecommendedFix[] | undefined;
  /** Absent if it wasn't computed. */
  readonly curve?: readonly LoadCurvePoint[] | undefined;
  /** Absent if it wasn't computed. See `scalingOmission`. */
  readonly scalingPlan?: ScalingPlan | undefined;
  /** Absent if they weren't computed. */
  readonly likely?: LikelyRanges | undefined;
  /**
   * Whether the report's conclusion would change if the inferred settings were different. Absent if that wasn't
   * computed.
   */
  readonly verdictChanges?: VerdictChanges;
  /** The predictions for the design's measurements. Absent if they weren't computed. */
  readonly measured?: readonly MeasurementComparison[];
  /** The answers to the saved scenarios. Absent if they weren't computed. */
  readonly answers?: SavedAnswers | undefined;
  /** The impact of each component's failure. */
  readonly whatIf: WhatIf | null;
  /** The what-if effects that apply to all metrics. */
  readonly whatIfEffects: readonly ScenarioEffect[];
  /** The report date in ISO 8601 format. */
  readonly writtenOn: string;
  /** The product logos for diagrams. Without them, components show their type's glyph. */
  readonly logos?: Logos | undefined;
  readonly hasAllNumbers?: boolean | undefined;
}

/** Returns how many of a table's usual number of rows to show. The full report shows more, and a crowded one fewer. */
export type RowLimit = (usualCount: number) => number;
