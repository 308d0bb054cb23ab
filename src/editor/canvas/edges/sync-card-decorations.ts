import { catalog } from "#library/catalog.ts";
import { bareIconBox } from "#src/analysis/appearance/bare-icon-box.ts";
import { cardScales } from "#src/analysis/appearance/card-layout.ts";
import { setSizeOf, sheetCount } from "#src/analysis/appearance/node-appearance.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import type { CardDecorations, TagShape } from "#src/core/design/geometry/card-decorations.ts";
import { definedFields, getOrCreate, sameEntries } from "#src/core/util/collections.ts";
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

/** The tags on the canvas, by card ID. The map is mutable, and a new wrapper announces its changes. */
const tagsSlice = defineSlice(() => ({ shapes: new Map<string, TagShape>() }));

/** Makes labels and arrowheads avoid a tag, until the returned function is called. */
export function registerTag(session: Session, id: string, shape: TagShape): () => void {
  const ui = uiStore(session);
  const announce = (): void => {
    const before = ui.get(tagsSlice);
    // One render can add hundreds of tags, so only the first of these callbacks announces them.
    queueMicrotask(() => {
      if (ui.get(tagsSlice) === before) ui.set(tagsSlice, { ...before });
    });
  };
  const { shapes } = ui.get(tagsSlice);
  shapes.set(id, shape);
  announce();
  return () => {
    shapes.delete(id);
    announce();
  };
}

const interned = new Map<string, CardDecorations>();

function intern(sheets: number, hasStep: boolean, size: ScreenSize, tag?: TagShape, icon?: Box): CardDecorations {
  const key = `${sheets} ${hasStep} ${size} ${tag?.width} ${tag?.height} ${tag?.below} ${icon?.x} ${icon?.width}`;
  const compactFontSize = size === "whole" || size === "far" ? undefined : cardScales[size].fontSize;
  return getOrCreate(interned, key, () => ({ sheets, hasStep, ...definedFields({ compactFontSize, tag, icon }) }));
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
    ui.subscribe(tagsSlice, update),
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
  const { shapes: tags } = ui.get(tagsSlice);
  const decorations = new Map<string, CardDecorations>();
  const { design: shown, shownAs, members } = displayedGroups(session);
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
    const sheets = kind && isSketch && id !== expandedId ? sheetCount(setSizeOf(node, kind).machineCount) : 0;
    const tag = tags.get(id);
    // A selected card shows its face, and metrics fill its width.
    const isBare = isSketch && !hasStep && !tag && !state.selectedNodes.has(id);
    const icon = isBare ? bareIconBox(shown.nodes.get(id) ?? node) : undefined;
    if (icon) decorations.set(id, intern(0, false, size, undefined, icon));
    else if (sheets > 0 || hasStep || tag) decorations.set(id, intern(sheets, hasStep, size, tag));
  }
  return decorations;
}
