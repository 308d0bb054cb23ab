import { Suspense, useEffect, useRef } from "react";
import { hasTraffic } from "#src/core/compile/journey-rates.ts";
import { headlineNotice } from "#src/core/metrics/text/headline-notice.ts";
import { unique } from "#src/core/util/collections.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useDesign, useIsAnalyzed, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { TopAssumptions } from "../assumptions/top-assumptions.tsx";
import { JourneysSection } from "../journeys/journeys-section.tsx";
import styles from "../notices.module.css";
import { TabBody } from "../pane-section.tsx";
import { usePaneSlots } from "../pane-slots.ts";
import { PaneDetails, PaneLink, PaneNote } from "../pane-text.tsx";
import { TopRisks } from "../risks/top-risks.tsx";
import { Bottlenecks } from "./bottlenecks.tsx";
import { MetricTiles } from "./metric-tiles.tsx";
import rowStyles from "./overview-tab.module.css";

const TrafficNotices = lazyComponent<{ level: "warning" }>(
  async () => (await import("../assumptions/traffic-notices.tsx")).TrafficNotices,
  () => null,
);

const LeastCertainInput = lazyComponent<object>(
  async () => (await import("../assumptions/least-certain-input.tsx")).LeastCertainInput,
  () => null,
);

export function OverviewTab() {
  const { aboveOverview } = usePaneSlots();
  const hasResults = useSession(({ design }) => hasTraffic(design));
  const isAnalyzed = useIsAnalyzed();
  return (
    <TabBody>
      {aboveOverview}
      <PinnedTiles />
      {hasResults ? (
        <div className={rowStyles["leastCertain"]}>
          <Suspense>{isAnalyzed ? <LeastCertainInput /> : null}</Suspense>
        </div>
      ) : null}
      {hasResults ? <VerdictNotice /> : null}
      <Suspense>{hasResults ? <TrafficNotices level="warning" /> : null}</Suspense>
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

const overloadLinks = {
  assumed: { label: "Check defaults", page: "defaults" },
  confirmed: { label: "Show risks", page: "risks" },
} as const;

/** Names a problem that the tiles don't explain, such as the overloaded component. */
function VerdictNotice() {
  const session = useSessionCommands();
  const design = useDesign();
  const headline = useSession((state) => state.headline);
  const journeyId = useUi(selectedJourneySlice);
  const isSimulating = useUi(playbackSlice, ({ live }) => live !== null);
  const notice = headline === null || isSimulating ? null : headlineNotice(design, headline, journeyId);
  if (notice === null) return null;
  const link = notice.overload === undefined ? null : overloadLinks[notice.overload];
  return (
    <div className={styles["notice"]} data-tone={notice.tone}>
      <p>{notice.text}</p>
      {link === null ? null : <PaneLink onClick={() => session.showPage(link.page)}>{link.label}</PaneLink>}
    </div>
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
