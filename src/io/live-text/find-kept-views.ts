import type { Design } from "#src/core/design/document.ts";
import { nameKeyOf } from "../text-syntax/node-name-index.ts";
import type { ParsedText, ParsedView } from "../text-syntax/parsed-text.ts";

/**
 * Returns the offsets of the blocks that already are a design's views. They must not become groups while a member is
 * half typed, or its line is gone.
 */
export function findKeptViews(
  { views = [], viewLikeGroups }: ParsedText,
  design: Design,
  removed?: Design,
): readonly number[] {
  if (viewLikeGroups === undefined) return [];
  const viewNames = new Set([...design.views.values(), ...(removed?.views.values() ?? [])].map(nameKeyOf));
  const nodeNames = new Set(Array.from(design.nodes.values(), nameKeyOf));
  const isViewName = (block: ParsedView): boolean => viewNames.has(nameKeyOf(block));
  const isGroupName = ({ name }: ParsedView): boolean => nodeNames.has(nameKeyOf({ name: `view ${name}` }));
  const blocks = [...views, ...viewLikeGroups];
  const named = blocks.filter(isViewName);
  // If a view has no block, a block with a new name renames it.
  const missingCount = Math.max(0, design.views.size - named.length);
  const renamed = blocks.filter((block) => !isViewName(block) && !isGroupName(block)).slice(0, missingCount);
  return [...named, ...renamed].map(({ at }) => at.from);
}
