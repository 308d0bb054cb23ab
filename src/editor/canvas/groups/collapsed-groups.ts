import { hasSelectionChanged } from "#src/editor/session/has-changed.ts";
import { displayedDesign, displayedGroups, onDisplayChange } from "#src/editor/shared/displayed-groups.ts";
import type { CanvasTools } from "../canvas-context.ts";
import { revealItems } from "../reveal-items.ts";
import { GroupCard } from "./group-card.tsx";
import { findHiddenItems, groupsHiding, visibleSelection } from "./hidden-selection.ts";
import { MergedEdge } from "./merged-edge.tsx";
import { collapseSets, setGroupsCollapsed, toggleGroups } from "./toggle-groups.ts";

/** Everything that only designs with collapsed groups need. It loads on demand, through `lazy-groups.tsx`. */
export const collapsedGroups = { GroupCard, MergedEdge, collapseSets, keepSelectionVisible, toggleGroups } as const;

/**
 * Selecting a hidden item, such as from a risk or a search, expands its groups. Hiding a selected item, such as by undo
 * or by another user's edit, selects its card instead. Returns a function that stops this.
 */
function keepSelectionVisible(tools: CanvasTools): () => void {
  const { session } = tools;
  const selection = () => {
    const { selectedNodes, selectedEdges } = session.getState();
    return { nodes: selectedNodes, edges: selectedEdges };
  };
  const selectCards = (): void => {
    const { shownAs } = displayedGroups(session);
    if (![...selection().nodes, ...selection().edges].some((id) => shownAs.has(id))) return;
    const { nodes, edges } = visibleSelection(displayedDesign(session), selection());
    session.select(nodes, edges);
  };
  const reveal = (): void => {
    const design = displayedDesign(session);
    const hidden = findHiddenItems(design, selection());
    if (hidden.length > 0) {
      setGroupsCollapsed(session, groupsHiding(design, hidden), false);
      const ends = hidden.flatMap((id) => [id, design.edges.get(id)?.source ?? id, design.edges.get(id)?.target ?? id]);
      revealItems(tools, ends);
    }
    selectCards();
  };
  selectCards();
  const stopUnsaved = onDisplayChange(session, selectCards);
  // A listener that edits the store makes the later listeners run twice with the same previous state.
  let seen = session.getState();
  const stopSession = session.store.subscribe((state) => {
    const before = seen;
    seen = state;
    if (state.diagram !== before.diagram) selectCards();
    else if (hasSelectionChanged(state, before)) reveal();
  });
  return () => {
    stopUnsaved();
    stopSession();
  };
}
