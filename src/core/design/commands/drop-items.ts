import { fail } from "#src/core/util/result.ts";
import type { Annotation, Command, Position } from "../document.ts";
import { annotationSize } from "../geometry/scene.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { nodeSize } from "../node-sizes.ts";
import { omit, put } from "./command-result.ts";
import { moveNodes } from "./move-nodes.ts";
import { updateContainment } from "./update-containment.ts";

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
  if (!moved.ok) return fail(moved.problem);
  const [first = ""] = ids;
  const note = moved.value.annotations.get(first);
  if (onto === undefined || ids.length !== 1 || note === undefined || !pinnableTypes.has(note.type))
    return updateContainment(moved.value, { ids, kinds });
  const others = [...moved.value.annotations.values()].filter(({ id, pinnedTo }) => pinnedTo === onto && id !== first);
  const pinnedNote: Annotation = {
    ...omit(note, "parent"),
    pinnedTo: onto,
    position: { x: 0, y: nextNoteOffset(others) },
  };
  return { ok: true, value: { ...moved.value, annotations: put(moved.value.annotations, pinnedNote) } };
};

/** Length of the leader line between a pinned note and its node. */
const leaderLength = 14;

/** Returns the first free y offset below a node and its pinned notes, relative to the node's top edge. */
function nextNoteOffset(notes: readonly Annotation[]): number {
  const bottoms = notes.map((note) => (note.position?.y ?? 0) + annotationSize(note).height);
  return Math.max(nodeSize.height, ...bottoms) + leaderLength;
}
