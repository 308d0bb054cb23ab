import type { MetricReference } from "#src/analysis/metrics/definitions/explain-metric.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { Risk } from "#src/core/results/risk.ts";
import type { WhatIfAnswer } from "#src/core/results/what-if-answer.ts";
import type { Progress } from "#src/core/util/work-budget.ts";
import type { ComparedVersion } from "./compared-version.ts";
import type { ComparisonHeadline } from "./comparison-headline.ts";
import type { ChangeLine } from "./design-change.ts";
import type { LostGuarantee } from "./guarantees/lost-guarantees.ts";

/** A table with more columns doesn't fit a pane or a page. */
export const maxComparedOptions = 3;

/** A baseline beside its options, at one load. It's plain data, so a worker can send it. */
export interface OptionComparison {
  /** The title of the first column: "At 40,000 req/s". */
  readonly loadLabel: string;
  readonly baselineName: string;
  readonly baselineLoads: ComparedLoads;
  /** The significant digits of every column's monthly cost. */
  readonly costDigits: number | undefined;
  readonly options: readonly ComparedOption[];
  readonly rows: readonly ComparisonRow[];
  /** Caveats that a fair reading of the columns needs. */
  readonly notes: readonly string[];
}

/** The metrics that a diagram of a column shows. Null if the design has no results. */
export type ComparedLoads = Pick<AnalysisReport, "nodes" | "edges"> | null;

export interface ComparedOption {
  /** For a proposal, its ID. */
  readonly id: string;
  readonly name: string;
  readonly headline: ComparisonHeadline;
  readonly loads: ComparedLoads;
  /** Their costs add up to the difference between the monthly costs, apart from rounding. */
  readonly changes: readonly PricedChange[];
  readonly lostGuarantees: readonly LostGuarantee[];
  /** Null if either design has no results. */
  readonly risks: RiskChanges | null;
  /** One sentence for each of a proposal's changes that no longer applies. */
  readonly skipped: readonly string[];
  /** The author's reasons. */
  readonly note?: string | undefined;
}

export interface PricedChange extends ChangeLine {
  /** US dollars per month, rounded as displayed. Null if the change has no price. */
  readonly monthlyCost: number | null;
}

export interface RiskChanges {
  readonly resolved: readonly RiskSummary[];
  /** Risks that remain with another severity. */
  readonly changed: readonly ChangedRisk[];
  readonly added: readonly RiskSummary[];
  /** Risks that are no longer listed only because a worse failure has occurred. */
  readonly maskedCount: number;
}

export interface RiskSummary extends Pick<Risk, "title" | "severity"> {
  /** Sentences that name the edits behind the change. */
  readonly reason: string;
}

export interface ChangedRisk extends RiskSummary {
  readonly previousSeverity: Risk["severity"];
}

export interface ComparisonRow {
  readonly label: string;
  /** Smaller text below the label, such as a journey's name. */
  readonly subject?: string | undefined;
  /** The baseline's cell, and then one per option. */
  readonly cells: readonly ComparisonCell[];
  /** Set for further journeys that differ, which a short table leaves out. Never set for a regression. */
  readonly isSecondary?: boolean;
}

export interface ComparisonCell {
  readonly text: string;
  /** Smaller text below the value, such as the bottleneck or the reason that there's no value. */
  readonly note?: string | undefined;
  /** `bad` fails at this load. `good` passes where the baseline fails. Only a saved scenario can be a `warning`. */
  readonly status?: WhatIfAnswer["outcome"] | undefined;
  /** Compared with the baseline, if the two are comparable. */
  readonly change?: "better" | "worse" | undefined;
  readonly metric?: MetricReference | undefined;
}

/** A column of a comparison, with its results. */
export interface EvaluatedOption extends ComparedVersion, Partial<Pick<ComparedOption, "id" | "skipped" | "note">> {
  readonly name: string;
  /** Set while the report lacks some risks. */
  readonly hasPendingRisks?: boolean;
  /** By scenario ID. */
  readonly questions?: ReadonlyMap<string, QuestionOutcome> | undefined;
}

export interface QuestionOutcome extends ComparisonCell {
  readonly title: string;
}

/** The answer to a swap also has the comparison that its rows and lists come from. */
export interface ComparedAnswer extends WhatIfAnswer {
  readonly comparison?: OptionComparison;
}

export interface ComparisonProgress extends Progress {
  /** Set once only the outcomes of saved scenarios are missing. */
  readonly early?: OptionComparison;
}
