import type { Position } from "#src/core/design/document.ts";
import type { Box, Size } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { assignLayers } from "#src/core/design/layout/assign-layers.ts";
import { columnGap } from "#src/core/design/node-sizes.ts";
import { ascending, getOrCreate, groupBy, keyBy, maxOf, sum } from "#src/core/util/collections.ts";
import { type Port, placeRows, type RunElk, type Segment, type Slot } from "./place-rows.ts";
import {
  type Arc,
  type Block,
  type Columns,
  columnWidth,
  type Gaps,
  type Item,
  indexesOf,
  planColumns,
  type Stack,
} from "./plan-columns.ts";

/** A connection between two nodes at any depth. */
export interface Link {
  readonly source: string;
  readonly target: string;
  readonly isReplication: boolean;
  /** The gap that the connection needs between columns, or inside a stack. */
  readonly span: Size;
}

interface FlowOptions {
  readonly space: Size;
  /** Up to this width, the diagram fits with full cards, so a narrower one gains nothing. */
  readonly freeWidth: number;
  readonly gaps: Gaps;
  readonly runElk: RunElk;
}

/** A lane needs little space of its own, because it runs in the gap between two rows. */
const laneHeight = 12;

/** Lays out sibling items from left to right. A link with only one end in the items gets a lane to the border. */
export async function arrangeFlow(
  items: readonly Item[],
  allLinks: readonly Link[],
  { space, freeWidth, gaps, runElk }: FlowOptions,
): Promise<Block> {
  const owners = ownersOf(items);
  const { links, arcs } = orientLinks(items, allLinks, owners);
  const columns = planColumns(items, arcs, space, gaps);
  const incoming = groupBy(links, ({ target }) => owners.get(target));
  const tops = slotStacks(columns, links, owners, gaps);
  const portOf = (id: string): Port | undefined => {
    const [top, box] = [tops.get(owners.get(id)), owners.get(id)?.boxes.get(id)];
    return top && box && { slot: top.slot, offset: top.offset + Math.round(box.y + box.height / 2) };
  };
  const segments = segmentsOf(links, portOf, columns.length);
  const ranks = rankSlots(
    items.flatMap((item) => tops.get(item)?.slot ?? []),
    segments,
  );
  const rankOf = (slot: Slot): number => ranks.get(slot) ?? 0;
  await placeRows(
    [...ranks.keys()].sort(ascending(rankOf)),
    segments.toSorted(ascending(({ to }) => rankOf(to.slot))),
    space.height + gaps.row,
    runElk,
  );

  const minGaps = columns.map((column, index) => {
    const entering = column
      .flat()
      .flatMap((item) => incoming.get(item) ?? [])
      .filter(({ source }) => portOf(source)?.slot.column === index - 1);
    return index === 0 ? 0 : maxOf(entering, ({ span }) => span.width, gaps.column);
  });
  // If the height limits the zoom, wider gaps cost nothing.
  const height = maxOf([...tops.values()], ({ slot }) => slot.y + slot.height) - gaps.row;
  const isWholeDiagram = allLinks.every(({ source, target }) => owners.has(source) && owners.has(target));
  const spare =
    isWholeDiagram && Number.isFinite(space.width)
      ? Math.max(freeWidth, space.width * Math.min(1, height / space.height)) -
        sum(minGaps) -
        sum(columns.map(columnWidth))
      : 0;
  const roomyGap = Math.min(columnGap, gaps.column + Math.floor(spare / Math.max(1, columns.length - 1)));
  const corners = new Map<Block, Position>();
  let left = 0;
  for (const [index, column] of columns.entries()) {
    left += Math.max(roomyGap, minGaps[index] ?? 0);
    for (const stack of column) {
      for (const item of stack) {
        const [top, indent] = [tops.get(item), Math.round((columnWidth([stack]) - item.size.width) / 2)];
        if (top) corners.set(item, { x: left + indent, y: top.slot.y + top.offset });
      }
    }
    left += columnWidth(column);
  }
  return joinBlocks(corners);
}

/** Gives each stack a slot, and returns the top of each item in it. */
function slotStacks(
  columns: Columns,
  links: readonly Link[],
  owners: ReadonlyMap<string, Item>,
  gaps: Gaps,
): ReadonlyMap<Item | undefined, Port> {
  const incoming = groupBy(links, ({ target }) => owners.get(target));
  const outgoing = groupBy(links, ({ source }) => owners.get(source));
  const yOf = ({ target }: Link): number => owners.get(target)?.boxes.get(target)?.y ?? 0;
  const crossesIntoGroup = (stack: Stack): boolean =>
    (outgoing.get(stack[0]) ?? []).some((upper) =>
      outgoing
        .get(stack.at(-1))
        ?.some((lower) => owners.get(upper.target) === owners.get(lower.target) && yOf(upper) > yOf(lower)),
    );
  const tops = new Map<Item | undefined, Port>();
  const bottomEnds = new Set<Item | undefined>();
  for (const [column, stacks] of columns.entries()) {
    for (const stack of stacks) {
      // A long pipeline snakes: a stack runs upward if it only continues a stack that ran downward.
      const caller = owners.get(incoming.get(stack[0])?.[0]?.source ?? "");
      const snakes = bottomEnds.has(caller) && (stack.length > 2 || outgoing.get(caller)?.length === 1);
      const isUpward = snakes || crossesIntoGroup(stack);
      if (!isUpward && stack.length > 1) bottomEnds.add(stack.at(-1));
      const inner = stack.slice(1).flatMap((item) => incoming.get(item) ?? []);
      const gap = maxOf(inner, ({ span }) => span.height, gaps.row);
      const slot = { column, height: 0, y: 0 };
      for (const item of isUpward ? stack.toReversed() : stack) {
        tops.set(item, { slot, offset: slot.height + gaps.row / 2 });
        slot.height += item.size.height + gap;
      }
      slot.height += gaps.row - gap;
    }
  }
  return tops;
}

