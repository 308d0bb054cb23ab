import type { Design } from "#src/core/design/document.ts";
import { journeyName } from "#src/core/design/names.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { SelectField } from "#src/editor/widgets/select-field.tsx";

/** Returns the selected journey, or the first journey if the selection no longer exists. */
export function useSelectedJourney(report: AnalysisReport | null): JourneyReport | null {
  const storedId = useUi(selectedJourneySlice);
  const journeys = report?.journeys ?? [];
  return journeys.find(({ id }) => id === storedId) ?? journeys[0] ?? null;
}

interface JourneySelectProps {
  readonly design: Design;
  readonly report: AnalysisReport;
  readonly selectedId: string;
}

export function JourneySelect({ design, report, selectedId }: JourneySelectProps) {
  const session = useSessionCommands();
  return (
    <SelectField
      label="Journey"
      value={selectedId}
      options={report.journeys.map(({ id }) => ({ value: id, label: journeyName(design, id) }))}
      onChange={(id) => uiStore(session).set(selectedJourneySlice, id)}
    />
  );
}
