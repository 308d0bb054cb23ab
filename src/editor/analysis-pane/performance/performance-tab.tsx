import { PaneSection, TabBody } from "../pane-section.tsx";
import { usePaneSlots } from "../pane-slots.ts";
import { CapacityTab } from "./capacity-tab.tsx";
import { LoadCurveTab } from "./load-curve-tab.tsx";
import { PathsTab } from "./paths-tab.tsx";

export function PerformanceTab() {
  const { traces } = usePaneSlots();
  return (
    <TabBody>
      <PaneSection id="load-curve">
        <LoadCurveTab />
      </PaneSection>
      <PaneSection id="utilization">
        <CapacityTab />
      </PaneSection>
      <PaneSection id="paths" isCollapsible>
        <PathsTab />
      </PaneSection>
      <PaneSection id="traces" isCollapsible>
        {traces}
      </PaneSection>
    </TabBody>
  );
}
