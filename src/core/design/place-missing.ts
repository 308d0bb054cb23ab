import type { Design, DesignNode } from "./document.ts";
import type { IsContainer } from "./kind-directory.ts";
import type { Placement } from "./layout/grid-layout.ts";
import { PlacementDraft } from "./layout/placement-draft.ts";
import { groupNodesByParent, needsLayout } from "./queries.ts";
import { visibleSubset } from "./views/view.ts";

/**
 * Places only the nodes that have no position, as a block below their positioned siblings. Their containers grow, and
 * push aside the nodes that they would cover.
 */
export function placeMissing(diagram: Design, isContainer: IsContainer = () => false): Placement {
  const design = visibleSubset(diagram);
  const draft = new PlacementDraft(isContainer);
  const { positions, sizes } = draft;
  if (!needsLayout(design)) return { positions, sizes };
  const childrenById = groupNodesByParent(design);
  // The nodes that have a position, or contain one that does.
  const anchored = new Set<string>();
  for (const { id, position } of design.nodes.values()) if (position !== undefined) anchored.add(id);
  for (const id of anchored) anchored.add(design.nodes.get(id)?.parent ?? id);
  const levels: (DesignNode | null)[] = [null];
  for (const level of levels) levels.push(...(childrenById.get(level?.id) ?? []).filter(({ id }) => anchored.has(id)));
  for (const level of levels.reverse()) {
    const children = childrenById.get(level?.id) ?? [];
    const grown = children.filter(({ id }) => sizes.has(id));
    const missing = children.filter(({ position }) => position === undefined);
    if (grown.length + missing.length === 0 && (level === null || level.position !== undefined)) continue;
    draft.open(children);
    for (const child of missing)
      if (anchored.has(child.id)) draft.move(child.id, { ...draft.cornerBelow(level), ...draft.sizeOf(child) });
    const roots = missing.filter(({ id }) => !anchored.has(id));
    if (roots.length > 0) draft.addBlock(design, roots, level);
    draft.close(level);
  }
  return { positions, sizes };
}
