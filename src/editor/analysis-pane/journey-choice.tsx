import type { Design } from "#src/core/design/document.ts";
import { journeyLabel } from "#src/core/design/names.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import { selectJourney } from "#src/editor/shared/journeys/journey-actions.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { optionsById } from "#src/editor/widgets/fields/options.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import styles from "./performance/performance.module.css";

export interface ReportViewProps {
  readonly design: Design;
  readonly report: AnalysisReport;
}

/** The props of a section that describes one journey. */
export interface JourneyViewProps extends ReportViewProps {
  readonly journey: JourneyReport;
}

/** Selects the journey that the tabs describe, if the design has several. */
export function JourneyChoice({ design, report, journey }: JourneyViewProps) {
  const session = useSessionCommands();
  const choices = report.journeys.flatMap((each) => [each, ...(each.services ?? [])]);
  if (choices.length < 2) return null;
  return (
    <div className={styles["journey"]}>
      <span aria-hidden="true">Journey</span>
      <SelectField
        label="Journey"
        hideLabel
        value={journey.id}
        options={optionsById(choices, ({ id }) => journeyLabel(design, id))}
        onChange={(id) => selectJourney(session, id)}
      />
    </div>
  );
}
