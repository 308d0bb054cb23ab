import type { Design } from "#src/core/design/document.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";

/** The props of a section that describes one journey. */
export interface JourneyViewProps {
  readonly design: Design;
  readonly report: AnalysisReport;
  readonly journey: JourneyReport;
}
