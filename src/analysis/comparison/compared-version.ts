import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { Design } from "#src/core/design/document.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";

export interface ComparedVersion {
  readonly design: Design;
  /** Names the design at the start of a sentence: "The current design". */
  readonly subject?: string;
  /** Both versions' reports are for the same load. Null while the analysis is running or if it failed. */
  readonly report: AnalysisReport | null;
  /** The reason that `report` is null, as user-facing text. */
  readonly unavailableReason?: string;
}

export interface VersionPair {
  readonly before: ComparedVersion;
  readonly after: ComparedVersion;
  readonly catalog: Catalog;
  /** Also lists the differences that the analysis ignores, such as a color or a link. */
  readonly listsDetails?: boolean;
}
