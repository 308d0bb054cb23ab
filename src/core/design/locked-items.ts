import type { Design } from "./document.ts";
import { ancestorsOf, anchorIdOf } from "./queries.ts";

export function isLocked({ nodes, annotations }: Design, id: string): boolean {
  return (nodes.get(id) ?? annotations.get(id))?.locked === true;
}

/** Returns the IDs of the items that the user can't delete: locked items, and the groups that contain them. */
export function undeletableItems(design: Design): ReadonlySet<string> {
  const ids = new Set<string>();
  for (const item of [...design.nodes.values(), ...design.annotations.values()]) {
    if (item.locked !== true) continue;
    ids.add(item.id);
    const anchor = anchorIdOf(item);
    if (anchor === undefined) continue;
    // Deleting a component only unpins its notes, but deleting its group deletes them.
    if (item.parent !== undefined) ids.add(anchor);
    for (const ancestor of ancestorsOf(design, anchor)) ids.add(ancestor);
  }
  return ids;
}
