import { kindDirectory } from "#library/catalog.ts";
import { collapseSiblings } from "#src/core/design/collapse/collapse-siblings.ts";
import { findSiblings } from "#src/core/design/collapse/find-siblings.ts";
import type { Design } from "#src/core/design/document.ts";
import { overlaps } from "#src/core/design/geometry/box.ts";
import { type Scene, sceneOf } from "#src/core/design/geometry/scene.ts";
import { ancestorsOf } from "#src/core/design/queries.ts";

export const sceneFor = (design: Design): Scene => sceneOf(design, kindDirectory.isContainer);

export function collapseAllSiblings(design: Design): Design {
  const collapsed = collapseSiblings(design, { sets: findSiblings(design), kinds: kindDirectory });
  if (!collapsed.ok) throw new Error(collapsed.problem.message);
  return collapsed.value;
}

/** Lists the pairs of nodes that overlap although neither contains the other, or that don't although one does. */
export function overlappingItems(design: Design): readonly string[] {
  const { nodeBoxes, containers } = sceneFor(design);
  const items = [...containers, ...[...nodeBoxes].map(([id, box]) => ({ id, box }))];
  return items.flatMap((outer, index) =>
    items
      .slice(index + 1)
      .filter(({ id, box }) => overlaps(outer.box, box) !== ancestorsOf(design, id).includes(outer.id))
      .map(({ id }) => `${outer.id} and ${id}`),
  );
}
