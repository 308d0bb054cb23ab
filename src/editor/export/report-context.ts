import { catalog } from "#library/catalog.ts";
import { withOfferedFixes } from "#src/analysis/advice/offered-fixes.ts";
import type { SavedAnswers } from "#src/analysis/advice/what-if/answer-saved.ts";
import { sizedFor } from "#src/analysis/compile/sizing-load.ts";
import { defaultHeadroom, defaultScalingLoad, type ScalingPlan } from "#src/analysis/planning/scaling/scaling-plan.ts";
import { reportedQuestions } from "#src/analysis/what-if/saved-questions.ts";
import { withDesignName } from "#src/core/design/names.ts";
import { formatLocalDate } from "#src/core/util/format-local-date.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { analysisStatusOf } from "#src/editor/session/analysis-status.ts";
import { currentResult, queryFor } from "#src/editor/session/background-analyses.ts";
import type { BackgroundAnalysisQuery } from "#src/editor/session/ports.ts";
import { proposalState } from "#src/editor/session/proposal-state.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { waitForState } from "#src/editor/session/wait-for-state.ts";
import { loadLogos, shownLogos } from "#src/editor/shared/components/use-logo.ts";
import { sharedDesign } from "#src/editor/shared/shared-design.ts";
import { withExportProgress } from "#src/editor/ui-store/export-wait.ts";
import { showAllNumbers } from "#src/editor/ui-store/preferences.ts";
import { scalingBlockerSlice, scalingPlanSlice } from "#src/editor/ui-store/scaling-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import type { ReportContext } from "#src/io/report/report-context.ts";
import { scalingOmission } from "#src/io/report/sections/scaling.ts";

/**
 * Collects the report inputs, including likely ranges and failure analysis that match the current revision and load.
 * Returns null if the design isn't analyzed yet.
 */
export function reportContextOf(state: SessionState, isFull = false): ReportContext | null {
  const { design, report, load, whatIfEffects } = state;
  if (report === null) return null;
  const backing = currentResult(state, backingQuery(state, isFull));
  return {
    design: withDesignName(sizedFor(design, load), state.stored),
    catalog,
    report: withOfferedFixes(report, backing?.suggestedFixes ?? {}),
    actions: backing?.actions,
    curve: state.curve ?? undefined,
    answers: currentResult(state, answersQuery(state, isFull)),
    likely: backing?.likely,
    verdictChanges: backing?.verdictChanges ?? {},
    whatIf: currentResult(state, queryFor("whatIf", state)) ?? null,
    whatIfEffects,
    logos: shownLogos(),
    hasAllNumbers: showAllNumbers.isOn(),
    writtenOn: formatLocalDate(Date.now()),
  };
}

/** Adds the proposals that the user shares, and the scaling plan if the user has one open or the report is full. */
export function sharedReportContext(session: Session, isFull: boolean): ReportContext | null {
  const state = session.getState();
  const context = reportContextOf(state, isFull);
  if (context === null) return null;
  const stored = sharedDesign(session);
  const defaultPlan = needsScalingPlan(state, isFull) ? currentResult(state, scalingQuery) : undefined;
  return {
    ...context,
    design: { ...context.design, decisions: proposalState(stored, state.proposalId).design.decisions },
    stored: withDesignName(stored, stored),
    proposal: stored.proposals.get(state.proposalId ?? ""),
    scalingPlan: openScalingPlan(session) ?? defaultPlan,
  };
}

const backingQuery = (state: SessionState, isFull: boolean) => ({ ...queryFor("backing", state), isFull });

const scalingQuery = { type: "scaling", load: defaultScalingLoad, headroom: defaultHeadroom } as const;

const needsScalingPlan = ({ design, whatIfEffects }: SessionState, isFull: boolean): boolean =>
  isFull && scalingOmission({ design, catalog, whatIfEffects }) === null;

function openScalingPlan(session: Session): ScalingPlan | undefined {
  const view = uiStore(session).get(scalingPlanSlice);
  return view?.status === "ready" && !view.isStale ? view.plan : undefined;
}

