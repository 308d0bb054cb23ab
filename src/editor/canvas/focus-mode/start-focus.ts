import { catalog, kindDirectory } from "#library/catalog.ts";
import { type Focus, focusViewOf } from "#src/core/appearance/focus-view.ts";
import { withLayout } from "#src/core/appearance/with-layout.ts";
import type { Change } from "#src/core/design/change.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { isOnCanvas } from "#src/core/design/ids.ts";
import { canvasItemCount } from "#src/core/design/queries.ts";
import { definedFields, indexById } from "#src/core/util/collections.ts";
import { callAll } from "#src/core/util/listeners.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { hasSelectionChanged } from "#src/editor/session/has-changed.ts";
import type { Session, Tool } from "#src/editor/session/session.ts";
import { exitFocus, fixedLayoutMessage, focusSlice, hasFocusView } from "#src/editor/shared/active-focus.ts";
import { routingOf } from "#src/editor/shared/journeys/journey-highlight.ts";
import { presentationSlice, previewSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { defineSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";
import type { CanvasTools } from "../canvas-context.ts";
import { revealItems } from "../reveal-items.ts";

const subjectSlice = defineSlice<Focus>(() => ({ nodeIds: [] }));

const viewingTools: readonly Tool[] = ["select", "pan", "laser"];

/** Shows only part of the design until `exitFocus`, or moves the active focus to another subject. */
export function startFocus(tools: CanvasTools, focus: Focus): void {
  const { session } = tools;
  const wasActive = hasFocusView(session);
  if (!show(tools, focus, true)) {
    session.notify("info", "There are no components to focus on.");
    return;
  }
  if (!viewingTools.includes(session.store.getState().tool)) session.setTool("select");
  if (!wasActive) followUntilExit(tools);
}

/** Returns false if the focus has nothing to show. The layout is reused until the shown items change. */
function show({ session, view }: CanvasTools, focus: Focus, isEdited: boolean): boolean {
  const ui = uiStore(session);
  const state = session.store.getState();
  const isJourney = "journeyId" in focus;
  const next = focusViewOf(state.design, catalog, focus, isJourney ? routingOf(state) : null);
  if (next === null) return false;
  const { nodes, edges } = next.design;
  const layoutKey = [
    ...[...nodes.values()].map(({ id, parent }) => `${id} ${parent}`),
    ...[...edges.values()].map(({ id, source, target }) => `${id} ${source} ${target}`).sort(),
  ].join();
  const before = ui.get(focusSlice);
  if (before?.layoutKey === layoutKey && !isEdited) return true;
  const { width, height } = view.visibleArea();
  const design =
    before?.layoutKey === layoutKey
      ? withLayoutOf(next.design, before.design)
      : withLayout(next.design, { target: { width: width * view.zoom(), height: height * view.zoom() } });
  ui.set(subjectSlice, focus);
  ui.set(focusSlice, { ...next, design, isJourney, layoutKey });
  const isShown = (id: string): boolean => isOnCanvas(design, id);
  session.select([...state.selectedNodes].filter(isShown), [...state.selectedEdges].filter(isShown));
  return true;
}

function withLayoutOf(design: Design, laidOut: Design): Design {
  const nodes = [...design.nodes.values()].map((node): DesignNode => {
    const { position, size } = laidOut.nodes.get(node.id) ?? node;
    return { ...node, ...definedFields({ position, size }) };
  });
  return { ...design, nodes: indexById(nodes) };
}

/** Keeps the focus up to date, and ends it as soon as the user needs the rest of the design. */
function followUntilExit(tools: CanvasTools): void {
  const { session, canvas, view } = tools;
  const ui = uiStore(session);
  const viewport = view.viewport();
  const exit = (): void => exitFocus(session);
  const update = (focus: Focus, isEdited: boolean): void => {
    if (!show(tools, focus, isEdited)) exit();
  };
  const isJourney = (): boolean => "journeyId" in ui.get(subjectSlice);
  // A listener that edits the store makes the later listeners run twice with the same previous state.
  let seen = session.store.getState();
  const stops = [
    session.store.subscribe(() => {
      const before = seen;
      seen = session.store.getState();
      if (!viewingTools.includes(seen.tool)) exit();
      else if (seen.design !== before.design) return;
      else if (hasSelectionChanged(seen, before)) revealSelection(tools);
      else if (seen.report !== before.report && isJourney()) update(ui.get(subjectSlice), false);
    }),
    session.onChange((change, source, isUndo) => {
      const records = [change.nodes, change.edges, change.annotations].flatMap((table) => [...(table?.records ?? [])]);
      const hidden = records.filter(({ id }) => isHidden(session, id));
      // An edit of a shown item can also change the guesses of hidden ones.
      const isOnlyHidden = hidden.length > 0 && hidden.length === records.length;
      const isUnseen = isUndo ? isOnlyHidden || changesLayout(change) : hidden.some(({ after }) => after === undefined);
      if (source === "user" && isUnseen) exit();
      else update(ui.get(subjectSlice), true);
    }),
    ui.subscribe(selectedJourneySlice, (journeyId) => isJourney() && update({ journeyId: journeyId ?? "" }, true)),
    ui.subscribe(presentationSlice, exit),
    ui.subscribe(previewSlice, ({ design }) => design !== null && exit()),
    canvas.subscribe(({ next }) => next !== null && exit()),
    ui.subscribe(focusSlice, (focus) => {
      if (focus !== null) return;
      callAll(stops);
      view.setViewport(viewport);
    }),
  ];
}

function isHidden(session: Session, id: string): boolean {
  const focus = uiStore(session).get(focusSlice);
  return focus !== null && !isOnCanvas(focus.design, id);
}

/** Select all takes the shown components and connections. Any other selection of a hidden item ends the focus. */
function revealSelection(tools: CanvasTools): void {
  const { session } = tools;
  const { design, selectedNodes, selectedEdges } = session.store.getState();
  const shown = uiStore(session).get(focusSlice)?.design;
  if (shown === undefined || ![...selectedNodes, ...selectedEdges].some((id) => isHidden(session, id))) return;
  if (selectedNodes.size === canvasItemCount(design)) {
    const components = [...shown.nodes.values()].flatMap(({ id, kind }) => (kindDirectory.isContainer(kind) ? [] : id));
    session.select(components, shown.edges.keys());
    return;
  }
  exitFocus(session);
  // Exiting selects the card of a collapsed group instead of its member. Selecting the member again expands the group.
  session.select(selectedNodes, selectedEdges);
  revealItems(tools, selectedNodes);
}

/** Positions in the temporary layout mean nothing in the design, so no edit may store them. */
function rejectionOf(session: Session, change: Change): string | null {
  if (change.nodes?.records.some(({ id, after }) => after === undefined && isHidden(session, id)))
    return "This would delete hidden components. Exit focus first.";
  return changesLayout(change) ? fixedLayoutMessage : null;
}

function changesLayout({ nodes, edges, annotations }: Change): boolean {
  const geometryOf = ({ position, size, parent, collapsed }: DesignNode) =>
    definedFields({ position, size, parent, collapsed });
  return [
    nodes?.records.some(({ before, after }) => after && !(before && sameJson(geometryOf(before), geometryOf(after)))),
    edges?.records.some(({ before, after }) => after?.route && !sameJson(before?.route, after.route)),
    annotations?.records.some(({ before }) => before === undefined),
  ].includes(true);
}
