import type { Design } from "#src/core/design/document.ts";
import { collapsedViewOf } from "#src/core/design/geometry/collapsed-view.ts";
import { ancestorsOf, anchorIdOf } from "#src/core/design/queries.ts";
import { idsOf, unique } from "#src/core/util/collections.ts";
import type { Selection } from "#src/editor/session/undo-history.ts";

/** Returns the collapsed groups, at any depth, that hide these items or an end of these connections. */
export function groupsHiding(design: Design, ids: Iterable<string>): readonly string[] {
  const enclosing = (id: string): readonly string[] => {
    const [edge, annotation] = [design.edges.get(id), design.annotations.get(id)];
    if (edge !== undefined) return [edge.source, edge.target].flatMap(enclosing);
    if (annotation === undefined) return ancestorsOf(design, id);
    const attached = (annotation.ends ?? []).flatMap((end) => ("at" in end ? ancestorsOf(design, end.at) : []));
    return [annotation.parent ?? "", ...ancestorsOf(design, anchorIdOf(annotation) ?? ""), ...attached];
  };
  return unique([...ids].flatMap(enclosing)).filter((id) => design.nodes.get(id)?.collapsed === true);
}

/**
 * Returns the selected items that the canvas can't show as selected. A selected card stands for its members, and a
 * merged line for all of its connections together.
 */
export function findHiddenItems(design: Design, { nodes, edges }: Selection): readonly string[] {
  const { shownAs, merged } = collapsedViewOf(design);
  return [...nodes, ...edges].filter((id) => {
    const shown = shownAs.get(id);
    return shown !== undefined && !nodes.has(shown) && merged.get(shown)?.every((edge) => edges.has(edge.id)) !== true;
  });
}

/** Replaces each hidden item with its card, and selects the rest of each merged line. */
export function visibleSelection(design: Design, { nodes, edges }: Selection): Selection {
  const { shownAs, merged } = collapsedViewOf(design);
  const drawnFor = (id: string): readonly string[] => {
    const shown = shownAs.get(id);
    return shown === undefined ? [id] : idsOf(merged.get(shown) ?? []);
  };
  return {
    nodes: new Set([...nodes].map((id) => shownAs.get(id) ?? id)),
    edges: new Set([...edges].flatMap(drawnFor)),
  };
}
