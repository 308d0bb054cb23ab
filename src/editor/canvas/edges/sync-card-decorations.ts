import { catalog } from "#library/catalog.ts";
import { cardScales } from "#src/analysis/appearance/card-layout.ts";
import { setSizeOf, sheetCount } from "#src/analysis/appearance/node-appearance.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import type { CardDecorations, TagShape } from "#src/core/design/geometry/card-decorations.ts";
import { definedFields, sameEntries } from "#src/core/util/collections.ts";
import { callAll } from "#src/core/util/listeners.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import type { Session } from "#src/editor/session/session.ts";
import { displayedGroups, onDisplayChange } from "#src/editor/shared/displayed-groups.ts";
import { journeyHighlightSlice } from "#src/editor/shared/journeys/journey-highlight.ts";
import { expandedNodeSlice } from "#src/editor/shared/shard-view.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { defineSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";
import type { CanvasStore } from "../canvas-store.ts";
import type { ScreenSize } from "../detail-levels.ts";

type DecorationsByNode = ReadonlyMap<string, CardDecorations>;

/** The stacks and tags that arrowheads and labels avoid. Equal values share one object, and plain cards have no entry. */
export const cardDecorationsSlice = defineSlice<DecorationsByNode>(() => new Map());

/** The tags and icon labels on the canvas, by node ID. The maps are mutable, and a new wrapper announces changes. */
const registeredSlice = defineSlice(() => ({ tags: new Map<string, TagShape>(), labels: new Map<string, Box>() }));

/** Makes connection labels and arrowheads avoid a tag, until the returned function is called. */
export function registerTag(session: Session, id: string, shape: TagShape): () => void {
  return register(session, uiStore(session).get(registeredSlice).tags, id, shape);
}

/** Makes lines end at an icon's label instead of crossing it, until the returned function is called. */
export function registerLabel(session: Session, id: string, box: Box): () => void {
  return register(session, uiStore(session).get(registeredSlice).labels, id, box);
}

function register<Value>(session: Session, values: Map<string, Value>, id: string, value: Value): () => void {
  const ui = uiStore(session);
  const announce = (): void => {
    const before = ui.get(registeredSlice);
    // One render can add hundreds of values, so only the first of these callbacks announces them.
    queueMicrotask(() => {
      if (ui.get(registeredSlice) === before) ui.set(registeredSlice, { ...before });
    });
  };
  values.set(id, value);
  announce();
  return () => {
    values.delete(id);
    announce();
  };
}

const interned = new Map<string, CardDecorations>();

function intern(sheets: number, hasStep: boolean, size: ScreenSize, tag?: TagShape, label?: Box): CardDecorations {
  const key = `${sheets} ${hasStep} ${size} ${tag?.width} ${tag?.height} ${tag?.below} ${JSON.stringify(label)}`;
  const compactFontSize = size === "whole" || size === "far" ? undefined : cardScales[size].fontSize;
  return interned.getOrInsertComputed(key, () => ({
    sheets,
    hasStep,
    ...definedFields({ compactFontSize, tag, label }),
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
      const isSame = state.design.nodes === before.design.nodes && state.redaction === before.redaction;
      if (!isSame || shouldShowMetrics(state) !== shouldShowMetrics(before)) update();
    }),
    canvas.subscribe((state, before) => {
      if (state.size !== before.size) update();
    }),
    ui.subscribe(journeyHighlightSlice, update),
    ui.subscribe(expandedNodeSlice, update),
    ui.subscribe(registeredSlice, update),
    onDisplayChange(session, update),
    ui.subscribe(playbackSlice, (state, before) => {
      if ((state.live === null) !== (before.live === null)) update();
    }),
  ];
  return () => callAll(stops);
}

function collectDecorations(session: Session, size: ScreenSize): DecorationsByNode {
  if (size === "far") return new Map();
  const state = session.getState();
  const ui = uiStore(session);
  const hasMetrics = shouldShowMetrics(state) || ui.get(playbackSlice).live !== null;
  const steps = ui.get(journeyHighlightSlice)?.path?.stepByNode;
  const expandedId = ui.get(expandedNodeSlice);
  const { tags, labels } = ui.get(registeredSlice);
  const decorations = new Map<string, CardDecorations>();
  const { shownAs, members } = displayedGroups(session);
  for (const node of state.design.nodes.values()) {
    const { id } = node;
    const hasStep = steps?.has(id) === true;
    const group = shownAs.get(id);
    if (group !== undefined) {
      const stack = sheetCount(members.get(group)?.length ?? 0);
      const hasGroupStep = hasStep || decorations.get(group)?.hasStep === true;
      decorations.set(group, intern(stack, hasGroupStep, size, tags.get(group)));
      continue;
    }
    if (members.has(id)) continue;
    const kind = catalog.get(node.kind);
    // A card with metrics has a count instead of sheets.
    const isSketch = !hasMetrics && state.redaction?.includes(id) !== true;
    const sheets =
      kind && isSketch && !node.outline && id !== expandedId ? sheetCount(setSizeOf(node, kind).machineCount) : 0;
    const tag = tags.get(id);
    const label = labels.get(id);
    if (label) decorations.set(id, intern(0, hasStep, size, tag, label));
    else if (sheets > 0 || hasStep || tag) decorations.set(id, intern(sheets, hasStep, size, tag));
  }
  return decorations;
}
