import { AddTrafficButton } from "#src/editor/shared/add-traffic-button.tsx";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { EmptyState } from "#src/editor/widgets/empty-state.tsx";
import { PaneSection, TabBody } from "../pane-section.tsx";
import { usePaneSlots } from "../pane-slots.ts";
import { AcceptedRisks } from "./accepted-risks.tsx";
import { AvailabilitySection } from "./availability-section.tsx";
import { BlastRadius } from "./blast-radius.tsx";
import { Durability } from "./durability.tsx";
import { OpenRisks } from "./open-risks.tsx";
import { RiskNotes } from "./risk-notes.tsx";

export function RisksTab() {
  const { scenarios } = usePaneSlots();
  const needsTraffic = useSession(({ design }) => design.journeys.size === 0);
  if (needsTraffic) {
    return (
      <EmptyState title="No traffic yet" actions={<AddTrafficButton />}>
        Risks depend on where requests go and how many there are.
      </EmptyState>
    );
  }
  return (
    <TabBody>
      <OpenRisks />
      <AvailabilitySection />
      <PaneSection id="blast-radius" isCollapsible>
        <BlastRadius />
        {scenarios}
      </PaneSection>
      <PaneSection id="durability" isCollapsible>
        <Durability />
      </PaneSection>
      <AcceptedRisks />
      <RiskNotes />
    </TabBody>
  );
}
