import { mapRecords } from "#src/core/design/commands/command-result.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { boxStyleFields } from "#src/core/design/style/style-schema.ts";
import { filterKeys, keyBy } from "#src/core/util/collections.ts";
import { nameKeyOf } from "../text-syntax/node-name-index.ts";

const detailKeys = [
  ...Object.keys(boxStyleFields),
  "highlight",
  "outline",
  "nameSide",
  "icon",
  "image",
  "description",
  "link",
  "reason",
  "measurements",
];

/**
 * If two Git branches have different names on one line, each switch reads as a rename. This gives a name that returns
 * the details that it last had, so that an edit on one branch doesn't overwrite the other's.
 */
export function restoreRenamed(base: Design, edited: Design, renamed: readonly DesignNode[]): Design {
  const byName = keyBy(renamed, nameKeyOf);
  const nodes = mapRecords(edited.nodes, (node, id) => {
    const former = byName.get(nameKeyOf(node));
    const previous = base.nodes.get(id);
    if (former === undefined || (previous && nameKeyOf(previous) === nameKeyOf(node))) return node;
    // If the renamed component is still there, it has the position.
    const isInPlace = former.id === id && former.parent === node.parent;
    const keys = isInPlace ? [...detailKeys, "position"] : detailKeys;
    const details = filterKeys({ ...former }, (key) => keys.includes(key));
    return { ...filterKeys({ ...node }, (key) => !keys.includes(key)), ...details } as object as DesignNode;
  });
  return { ...edited, nodes };
}
