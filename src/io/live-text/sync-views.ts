import { withMembers } from "#src/analysis/appearance/views/view-members.ts";
import type { Design, Table } from "#src/core/design/document.ts";
import { withViewFields } from "#src/core/design/prune-views.ts";
import type { View } from "#src/core/design/views/view.ts";
import { indexById, mapValues } from "#src/core/util/collections.ts";
import { withListedMembers } from "../text-syntax/plan-views.ts";
import { writeView } from "../text-syntax/write-view.ts";
import { addLines } from "./add-to-text.ts";
import { type Comparison, onlyIn } from "./compare-text.ts";
import { remainingViewComments } from "./remove-orphaned-comments.ts";
import { gap, type Patch, sliceOf } from "./text-patches.ts";
import type { Reading } from "./text-view.ts";

/** Pairs each view with its block. */
function blocksOf({ design, parsed, text }: Reading) {
  return [...design.views.values()].flatMap((view, index) => {
    const block = parsed.views?.[index];
    if (block === undefined) return [];
    const list = block.members.map(({ at }) => sliceOf(text, at)).join();
    return { ...block, id: view.id, view, list, foundCount: (view.members?.length ?? 0) + (view.journey ? 1 : 0) };
  });
}

/** Adds, rewrites, and removes blocks until they state the design's views in order. */
export function viewPatches(reading: Comparison): readonly Patch[] {
  const { design, wanted, ids } = reading;
  const write = (view: View): string => writeView(wanted, view, design, ids);
  const unwritten = [...wanted.views.values()];
  const patches = blocksOf(reading).flatMap((block) => {
    const { id, view, at } = block;
    const comments = remainingViewComments(reading, block);
    const next = wanted.views.has(id) && unwritten.shift();
    const text = next ? write(next) : gap;
    return text === write(view) ? [] : { ...at, text: next ? [...comments, text].join("\n") : gap };
  });
  const lines = unwritten.map(write);
  return [...patches, ...addLines(reading, design.views.size === 0 ? ["", ...lines] : lines, true)];
}

/**
 * Returns a design's views after an edit of its text. They can still refer to records that the edit deleted.
 * @param open the view on the canvas, with its current positions. New components join it, which saves it.
 */
export function mergeViews(base: Design, before: Reading, after: Reading, open?: View): Table<View> {
  const earlier = indexById(blocksOf(before));
  const views = mapValues(indexById(blocksOf(after)), ({ id, view, list, foundCount }) => {
    const old = earlier.get(id);
    const current = withViewFields(base.views.get(id) ?? view, { name: view.name });
    // An unedited list loses nothing, even if a member was renamed on another line. It can gain one that was unknown.
    const isSame = old?.list === list && foundCount <= old.foundCount;
    return isSame ? current : withListedMembers(current, view.members, view.journey);
  });
  const added = onlyIn(after.design, base, "nodes");
  const target = open && (base.views.has(open.id) ? views.get(open.id) : open);
  if (target && added.length > 0) views.set(open.id, withMembers(withViewFields(target, { nodes: open.nodes }), added));
  return views;
}
