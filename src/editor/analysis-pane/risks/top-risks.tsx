import { PaneSection } from "../pane-section.tsx";
import { FailuresOverview } from "./failures-overview.tsx";

export function TopRisks() {
  return (
    <PaneSection id="top-risks">
      <FailuresOverview />
    </PaneSection>
  );
}
