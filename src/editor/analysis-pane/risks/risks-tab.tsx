import { PaneSection, TabBody } from "../pane-section.tsx";
import { usePaneSlots } from "../pane-slots.ts";
import { AvailabilityTab } from "./availability-tab.tsx";
import { DataTab } from "./data-tab.tsx";
import { FindingsTab } from "./findings-tab.tsx";
import { WhatIfTab } from "./what-if-tab.tsx";

export function RisksTab() {
  const { scenarios } = usePaneSlots();
  return (
    <TabBody>
      <PaneSection id="other-risks">
        <FindingsTab />
      </PaneSection>
      <PaneSection id="availability">
        <AvailabilityTab />
      </PaneSection>
      <PaneSection id="blast-radius" isCollapsible>
        <WhatIfTab />
        {scenarios}
      </PaneSection>
      <PaneSection id="durability" isCollapsible>
        <DataTab />
      </PaneSection>
    </TabBody>
  );
}