/** Returns the preferred order of the slots. A lane runs through the middle of the stacks that branch off it. */
function rankSlots(stacks: readonly Slot[], segments: readonly Segment[]): ReadonlyMap<Slot, number> {
  const ranks = new Map(stacks.map((slot, index) => [slot, index]));
  for (const [near, far] of [
    ["from", "to"],
    ["to", "from"],
  ] as const) {
    for (const branches of groupBy(segments, (segment) => segment[near].slot).values()) {
      const ends = branches.map((segment) => segment[far].slot);
      const known = ends.flatMap((slot) => ranks.get(slot) ?? []);
      if (known.length > 0) for (const slot of ends) getOrCreate(ranks, slot, () => sum(known) / known.length);
    }
  }
  for (const { from, to } of segments) {
    const rank = getOrCreate(ranks, from.slot, () => ranks.get(to.slot) ?? 0);
    getOrCreate(ranks, to.slot, () => rank);
  }
  return ranks;
}

/** Maps each node ID to the item that contains it. */
export function ownersOf(items: readonly Item[]): ReadonlyMap<string, Item> {
  return new Map(items.flatMap((item) => [...item.boxes.keys()].map((id) => [id, item] as const)));
}

export function joinBlocks(corners: ReadonlyMap<Block, Position>): Block {
  const { x, y, ...size } = boundingBoxOf([...corners].map(([block, corner]) => ({ ...corner, ...block.size })));
  const boxes = new Map<string, Box>();
  for (const [block, corner] of corners)
    for (const [id, box] of block.boxes) boxes.set(id, { ...box, x: box.x + corner.x - x, y: box.y + corner.y - y });
  return { size, boxes };
}

/** Reverses the links that close a cycle, and returns one arc for each pair of connected items. */
function orientLinks(
  items: readonly Item[],
  allLinks: readonly Link[],
  owners: ReadonlyMap<string, Item>,
): { readonly links: readonly Link[]; readonly arcs: readonly Arc[] } {
  const toArcs = ({ source, target, isReplication }: Link): readonly Arc[] => {
    const [from, to] = [owners.get(source), owners.get(target)];
    // Groups that replicate to each other are peers, so neither comes first.
    return from && to && !(isReplication && from.boxes.size > 1 && to.boxes.size > 1)
      ? [{ from, to, isReplication }]
      : [];
  };
  const own = allLinks.filter(({ source, target }) => owners.get(source) !== owners.get(target));
  const entries = new Set(own.flatMap(({ source, target }) => (owners.has(source) ? [] : [owners.get(target)])));
  const entriesFirst = items.toSorted(ascending((item) => (item.isClient || entries.has(item) ? 0 : 1)));
  const layerOf = indexesOf(
    assignLayers(
      entriesFirst,
      own.flatMap(toArcs).map(({ from, to }) => [from, to]),
    ),
  );
  const links = own.map((link) =>
    toArcs(link).some(({ from, to }) => layerOf(from) > layerOf(to))
      ? { ...link, source: link.target, target: link.source }
      : link,
  );
  const bySource = groupBy(links.flatMap(toArcs), ({ from }) => from);
  return {
    links,
    arcs: [...bySource.values()].flatMap((arcs) => [...keyBy(arcs, (arc) => arc.to).values()]),
  };
}

/** Cuts the links at each column. Long links that share a source or target also share a lane, as they merge when drawn. */
function segmentsOf(
  links: readonly Link[],
  portOf: (id: string) => Port | undefined,
  columnCount: number,
): readonly Segment[] {
  const spans = links.map(({ source, target }) => ({
    source,
    target,
    first: portOf(source)?.slot.column ?? -1,
    last: portOf(target)?.slot.column ?? columnCount,
  }));
  const long = spans.filter(({ first, last }) => last - first > 1);
  const [bySource, byTarget] = [groupBy(long, ({ source }) => source), groupBy(long, ({ target }) => target)];
  const lanes = new Map<string, Port>();
  const segments = new Map<string, Segment>();
  for (const { source, target, first, last } of spans) {
    const followsSource = (bySource.get(source)?.length ?? 0) >= (byTarget.get(target)?.length ?? 0);
    const idAt = (column: number): string => (column === first || (followsSource && column < last) ? source : target);
    const keyAt = (column: number): string => `${column} ${idAt(column)}`;
    const portAt = (column: number): Port => {
      const slot: Slot = { column, height: laneHeight, y: 0 };
      const end = column === first || column === last ? portOf(idAt(column)) : undefined;
      return end ?? getOrCreate(lanes, keyAt(column), () => ({ slot, offset: laneHeight / 2 }));
    };
    for (let column = first; column < last; column++) {
      const isTrunk = idAt(column) === idAt(column + 1);
      segments.set(`${keyAt(column)} ${keyAt(column + 1)}`, { from: portAt(column), to: portAt(column + 1), isTrunk });
    }
  }
  return [...segments.values()];
}
