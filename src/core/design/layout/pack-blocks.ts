import { maxOf, sumBy } from "#src/core/util/collections.ts";
import type { Position } from "../document.ts";
import { areaOf, type Size } from "../geometry/box.ts";
import { columnGap, defaultLayoutTarget, nodeSize, rowGap } from "../node-sizes.ts";

interface Packing<Block> {
  readonly corners: ReadonlyMap<Block, Position>;
  readonly size: Size;
}

/** Packs unconnected blocks so that the result fits the target best. Larger blocks come first. */
export function packBlocks<Block extends { readonly size: Size }>(
  blocks: readonly Block[],
  target: Size = defaultLayoutTarget,
): Packing<Block> {
  const sorted = blocks.toSorted(({ size: one }, { size: other }) => areaOf(other) - areaOf(one));
  const widest = maxOf(blocks, ({ size }) => size.width, 0);
  const area = sumBy(blocks, ({ size }) => (size.width + columnGap) * (size.height + rowGap));
  const step = Math.max(nodeSize.width + columnGap, Math.sqrt(area) / 5);
  const costOf = ({ size: { width, height } }: Packing<Block>): number =>
    Math.max(1, width / target.width, height / target.height) + (width * height) / (20 * area);
  return Array.from({ length: 9 }, (_, index) => packShelves(sorted, widest + index * step)).reduce((best, packing) =>
    costOf(packing) < costOf(best) ? packing : best,
  );
}

/** Fills shelves from left to right. Within a shelf, blocks stack for as long as they fit its height. */
function packShelves<Block extends { readonly size: Size }>(
  blocks: readonly Block[],
  maxWidth: number,
): Packing<Block> {
  const corners = new Map<Block, Position>();
  const shelf = { top: 0, bottom: -rowGap, right: Number.POSITIVE_INFINITY };
  const stack = { left: 0, bottom: Number.POSITIVE_INFINITY };
  let totalWidth = 0;
  for (const block of blocks) {
    const { width, height } = block.size;
    let y = stack.bottom + rowGap;
    if (y + height > shelf.bottom || stack.left + width > maxWidth) {
      stack.left = shelf.right + columnGap;
      if (stack.left + width > maxWidth) {
        shelf.top = shelf.bottom + rowGap;
        shelf.right = stack.left = 0;
      }
      y = shelf.top;
      shelf.bottom = Math.max(shelf.bottom, y + height);
    }
    corners.set(block, { x: stack.left, y });
    stack.bottom = y + height;
    shelf.right = Math.max(shelf.right, stack.left + width);
    totalWidth = Math.max(totalWidth, shelf.right);
  }
  return { corners, size: { width: totalWidth, height: Math.max(0, shelf.bottom) } };
}
