import { kindDirectory } from "#library/catalog.ts";
import type { Annotation, Design } from "#src/core/design/document.ts";
import { copyFragment } from "#src/core/design/fragment.ts";
import { withFrameContents } from "#src/core/design/frame-contents.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { visibleSubset } from "#src/core/design/views/view.ts";
import { indexById } from "#src/core/util/collections.ts";

/**
 * Returns the selected items in place, with the contents of containers and frames and the lines between them, or null
 * if nothing is selected. The result is only for drawing, because its journeys refer to items that it lacks.
 */
export function cropToSelection(design: Design, selectedIds: ReadonlySet<string>): Design | null {
  if (selectedIds.size === 0) return null;
  const placed = sceneOf(visibleSubset(design), kindDirectory.isContainer).design;
  const ids = new Set(withFrameContents(placed, selectedIds, kindDirectory.isContainer));
  const { nodes, edges, annotations } = copyFragment(placed, ids);
  // A copy takes a component's pinned notes along, but an image doesn't.
  const isShown = ({ id, pinnedTo = "" }: Annotation): boolean => ids.has(id) || !selectedIds.has(pinnedTo);
  return {
    ...placed,
    nodes: indexById(nodes),
    edges: indexById(edges),
    annotations: indexById(annotations.filter(isShown)),
  };
}
