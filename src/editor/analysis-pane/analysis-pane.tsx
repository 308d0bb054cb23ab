import { type ReactNode, Suspense, useEffect, useState } from "react";
import { hasTraffic } from "#src/core/compile/has-traffic.ts";
import type { PanePage, TopLevelPage } from "#src/editor/session/session.ts";
import { useComputing } from "#src/editor/shared/use-computing.ts";
import { openedFindingSlice, selectedJourneySlice, showFindingsOf } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { preloadableComponent, useWhenIdle } from "#src/editor/widgets/preloadable-component.tsx";
import { ProgressBar } from "#src/editor/widgets/progress-bar.tsx";
import { Tabs } from "#src/editor/widgets/tabs.tsx";
import { AnalysisProblems } from "./analysis-problems.tsx";
import styles from "./pane.module.css";
import { DetailFrame } from "./detail-frame.tsx";
import { FailuresBadge } from "./risks/failures-badge.tsx";
import { analysisTabs, type ExternalPage, isDetailPage, isExternalPage, tabOfPage } from "./pages.ts";
import { fetchAssumptions, tabPages } from "./tab-pages.tsx";
import { usePageFocus } from "./use-page-focus.ts";

interface AnalysisPaneProps {
  readonly externalPages: Readonly<Record<ExternalPage, ReactNode>>;
  /** The inspector, shown below the tabs. */
  readonly inspector: ReactNode;
  readonly aboveSummary?: ReactNode;
}

/** Detail pages load lazily because an empty design doesn't need them. */
const { Component: LazyDetailPage, preload: fetchDetailPages } = preloadableComponent(
  async () => (await import("./detail-page-content.tsx")).DetailPageContent,
);
const { Component: ExplanationPanel, preload: fetchExplanations } = preloadableComponent<object>(
  async () => (await import("./explanation-panel.tsx")).ExplanationPanel,
);

function fetchDetails(): void {
  fetchDetailPages();
  fetchExplanations();
  fetchAssumptions();
}

/** The analysis tabs, with the inspector for the selection below them. */
export function AnalysisPane({ externalPages, inspector, aboveSummary }: AnalysisPaneProps) {
  const session = useSessionCommands();
  const page = usePage();
  const activeTab = tabOfPage(page);
  const pane = usePageFocus(page);
  useEffect(
    () => () => {
      uiStore(session).set(selectedJourneySlice, null);
      uiStore(session).set(openedFindingSlice, null);
    },
    [session],
  );
  const isExplaining = useSession((state) => state.explainedMetric !== null);
  const hasNodes = useSession((state) => state.design.nodes.size > 0);
  useWhenIdle(hasNodes, fetchDetails);
  const showTab = (id: TopLevelPage) => {
    // Clicking the Failures tab clears its component filter.
    if (id === "failures") showFindingsOf(session, null);
    session.showPage(id);
  };
  return (
    <div className={styles["frame"]} ref={pane}>
      <div className={styles["places"]}>
        <Tabs
          label="Analysis"
          value={activeTab}
          progress={<ComputingIndicator />}
          onChange={showTab}
          tabs={analysisTabs.map(({ id, label }) => ({
            id,
            label,
            badge: id === "failures" ? <FailuresBadge /> : undefined,
            content: isDetailPage(page) ? (
              <DetailFrame key={page} page={page}>
                {isExternalPage(page) ? (
                  externalPages[page]
                ) : (
                  <>
                    <AnalysisProblems />
                    <Suspense>
                      <LazyDetailPage page={page} />
                    </Suspense>
                  </>
                )}
              </DetailFrame>
            ) : (
              <>
                {page === "summary" && aboveSummary}
                <AnalysisProblems />
                {tabPages[page]}
              </>
            ),
          }))}
        />
      </div>
      <Suspense>{isExplaining ? <ExplanationPanel /> : null}</Suspense>
      {inspector}
    </div>
  );
}

function ComputingIndicator() {
  return useComputing() ? <ProgressBar label="Computing" value={null} delayMs={0} /> : null;
}

/** Returns the requested page. Defaults to Summary, or to Traffic if the design has no traffic. */
function usePage(): PanePage {
  const { store } = useSessionCommands();
  const [defaultTab] = useState<TopLevelPage>(() => (hasTraffic(store.getState().design) ? "summary" : "traffic"));
  return useSession((state) => state.requestedPage?.page) ?? defaultTab;
}
