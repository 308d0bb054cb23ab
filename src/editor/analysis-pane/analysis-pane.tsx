import { type ReactNode, Suspense, useEffect, useRef } from "react";
import { useStore } from "zustand";
import type { Design, Problem } from "#src/core/design/document.ts";
import { connectionName, journeyLabel, nodeName } from "#src/core/design/names.ts";
import { type AnalysisTab, analysisTabs, pageTitle, tabOfPage } from "#src/editor/session/pane-pages.ts";
import { locateProblem, type ProblemLocation } from "#src/editor/shared/problem-list.tsx";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { useComputing } from "#src/editor/shared/use-computing.ts";
import { usePreload } from "#src/editor/shared/use-preload.ts";
import { openQuestionSlice } from "#src/editor/ui-store/open-question.ts";
import { showFindingsOf } from "#src/editor/ui-store/pane-slices.ts";
import { useShownEditor } from "#src/editor/ui-store/scaling-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { EditorContext, useDesign, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import { lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { preloadableComponent } from "#src/editor/widgets/preloadable-component.tsx";
import { ProgressBar } from "#src/editor/widgets/progress-bar.tsx";
import { Tabs } from "#src/editor/widgets/tabs.tsx";
import hiddenStyles from "#src/editor/widgets/visually-hidden.module.css";
import styles from "./analysis-pane.module.css";
import { OverviewTab } from "./overview/overview-tab.tsx";
import { type PaneSlots, PaneSlotsContext } from "./pane-slots.ts";
import { PaneNote } from "./pane-text.tsx";

interface AnalysisPaneProps {
  readonly slots: PaneSlots;
  /** Replaces the analysis while it has something to show. */
  readonly inspector: ReactNode;
}

/** These views load lazily because an empty design doesn't need them. */
const lazyViews = {
  performance: preloadableComponent(async () => (await import("./performance/performance-tab.tsx")).PerformanceTab),
  risks: preloadableComponent(async () => (await import("./risks/risks-tab.tsx")).RisksTab),
  cost: preloadableComponent(async () => (await import("./cost/cost-tab.tsx")).CostTab),
  assumptions: preloadableComponent(async () => (await import("./assumptions/assumptions-page.tsx")).AssumptionsPage),
  explanation: preloadableComponent(async () => (await import("./explanation-panel.tsx")).ExplanationPanel),
};

const LazyWhatIfPanel = lazyComponent(async () => (await import("./what-if/what-if-panel.tsx")).WhatIfPanel);

function preloadViews(): void {
  for (const { preload } of Object.values(lazyViews)) preload();
}

export function AnalysisPane({ slots, inspector }: AnalysisPaneProps) {
  const session = useSessionCommands();
  const activeTab = useSession(({ requestedPage }) => tabOfPage(requestedPage?.page ?? "overview"));
  const question = useUi(openQuestionSlice);
  const shownEditor = useShownEditor();
  const isExplaining = useStore(shownEditor.session.store, (state) => state.explainedMetric !== null);
  usePreload(preloadViews);
  const showTab = (id: AnalysisTab) => {
    // Clicking the Risks tab clears its component filter.
    if (id === "risks") showFindingsOf(session, null);
    session.showPage(id);
  };
  const Tab = activeTab === "overview" ? OverviewTab : lazyViews[activeTab].Component;
  const isTab = analysisTabs.includes(activeTab);
  const isPage = !isTab && question === null;
  const frame = useRef<HTMLDivElement>(null);
  const wasPage = useRef(false);
  // The control that opens or leaves a page unmounts, and would drop the focus.
  // biome-ignore lint/correctness/useExhaustiveDependencies: one page can also open another.
  useEffect(() => {
    if ((isPage || wasPage.current) && document.activeElement === document.body)
      frame.current?.querySelector<HTMLElement>(isPage ? "section" : '[aria-selected="true"]')?.focus();
    wasPage.current = isPage;
  }, [isPage, activeTab]);
  const content = (
    <>
      <AnalysisProblems />
      <Suspense>{question === null ? <Tab /> : <LazyWhatIfPanel key={question.serial} open={question} />}</Suspense>
    </>
  );
  return (
    <PaneSlotsContext value={slots}>
      <div ref={frame} className={styles["frame"]}>
        <h2 className={hiddenStyles["hidden"]}>Analysis</h2>
        {isPage ? (
          <section key={activeTab} className={styles["view"]} aria-label={pageTitle(activeTab)} tabIndex={-1}>
            {content}
          </section>
        ) : (
          <div className={styles["view"]}>
            <Tabs
              label="Analysis"
              value={isTab ? activeTab : "overview"}
              progress={<ComputingIndicator />}
              onChange={showTab}
              tabs={analysisTabs.map((id) => ({ id, label: pageTitle(id), content }))}
            />
          </div>
        )}
        {inspector}
        <EditorContext value={shownEditor}>
          <Suspense>{isExplaining ? <lazyViews.explanation.Component /> : null}</Suspense>
        </EditorContext>
      </div>
    </PaneSlotsContext>
  );
}

function ComputingIndicator() {
  return useComputing() ? <ProgressBar label="Computing" value={null} delayMs={0} /> : null;
}

const maxProblems = 5;

/** Lists the errors that prevent analysis, each with a link to its settings. */
function AnalysisProblems() {
  const problems = useSession((state) => state.analysisProblems);
  const design = useDesign();
  if (problems.length === 0) return null;
  return (
    <div className={styles["problems"]}>
      {problems.slice(0, maxProblems).map((problem) => (
        <ProblemBanner key={`${problem.path} ${problem.message}`} design={design} problem={problem} />
      ))}
      {problems.length > maxProblems ? (
        <PaneNote>More errors not shown: {problems.length - maxProblems}</PaneNote>
      ) : null}
    </div>
  );
}

function ProblemBanner({ design, problem }: { readonly design: Design; readonly problem: Problem }) {
  const session = useSessionCommands();
  const location = locateProblem(design, problem.path);
  return (
    <Banner
      tone="over"
      title={
        location === null ? "Can't analyze this design" : `Can't analyze ${formatProblemLocation(design, location)}`
      }
      actions={
        location === null ? null : (
          <Button size="small" onClick={() => showSettings(session, location.table, location.id)}>
            Open settings
          </Button>
        )
      }
    >
      {problem.message} Expected: {problem.expected}.
    </Banner>
  );
}

function formatProblemLocation(design: Design, { table, id }: ProblemLocation): string {
  if (table === "journeys") return journeyLabel(design, id);
  if (table === "nodes") return nodeName(design, id);
  const edge = design.edges.get(id);
  return edge === undefined ? id : connectionName(design, edge);
}
