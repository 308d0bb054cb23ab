import {
  journeyTrafficOf,
  type LineRates,
  lineRatesOf,
  trafficWidths,
  type WidthKeyEntry,
  widthKeyOf,
} from "#src/analysis/appearance/line-traffic.ts";
import { findRow } from "#src/core/results/journey-rows.ts";
import { sameEntries } from "#src/core/util/collections.ts";
import { callAll } from "#src/core/util/listeners.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import type { Session } from "#src/editor/session/session.ts";
import { journeyHighlightSlice } from "#src/editor/shared/journeys/journey-highlight.ts";
import { traceSlice } from "#src/editor/shared/journeys/trace-state.ts";
import { blastRadiusSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { defineSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";
import type { CanvasStore } from "../canvas-store.ts";
import { edgeReport } from "../report-by-id.ts";

/** See `trafficWidths`. It keeps its identity if a change of load scales all rates equally. */
export const lineWidthsSlice = defineSlice<ReadonlyMap<string, number>>(() => new Map());
export const widthKeySlice = defineSlice<readonly WidthKeyEntry[]>(() => []);

/** Keeps the lines' widths and their key up to date. Returns an unsubscribe function. */
export function syncLineTraffic(canvas: CanvasStore, session: Session): () => void {
  const ui = uiStore(session);
  const update = (): void => {
    const rates = displayedRates(canvas, session);
    const widths = trafficWidths(rates);
    if (!sameEntries(widths, ui.get(lineWidthsSlice))) ui.set(lineWidthsSlice, widths);
    // A what-if answer has no rates, and a simulation's would flicker.
    const hasKey = ui.get(blastRadiusSlice) === null && ui.get(playbackSlice).live === null;
    const key = hasKey ? widthKeyOf(rates) : [];
    if (!sameJson(key, ui.get(widthKeySlice))) ui.set(widthKeySlice, key);
  };
  update();
  const stops = [
    session.store.subscribe((current, before) => {
      if (current.headline !== before.headline || shouldShowMetrics(current) !== shouldShowMetrics(before)) update();
    }),
    canvas.subscribe((current, before) => {
      if (current.groups.design.edges !== before.groups.design.edges) update();
    }),
    ui.subscribe(playbackSlice, (current, before) => {
      if (current.live !== before.live) update();
    }),
    ui.subscribe(journeyHighlightSlice, update),
    ui.subscribe(traceSlice, update),
    ui.subscribe(blastRadiusSlice, update),
  ];
  return () => callAll(stops);
}

function displayedRates(canvas: CanvasStore, session: Session): LineRates {
  const ui = uiStore(session);
  const state = session.getState();
  if (!shouldShowMetrics(state)) return new Map();
  // A path that the user is tracing has no rates yet.
  if (ui.get(traceSlice) !== null) return new Map();
  const highlight = ui.get(journeyHighlightSlice);
  const journey = highlight && journeyTrafficOf(findRow(state.report?.journeys, highlight.journeyId));
  return lineRatesOf(canvas.getState().groups, {
    reportOf: (id) => edgeReport(state.headline, id),
    journey,
    simulated: ui.get(playbackSlice).live?.edgeRates,
    isWhatIf: ui.get(blastRadiusSlice) !== null,
    marks: ui.get(blastRadiusSlice)?.nodes,
  });
}
