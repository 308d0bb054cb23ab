import { catalog } from "#library/catalog.ts";
import { traceRouting } from "#src/core/compile/trace-routing.ts";
import { type JourneySteps, journeySteps } from "#src/core/metrics/diagrams/journey-steps.ts";
import type { RoutingReport } from "#src/core/results/journey-flow-report.ts";
import { findById } from "#src/core/util/collections.ts";
import { callAll } from "#src/core/util/listeners.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { blastRadiusSlice, comparisonSlice, presentationSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { defineNullableSlice, uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";

export interface JourneyHighlight {
  readonly journeyId: string;
  readonly isWrite: boolean;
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
    if (before?.journeyId !== after?.journeyId || before?.path !== after?.path) ui.set(journeyHighlightSlice, after);
  };
  update();
  const slices = [selectedJourneySlice, slideJourneySlice, presentationSlice, playbackSlice, blastRadiusSlice];
  const stops = [
    session.store.subscribe(update),
    ...[...slices, comparisonSlice].map((slice) => ui.subscribe<unknown>(slice, update)),
  ];
  return () => callAll(stops);
}

/** An interview hides the metrics, but the candidate still needs to see and edit each journey's path. */
export function canHighlightJourney(state: SessionState): boolean {
  return state.redaction !== null || shouldShowMetrics(state);
}

/** Returns the paths to highlight and edit, or null if the design isn't analyzed. */
export function routingOf({ design, report, redaction }: SessionState): RoutingReport | null {
  if (redaction === null) return report;
  const routing = traceRouting(design, catalog);
  return valueOrNull(routing);
}

function highlightOf(session: Session): JourneyHighlight | null {
  const ui = uiStore(session);
  const state = session.getState();
  const journeyId = ui.get(ui.get(presentationSlice) === null ? selectedJourneySlice : slideJourneySlice);
  if (journeyId === null || !state.design.journeys.has(journeyId) || !canHighlightJourney(state)) return null;
  // These views show a different state of the design, which the steps' latencies would contradict.
  if (ui.get(playbackSlice).run !== null || ui.get(blastRadiusSlice) !== null || ui.get(comparisonSlice) !== null)
    return null;
  const flow = findById(routingOf(state)?.journeys, journeyId)?.flow;
  const isWrite = state.design.journeys.get(journeyId)?.operation === "write";
  return { journeyId, isWrite, path: flow === undefined ? null : journeySteps(flow) };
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
