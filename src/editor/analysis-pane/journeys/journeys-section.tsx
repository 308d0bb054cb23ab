import { PaneSection } from "../pane-section.tsx";
import { TrafficOverview } from "./traffic-overview.tsx";

export function JourneysSection() {
  return (
    <PaneSection id="journeys">
      <TrafficOverview />
    </PaneSection>
  );
}
