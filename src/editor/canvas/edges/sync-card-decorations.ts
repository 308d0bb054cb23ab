import { catalog } from "#library/catalog.ts";
import { bareIconBox } from "#src/analysis/appearance/bare-icon-box.ts";
import { cardScales } from "#src/analysis/appearance/card-layout.ts";
import { liveStateOfEdgesInto, stateOfEdgesInto } from "#src/analysis/appearance/edge-appearance.ts";
import { machineCount, sheetCount } from "#src/analysis/appearance/node-appearance.ts";
import { drawnReaders, withoutReplacedStandbys } from "#src/analysis/compile/resolve/replica-topology.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { type CardDecorations, noDecorations } from "#src/core/design/geometry/card-decorations.ts";
import { definedFields, getOrCreate, sameEntries } from "#src/core/util/collections.ts";
import { callAll } from "#src/core/util/listeners.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import type { Session } from "#src/editor/session/session.ts";
import { displayedGroups, onDisplayChange } from "#src/editor/shared/displayed-groups.ts";
import { journeyHighlightSlice } from "#src/editor/shared/journeys/journey-highlight.ts";
import { expandedNodeSlice } from "#src/editor/shared/shard-view.ts";
import { blastRadiusSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { defineSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";
import type { CanvasStore } from "../canvas-store.ts";
import type { ScreenSize } from "../detail-levels.ts";
import { nodeReport } from "../report-by-id.ts";

type DecorationsByNode = ReadonlyMap<string, CardDecorations>;

/** The stacks and tags that arrowheads and labels avoid. Equal values share one object, and plain cards have no entry. */
export const cardDecorationsSlice = defineSlice<DecorationsByNode>(() => new Map());

const interned = new Map<string, CardDecorations>();

function intern(sheets: number, hasStep: boolean, hasTag: boolean, size: ScreenSize, icon?: Box): CardDecorations {
  const key = `${sheets} ${hasStep} ${hasTag} ${size} ${icon?.x} ${icon?.width}`;
  const compactFontSize = size === "whole" || size === "far" ? undefined : cardScales[size].fontSize;
  return getOrCreate(interned, key, () => ({
    sheets,
    hasStep,
    hasTag,
    ...definedFields({ compactFontSize, icon }),
  }));
}

/** Keeps `cardDecorationsSlice` up to date. Returns a function that stops it. */
export function syncCardDecorations(canvas: CanvasStore, session: Session): () => void {
  const ui = uiStore(session);
  const update = (): void => {
    const [before, after] = [ui.get(cardDecorationsSlice), collectDecorations(session, canvas.getState().size)];
    if (!sameEntries(before, after)) ui.set(cardDecorationsSlice, after);
  };
  update();
  const stops = [
    session.store.subscribe((state, before) => {
      const isSame = state.design.nodes === before.design.nodes && state.headline === before.headline;
      const selectsIcon =
        state.selectedNodes !== before.selectedNodes &&
        [...state.selectedNodes, ...before.selectedNodes].some(
          (id) => state.design.nodes.get(id)?.cardStyle === "icon",
        );
      if (!isSame || selectsIcon || shouldShowMetrics(state) !== shouldShowMetrics(before)) update();
    }),
    canvas.subscribe((state, before) => {
      if (state.size !== before.size) update();
    }),
    ui.subscribe(journeyHighlightSlice, update),
    ui.subscribe(expandedNodeSlice, update),
    ui.subscribe(blastRadiusSlice, update),
    onDisplayChange(session, update),
    ui.subscribe(playbackSlice, (state, before) => {
      if (state.live !== before.live) update();
    }),
  ];
  return () => callAll(stops);
}

function collectDecorations(session: Session, size: ScreenSize): DecorationsByNode {
  if (size === "far") return new Map();
  const state = session.getState();
  const headline = shouldShowMetrics(state) ? state.headline : null;
  const { live } = uiStore(session).get(playbackSlice);
  const steps = uiStore(session).get(journeyHighlightSlice)?.path?.stepByNode;
  const expandedId = uiStore(session).get(expandedNodeSlice);
  const marks = uiStore(session).get(blastRadiusSlice)?.nodes;
  const decorations = new Map<string, CardDecorations>();
  const { design: shown, shownAs, members } = displayedGroups(session);
  for (const node of state.design.nodes.values()) {
    const [metrics, liveNode] = [nodeReport(headline, node.id), live?.nodes.get(node.id)];
    const status = liveNode === undefined ? stateOfEdgesInto(metrics) : liveStateOfEdgesInto(liveNode);
    const kind = catalog.get(node.kind);
    const sheets =
      kind === undefined || status === "down" || node.id === expandedId
        ? 0
        : sheetCount(
            machineCount(
              withoutReplacedStandbys(node, drawnReaders(state.design, catalog, node.id)),
              kind,
              metrics?.instances,
            ),
          );
    const hasStep = steps?.has(node.id) === true;
    const hasTag = status !== "normal" || Boolean(marks?.get(node.id)?.role);
    // A selected card shows its face, and metrics fill its width.
    const isBare = !shouldShowMetrics(state) && !liveNode && !hasStep && !hasTag && !state.selectedNodes.has(node.id);
    const icon = isBare ? bareIconBox(shown.nodes.get(node.id) ?? node) : undefined;
    const card = shownAs.get(node.id);
    if (card !== undefined) {
      const others = decorations.get(card) ?? noDecorations;
      const stack = sheetCount(members.get(card)?.length ?? 0);
      decorations.set(card, intern(stack, hasStep || others.hasStep, hasTag || others.hasTag, size));
    } else if (icon) decorations.set(node.id, intern(0, false, false, size, icon));
    else if (sheets > 0 || hasStep || hasTag) decorations.set(node.id, intern(sheets, hasStep, hasTag, size));
  }
  return decorations;
}
