import { TopAssumptions } from "../assumptions/top-assumptions.tsx";
import { JourneysSection } from "../journeys/journeys-section.tsx";
import { TabBody } from "../pane-section.tsx";
import { usePaneSlots } from "../pane-slots.ts";
import { TopRisks } from "../risks/top-risks.tsx";
import { Summary } from "./summary.tsx";

export function OverviewTab() {
  const { aboveOverview } = usePaneSlots();
  return (
    <TabBody>
      {aboveOverview}
      <Summary />
      <JourneysSection />
      <TopRisks />
      <TopAssumptions />
    </TabBody>
  );
}
