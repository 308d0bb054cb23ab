import { diagramOf } from "#src/analysis/appearance/views/view-diagram.ts";
import { applyChange, diffDesigns } from "#src/core/design/change.ts";
import type { Design } from "#src/core/design/document.ts";
import { visibleSubset } from "#src/core/design/views/view.ts";
import type { SessionState } from "./session.ts";
import type { Selection } from "./undo-history.ts";

type Selected = Pick<SessionState, "selectedNodes" | "selectedEdges">;

/** Returns the state that shows a design in the selection's view. If that view is gone, it shows the main diagram. */
export function viewState(
  { diagram: previous, unsavedView }: SessionState,
  design: Design,
  selection: Selection,
): Selected & Pick<SessionState, "design" | "diagram"> {
  const { viewId = "" } = selection;
  let diagram = diagramOf(design, design.views.get(viewId) ?? (unsavedView?.id === viewId ? unsavedView : undefined));
  if (diagram.shown) {
    // Unchanged records keep their identity, so that their cards don't render again.
    const { nodes, edges, annotations } = applyChange(previous, diffDesigns(previous, diagram));
    diagram = { ...diagram, nodes, edges, annotations };
  }
  return { design, diagram, ...pruneSelection(visibleSubset(diagram), selection) };
}

export function isViewUnsaved({ design, diagram: { shown } }: SessionState): boolean {
  return shown !== undefined && !design.views.has(shown.view.id);
}

/** Returns a message for an edit that users could expect to change only the open view, such as Cut or Group. */
export function describeSharedEdit(before: Design, { nodes, edges }: Design): string | null {
  if (nodes.size + edges.size < before.nodes.size + before.edges.size)
    return "Deleted from the design and all its views.";
  const isRegrouped = [...before.nodes.values()].some(({ id, parent }) => nodes.get(id)?.parent !== parent);
  return isRegrouped ? "Groups are shared, so this also changed Everything. To group only here, use a frame." : null;
}

/** Removes deleted items from a selection. Selected annotations are included in `selectedNodes`. */
export function pruneSelection(design: Design, nextSelection: Selection): Selected {
  const hasNode = (id: string) => design.nodes.has(id) || design.annotations.has(id);
  const hasEdge = (id: string) => design.edges.has(id);
  return {
    selectedNodes: filterSet(nextSelection.nodes, hasNode),
    selectedEdges: filterSet(nextSelection.edges, hasEdge),
  };
}

/** Filters a set, and returns the same instance if nothing is removed. */
function filterSet(ids: ReadonlySet<string>, predicate: (id: string) => boolean): ReadonlySet<string> {
  const filtered = [...ids].filter(predicate);
  return filtered.length === ids.size ? ids : new Set(filtered);
}
