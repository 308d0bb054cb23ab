import { type CardDecorations, noDecorations } from "#src/core/design/geometry/card-decorations.ts";
import { liveStateOfEdgesInto, stateOfEdgesInto } from "#src/core/metrics/appearance/edge-appearance.ts";
import { bottleneckOf } from "#src/core/metrics/headline-metrics.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import type { Session } from "#src/editor/session/session.ts";
import { journeyHighlightSlice } from "#src/editor/shared/journey-highlight.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { defineSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";
import { nodeReport } from "../nodes/report-by-id.ts";

type DecorationsByNode = ReadonlyMap<string, CardDecorations>;

/** The stacks and tags that arrowheads and labels avoid. Equal values share one object, and plain cards have no entry. */
export const cardDecorationsSlice = defineSlice<DecorationsByNode>(() => new Map());

const interned: CardDecorations[] = [noDecorations];

function intern(sheets: number, hasStep: boolean, hasTag: boolean): CardDecorations {
  const key = sheets * 4 + Number(hasStep) * 2 + Number(hasTag);
  interned[key] ??= { sheets, hasStep, hasTag };
  return interned[key];
}

/** Keeps `cardDecorationsSlice` up to date. Returns a function that stops it. */
export function syncCardDecorations(session: Session): () => void {
  const ui = uiStore(session);
  const update = (): void => {
    const [before, after] = [ui.get(cardDecorationsSlice), collectDecorations(session)];
    const isSame = before.size === after.size && [...after].every(([id, value]) => before.get(id) === value);
    if (!isSame) ui.set(cardDecorationsSlice, after);
  };
  update();
  const stops = [
    session.store.subscribe((state, before) => {
      const isSame = state.design.nodes === before.design.nodes && state.report === before.report;
      if (!isSame || shouldShowMetrics(state) !== shouldShowMetrics(before)) update();
    }),
    ui.subscribe(journeyHighlightSlice, update),
    ui.subscribe(playbackSlice, (state, before) => {
      if (state.live !== before.live) update();
    }),
  ];
  return () => {
    for (const stop of stops) stop();
  };
}

function collectDecorations(session: Session): DecorationsByNode {
  const state = session.store.getState();
  const report = shouldShowMetrics(state) ? state.report : null;
  const { live } = uiStore(session).get(playbackSlice);
  const steps = uiStore(session).get(journeyHighlightSlice)?.path?.stepByNode;
  const bottleneck = live === null ? report && bottleneckOf(report) : live.bottleneck;
  const decorations = new Map<string, CardDecorations>();
  for (const node of state.design.nodes.values()) {
    const [metrics, liveNode] = [nodeReport(report, node.id), live?.nodes.get(node.id)];
    const status = liveNode === undefined ? stateOfEdgesInto(metrics) : liveStateOfEdgesInto(liveNode);
    const sheets = Math.min(2, (metrics?.instances ?? 1) - 1);
    const value = intern(sheets, steps?.has(node.id) === true, node.id === bottleneck || status !== "normal");
    if (value !== noDecorations) decorations.set(node.id, value);
  }
  return decorations;
}
