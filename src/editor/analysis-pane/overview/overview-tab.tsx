import { useEffect, useRef } from "react";
import { hasTraffic } from "#src/core/compile/has-traffic.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { TopAssumptions } from "../assumptions/top-assumptions.tsx";
import { JourneysSection } from "../journeys/journeys-section.tsx";
import { TabBody } from "../pane-section.tsx";
import { usePaneSlots } from "../pane-slots.ts";
import { TopRisks } from "../risks/top-risks.tsx";
import { Bottlenecks } from "./bottlenecks.tsx";
import { MetricTiles } from "./metric-tiles.tsx";
import { ModelWarnings, VerdictNotice } from "./notices.tsx";

export function OverviewTab() {
  const { aboveOverview } = usePaneSlots();
  const hasResults = useSession(({ design }) => hasTraffic(design));
  return (
    <TabBody>
      {aboveOverview}
      <PinnedTiles />
      {hasResults ? <VerdictNotice /> : null}
      {hasResults ? <Bottlenecks /> : null}
      <JourneysSection />
      <TopRisks />
      <TopAssumptions />
      <ModelWarnings />
    </TabBody>
  );
}

/** Scrolls to the tiles when the inspector opens, because it leaves space only for them. */
function PinnedTiles() {
  const anchor = useRef<HTMLUListElement>(null);
  const hasSelection = useSession((state) => state.selectedNodes.size + state.selectedEdges.size > 0);
  useEffect(() => {
    if (hasSelection) anchor.current?.scrollIntoView({ block: "nearest" });
  }, [hasSelection]);
  return <MetricTiles ref={anchor} />;
}
