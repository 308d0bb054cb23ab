import { Suspense } from "react";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { unique } from "#src/core/util/collections.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { JourneysSection } from "../journeys/journeys-section.tsx";
import { TabBody } from "../pane-section.tsx";
import { usePaneSlots } from "../pane-slots.ts";
import { PaneDetails, PaneNote } from "../pane-text.tsx";
import { QuestionsButton } from "../questions/questions-button.tsx";
import { TopRisks } from "../risks/top-risks.tsx";
import { Answer } from "./answer.tsx";
import { MetricTiles } from "./metric-tiles.tsx";

const TrafficNotices = lazyComponent(
  async () => (await import("../assumptions/traffic-notices.tsx")).TrafficNotices,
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
            <TrafficNotices level="warning" />
          </Suspense>
          <QuestionsButton />
          <TopRisks />
        </>
      ) : null}
      <JourneysSection />
      <ModelWarnings />
    </>
  );
}

/** Lists what the model ignores or approximates in this design. */
function ModelWarnings() {
  const warnings = useSession((state) => state.headline?.warnings);
  if (warnings === undefined || warnings.length === 0) return null;
  return (
    <PaneDetails summary={formatQuantity(warnings.length, "model warning")}>
      {unique(warnings).map((warning) => (
        <PaneNote key={warning}>{warning}</PaneNote>
      ))}
    </PaneDetails>
  );
}
