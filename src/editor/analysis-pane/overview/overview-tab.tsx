import { Suspense } from "react";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { JourneysSection } from "../journeys/journeys-section.tsx";
import { TabBody } from "../pane-section.tsx";
import { usePaneSlots } from "../pane-slots.ts";
import { TopRisks } from "../risks/top-risks.tsx";
import { Answer } from "./answer.tsx";
import { MetricTiles } from "./metric-tiles.tsx";

const MissingTraffic = lazyComponent(
  async () => (await import("../assumptions/traffic-notices.tsx")).MissingTraffic,
  () => null,
);

const AssumptionsLink = lazyComponent(
  async () => (await import("../assumptions/assumptions-link.tsx")).AssumptionsLink,
  () => null,
);

const ProposalOverview = lazyComponent(
  async () => (await import("../proposal/proposal-overview.tsx")).ProposalOverview,
);

export function OverviewTab() {
  const { aboveOverview } = usePaneSlots();
  const proposalId = useSession((state) => state.proposalId);
  return (
    <TabBody>
      {aboveOverview}
      {proposalId === null ? (
        <DesignOverview />
      ) : (
        <Suspense>
          <ProposalOverview id={proposalId}>
            <DesignOverview />
          </ProposalOverview>
        </Suspense>
      )}
    </TabBody>
  );
}

function DesignOverview() {
  const hasResults = useSession(({ design }) => hasTraffic(design));
  return (
    <>
      <Answer />
      <MetricTiles />
      {hasResults ? (
        <>
          <Suspense>
            <MissingTraffic />
          </Suspense>
          <TopRisks />
        </>
      ) : null}
      <JourneysSection />
      <Suspense>{hasResults ? <AssumptionsLink /> : null}</Suspense>
    </>
  );
}
