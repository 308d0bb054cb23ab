import { catalog } from "#library/catalog.ts";
import { traceRouting } from "#src/analysis/compile/trace-routing.ts";
import { type JourneySteps, journeySteps, type StepMode } from "#src/analysis/metrics/steps/journey-steps.ts";
import { designWithRow } from "#src/analysis/paths/split-by-service.ts";
import { journeyIdOf } from "#src/core/design/ids.ts";
import type { RoutingReport } from "#src/core/results/journey-flow-report.ts";
import { findRow } from "#src/core/results/journey-rows.ts";
import { callAll } from "#src/core/util/listeners.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { blastRadiusSlice, comparisonSlice, presentationSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { selectedJourneySlice, selectedServiceRowSlice } from "#src/editor/ui-store/pane-slices.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { defineNullableSlice, uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { followSelectedRow } from "./follow-selected-row.ts";
import { selectedRowOf } from "./selected-row.ts";
import { stepModeSlice } from "./step-mode.ts";
import { tracePreviewSlice, traceSlice } from "./trace-state.ts";

export interface JourneyHighlight {
  /** ID of a journey or of one of its rows. */
  readonly journeyId: string;
  readonly isWrite: boolean;
  readonly mode: StepMode;
  /** Null until the journey is analyzed. */
  readonly path: JourneySteps | null;
}

/** The journey that the canvas draws. Each card and connection subscribes only to this derived state. */
export const journeyHighlightSlice = defineNullableSlice<JourneyHighlight>();

export function writesOver(highlight: JourneyHighlight | null, edgeId: string): boolean {
  return highlight?.isWrite === true && highlight.path?.edgeIds.has(edgeId) === true;
}

/** The journey that the current slide presents. In a presentation, it replaces the selected journey. */
export const slideJourneySlice = defineNullableSlice<string>();

/** Keeps `journeyHighlightSlice` up to date. Returns a function that stops it. */
export function syncJourneyHighlight(session: Session): () => void {
  const ui = uiStore(session);
  const update = (): void => {
    const [before, after] = [ui.get(journeyHighlightSlice), highlightOf(session)];
    const isSame = before?.journeyId === after?.journeyId && before?.path === after?.path;
    if (!isSame || before?.mode !== after?.mode) ui.set(journeyHighlightSlice, after);
  };
  update();
  const selection = [selectedJourneySlice, selectedServiceRowSlice, slideJourneySlice, traceSlice, tracePreviewSlice];
  const overlays = [presentationSlice, playbackSlice, blastRadiusSlice, comparisonSlice];
  const stops = [
    session.store.subscribe((_, before) => {
      followSelectedRow(session, before.design);
      update();
    }),
    ...[...selection, ...overlays, stepModeSlice].map((slice) => ui.subscribe<unknown>(slice, update)),
  ];
  return () => callAll(stops);
}

/** An interview hides the metrics, but the candidate still needs to see and edit each journey's path. */
export function canHighlightJourney(state: SessionState): boolean {
  return state.redaction !== null || shouldShowMetrics(state);
}

/** Returns a report in which `findRow` finds the path of a journey or row. Null if the design isn't analyzed. */
export function routingOf({ design, report, redaction }: SessionState, id: string): RoutingReport | null {
  if (redaction === null) return report;
  const routing = valueOrNull(traceRouting(designWithRow(design, id), catalog));
  if (routing === null || design.journeys.has(id)) return routing;
  const journey = { id: journeyIdOf(id), services: routing.journeys };
  return { ...routing, journeys: [journey] };
}

function highlightOf(session: Session): JourneyHighlight | null {
  const ui = uiStore(session);
  const state = session.getState();
  const journeyId = ui.get(presentationSlice) === null ? selectedRowOf(session) : ui.get(slideJourneySlice);
  const journey = state.design.journeys.get(journeyIdOf(journeyId ?? ""));
  if (journeyId === null || journey === undefined) return null;
  const isWrite = journey.operation === "write";
  const mode = ui.get(stepModeSlice);
  if (ui.get(traceSlice) !== null) return { journeyId, isWrite, mode, path: ui.get(tracePreviewSlice) };
  if (!canHighlightJourney(state)) return null;
  // These views show a different state of the design, which the steps' latencies would contradict.
  if (ui.get(playbackSlice).run !== null || ui.get(blastRadiusSlice) !== null || ui.get(comparisonSlice) !== null)
    return null;
  const flow = findRow(routingOf(state, journeyId)?.journeys, journeyId)?.flow;
  return { journeyId, isWrite, mode, path: flow === undefined ? null : journeySteps(flow) };
}

/** Returns whether the highlighted journey uses a component, or null if no journey is highlighted. */
export function useJourneyRole(nodeId: string): "on-path" | "off-path" | null {
  return useUi(journeyHighlightSlice, (highlight) => {
    if (highlight === null || highlight.path === null) return null;
    return highlight.path.nodeIds.has(nodeId) ? "on-path" : "off-path";
  });
}

/** True if the canvas compares two versions and the item is the same in both. */
export function useIsUnchanged(id: string): boolean {
  return useUi(comparisonSlice, (comparison) => comparison !== null && !comparison.markers.has(id));
}

/** True if the item is dimmed because it's unchanged in a comparison or isn't on the current slide. */
export function useIsDimmed(id: string): boolean {
  const isUnchanged = useIsUnchanged(id);
  const isOffSlide = useUi(presentationSlice, (presentation) => presentation?.visibleIds?.has(id) === false);
  return isUnchanged || isOffSlide;
}