function answersQuery({ load }: SessionState, isFull: boolean) {
  return { type: "answers", load, ...(isFull && { isFull }) } as const;
}

function startUnlessCurrent(session: Session, query: BackgroundAnalysisQuery): void {
  if (currentResult(session.getState(), query) === undefined) session.startBackgroundAnalysis(query);
}

export async function waitForAnswers(session: Session): Promise<SavedAnswers | undefined> {
  startUnlessCurrent(session, answersQuery(session.getState(), false));
  const answered = waitForState(session, ({ answers }) => answers.progress === null);
  const state = await withExportProgress(session, answered);
  if (state.answers.failure !== null) throw new Error(state.answers.failure);
  return currentResult(state, answersQuery(state, false));
}

/** Starts the only slow analysis that page one needs, unless its result is current. */
export function startTopActions(session: Session, isFull = false): void {
  startUnlessCurrent(session, backingQuery(session.getState(), isFull));
}

/** Starts the analyses that the report still needs. Call the returned function when the report is no longer needed. */
export function startReportAnalyses(session: Session, isFull: boolean): () => void {
  const state = session.getState();
  const { load, whatIfEffects } = state;
  const context = reportContextOf(state);
  startTopActions(session, isFull);
  const mayPlan = uiStore(session).get(scalingBlockerSlice) === null && openScalingPlan(session) === undefined;
  if (mayPlan && needsScalingPlan(state, isFull)) startUnlessCurrent(session, scalingQuery);
  if (reportedQuestions(state).length > 0) startUnlessCurrent(session, answersQuery(state, isFull));
  if (isFull && (context?.whatIf == null || state.whatIf.result?.isComplete !== true))
    session.startBackgroundAnalysis({ type: "whatIf", load, whatIfEffects });
  return isFull ? session.subscribeToCurve() : () => {};
}

type Run = Pick<SessionState["backing"], "progress" | "failure">;

/** Returns the report's slow analyses by name. */
function slowAnalysesOf(state: SessionState, isFull: boolean): Readonly<Record<string, Run>> {
  const failure = state.analysisFailure;
  const curve = { progress: failure === null ? { done: 0, total: null } : null, failure };
  return {
    "top actions": state.backing,
    ...(isFull && state.curve === null && state.report !== null && { "latency chart": curve }),
    ...(needsScalingPlan(state, isFull) && { "scaling plan": state.scaling }),
    "saved scenarios": state.answers,
    ...(isFull && { "failure analysis": state.whatIf }),
  };
}

/** Names the report's slow analyses that are running or have failed. */
export function listUnfinishedAnalyses(state: SessionState, isFull: boolean): readonly string[] {
  return Object.entries(slowAnalysesOf(state, isFull))
    .filter(([, { progress, failure }]) => progress !== null || failure !== null)
    .map(([name]) => name);
}

/** Returns true while any result in the report is still being computed. */
function isReportPending(state: SessionState, isFull: boolean): boolean {
  const runs = Object.values(slowAnalysesOf(state, isFull));
  return runs.some(({ progress }) => progress !== null) || analysisStatusOf(state) === "computing";
}

export function describeReportStatus(state: SessionState, isFull: boolean): string {
  if (analysisStatusOf(state) === "failed") return "The report needs the analysis.";
  if (isReportPending(state, isFull)) return "Some results are still being computed.";
  const failed = listUnfinishedAnalyses(state, isFull);
  return failed.length === 0
    ? "The report is ready."
    : `Couldn't compute: ${joinWithAnd(failed)}. An export tries again.`;
}

/** Resolves with the session state after all report results are ready, or with partial results after `maxWaitMs`. */
export async function waitForReport(session: Session, isFull: boolean, maxWaitMs?: number): Promise<SessionState> {
  const release = startReportAnalyses(session, isFull);
  await Promise.race([
    waitForState(session, (state) => !isReportPending(state, isFull)),
    ...(maxWaitMs === undefined ? [] : [new Promise((resolve) => setTimeout(resolve, maxWaitMs))]),
  ]);
  await loadLogos(session.getDesign());
  release();
  return session.getState();
}
