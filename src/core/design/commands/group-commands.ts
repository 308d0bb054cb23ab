import { definedFields, excluding, lookUpAll } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";
import type { Annotation, Command, Design, DesignNode, Position } from "../document.ts";
import { quote, ValidationErrorList } from "../file/validation-error.ts";
import { itemBoxesOf } from "../frame-contents.ts";
import { relativeBoxOf } from "../geometry/annotation-text.ts";
import { bottomOf, roundPoint } from "../geometry/box.ts";
import { boundingBoxOf } from "../geometry/scene.ts";
import { shownSize } from "../geometry/shown-size.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { ancestorsOf, anchorChainOf, canvasItem, notesPinnedTo, positionIn } from "../queries.ts";
import { applyIfValid, checkContainer, omit, recordPath, reject, rejectUnknownId } from "./command-result.ts";
import { nodeCommand, withRecord } from "./edit-record.ts";
import { moveNodes } from "./move-nodes.ts";
import { addNode } from "./node-commands.ts";
import { reparentItem } from "./reparent-item.ts";
import { resizeContainer } from "./resize-container.ts";
import { updateContainment, withContainerPadding } from "./update-containment.ts";

interface GroupItemsArgs {
  /** IDs of nodes, containers, and annotations. An item nested in another listed item keeps its parent. */
  readonly ids: readonly string[];
  /** The new container. The command computes its position and size. */
  readonly container: Pick<DesignNode, "id" | "kind" | "name" | "settings">;
  readonly kinds: KindDirectory;
}

/** Wraps items in a new container, inside their innermost common ancestor. */
export const groupItems: Command<GroupItemsArgs> = (design, { ids, container, kinds }) => {
  const boxes = itemBoxesOf(design, kinds.isContainer);
  const itemBoxes = lookUpAll(boxes, ids);
  if (itemBoxes.length === 0) {
    const message = "There is nothing to group.";
    return reject({ code: "not-allowed", path: ["nodes"], message, expected: "at least one component or note" });
  }
  const parent = findCommonAncestor(design, ids);

  const { x, y, width, height } = withContainerPadding(boundingBoxOf(itemBoxes));
  const node: DesignNode = {
    ...container,
    ...definedFields({ parent }),
    position: positionIn(design, parent, { x, y }),
    size: { width, height },
  };
  const added = addNode(design, { node, kinds });
  return added.ok ? setParent(added.value, { ids, parent: node.id, kinds }) : added;
};

function findCommonAncestor(design: Design, ids: readonly string[]): string | undefined {
  const [first = [], ...others] = ids.map((id) => {
    const parentId = canvasItem(design, id)?.parent;
    return parentId === undefined ? [] : [parentId, ...ancestorsOf(design, parentId)];
  });
  return first.find((parentId) => others.every((ancestors) => ancestors.includes(parentId)) && !ids.includes(parentId));
}

interface SetParentArgs {
  /** IDs of nodes and annotations. An item nested in another listed item keeps its parent. */
  readonly ids: readonly string[];
  /** The new container, or null for the top level. */
  readonly parent: string | null;
  readonly kinds: KindDirectory;
}

/** Reparents items and preserves their absolute positions. */
export const setParent: Command<SetParentArgs> = (design, { ids, parent, kinds }) => {
  const selected = new Set(ids);
  const errors = new ValidationErrorList();
  checkContainer(design, parent, kinds, ["nodes"], errors);
  const newAncestors = parent === null ? [] : [parent, ...ancestorsOf(design, parent)];
  let changed = design;
  for (const id of selected) {
    const item = canvasItem(design, id);
    if (item === undefined) return rejectUnknownId("nodes", id);
    if (newAncestors.includes(id)) {
      const message = `${quote(id)} can't contain itself.`;
      const path = [...recordPath(design, "nodes", id), "parent"];
      return reject({ code: "not-allowed", path, message, expected: "a group that isn't nested in it" });
    }
    if (anchorChainOf(design, id).some((anchorId) => selected.has(anchorId)) || (item.parent ?? null) === parent)
      continue;
    changed = withRecord(changed, design.nodes.has(id) ? "nodes" : "annotations", reparentItem(changed, item, parent));
  }
  return applyIfValid(errors, () => changed);
};

export const fitContainer = nodeCommand<{ readonly kinds: KindDirectory }>((design, node, { kinds }) => {
  const boxes = [...itemBoxesOf(design, kinds.isContainer)].flatMap(([other, box]) =>
    canvasItem(design, other)?.parent === node.id ? [box] : [],
  );
  if (boxes.length === 0) return succeed(design);
  const { x, y, width, height } = withContainerPadding(boundingBoxOf(boxes));

  return resizeContainer(design, {
    id: node.id,
    size: { width: Math.round(width), height: Math.round(height) },
    position: roundPoint(positionIn(design, node.parent, { x, y })),
  });
});

export interface DropItemsArgs {
  /** New positions, relative to each item's container before the drop. */
  readonly positions: ReadonlyMap<string, Position>;
  /** IDs of the moved items. Their children stay inside them. */
  readonly ids: readonly string[];
  /** ID of the node that a single note or image was dropped on. The annotation is pinned to that node. */
  readonly onto?: string;
  readonly kinds: KindDirectory;
}

const pinnableTypes: ReadonlySet<Annotation["type"]> = new Set(["note", "image"]);

/** Moves items, then reparents each one to the container under its center, or to the top level. */
export const dropItems: Command<DropItemsArgs> = (design, { positions, ids, onto, kinds }) => {
  const moved = moveNodes(design, { positions });
  if (!moved.ok) return moved;
  const [first = ""] = ids;
  const note = moved.value.annotations.get(first);
  if (onto === undefined || ids.length !== 1 || note === undefined || !pinnableTypes.has(note.type))
    return updateContainment(moved.value, { ids, before: design, kinds });
  const others = excluding(notesPinnedTo(moved.value, onto), [note]);
  const pinnedNote: Annotation = {
    ...omit(note, "parent"),
    pinnedTo: onto,
    position: { x: 0, y: nextNoteOffset(design.nodes.get(onto), others) },
  };
  return succeed(withRecord(moved.value, "annotations", pinnedNote));
};

/** Length of the leader line between a pinned note and its node. */
const leaderLength = 14;

/** Returns the first free y offset below a node and its pinned notes, relative to the node's top edge. */
function nextNoteOffset(node: DesignNode | undefined, notes: readonly Annotation[]): number {
  const bottoms = notes.map((note) => bottomOf(relativeBoxOf(note)));
  return Math.max(node ? shownSize(node, () => false).height : 0, ...bottoms) + leaderLength;
}
