import type { Box, Size } from "#src/core/design/geometry/box.ts";
import { assignLayers } from "#src/core/design/layout/assign-layers.ts";
import { groupBy, maxBy, maxOf, minBy, sumBy, unique } from "#src/core/util/collections.ts";

/** A finished piece of the layout. The boxes are by node ID, and relative to the piece's corner. */
export interface Block {
  readonly size: Size;
  readonly boxes: ReadonlyMap<string, Box>;
}

/** A card, or a group with its members. */
export interface Item extends Block {
  readonly isClient: boolean;
}

/** A connection between sibling items, in the direction of the flow. */
export interface Arc {
  readonly from: Item;
  readonly to: Item;
  readonly isReplication: boolean;
}

/** A chain of items that share a column, in the order of the flow. Most stacks have one item. */
export type Stack = readonly Item[];
export type Columns = readonly (readonly Stack[])[];

export interface Gaps {
  readonly column: number;
  readonly row: number;
}

/**
 * Assigns items to columns that fit in `space` as far as possible. Stacks chains if there are too many columns, and
 * splits the columns that are too tall. The arcs must not form a cycle.
 */
export function planColumns(items: readonly Item[], arcs: readonly Arc[], space: Size, gaps: Gaps): Columns {
  const widthOf = (columns: Columns): number =>
    sumBy(columns, (column) => columnWidth(column) + gaps.column) - gaps.column;
  const heightOf = (stack: Stack): number => sumBy(stack, ({ size }) => size.height + gaps.row);
  const maxHeight = space.height + gaps.row;
  let stacks: readonly Stack[] = items.map((item) => [item]);
  let best = fillColumns(stacks, arcs, heightOf, maxHeight);
  while (widthOf(best) > space.width) {
    const [upper, lower] = findPairToStack(stacks, arcs, (stack) => heightOf(stack) <= maxHeight) ?? [];
    if (upper === undefined || lower === undefined) break;
    stacks = stacks.filter((stack) => stack !== lower).map((stack) => (stack === upper ? [...upper, ...lower] : stack));
    const columns = fillColumns(stacks, arcs, heightOf, maxHeight);
    if (widthOf(columns) < widthOf(best)) best = columns;
  }
  return best;
}

export function columnWidth(column: readonly Stack[]): number {
  return maxOf(column.flat(), ({ size }) => size.width, 0);
}

export function indexesOf<Member>(groups: readonly (readonly Member[])[]): (member: Member) => number {
  const indexes = new Map(groups.flatMap((group, index) => group.map((member) => [member, index] as const)));
  return (member) => indexes.get(member) ?? -1;
}

interface StackArc {
  readonly arc: Arc;
  readonly from: Stack;
  readonly to: Stack;
}

function arcsBetween(stacks: readonly Stack[], arcs: readonly Arc[]): readonly StackArc[] {
  const indexOf = indexesOf(stacks);
  return arcs.flatMap((arc) => {
    const [from, to] = [stacks[indexOf(arc.from)], stacks[indexOf(arc.to)]];
    return from === undefined || to === undefined || from === to ? [] : [{ arc, from, to }];
  });
}

/** Finds the consecutive stacks on a longest path that read best as one: a replica or a pass-through, if possible. */
function findPairToStack(
  stacks: readonly Stack[],
  arcs: readonly Arc[],
  fits: (stack: Stack) => boolean,
): readonly [Stack, Stack] | undefined {
  const between = arcsBetween(stacks, arcs);
  const layers = assignLayers(
    stacks,
    between.map(({ from, to }) => [from, to]),
  );
  const depthOf = indexesOf(layers);
  const remainingAfter = indexesOf(
    assignLayers(
      stacks,
      between.map(({ from, to }) => [to, from]),
    ),
  );
  // No other path joins the ends of these arcs, so stacking them can't create a cycle.
  const critical = between.filter(({ from, to }) => depthOf(from) + remainingAfter(to) + 2 === layers.length);
  const [outgoing, incoming] = [groupBy(arcs, ({ from }) => from), groupBy(arcs, ({ to }) => to)];
  const costOf = ({ arc, from, to }: StackArc): number => {
    if (arc.from !== from.at(-1) || arc.to !== to[0] || !fits([...from, ...to])) return unstackableCost;
    const branches = Math.log2((outgoing.get(arc.from)?.length ?? 1) * (incoming.get(arc.to)?.length ?? 1));
    const oddities = branches + Number(arc.from.isClient) + Number(arc.from.size.width !== arc.to.size.width);
    return from.length + to.length - 1 + 1.5 * oddities - (arc.isReplication ? 0.75 : 0);
  };
  // A column goes away only after every longest path is shorter, so parallel arcs add to the cost.
  const parallel = groupBy(critical, ({ from }) => depthOf(from));
  const best = minBy(
    critical.filter((candidate) => costOf(candidate) < unstackableCost),
    (candidate) => costOf(candidate) + sumBy(parallel.get(depthOf(candidate.from)) ?? [], costOf),
  );
  return best && [best.from, best.to];
}

const unstackableCost = 50;

/** Puts each stack in the first column after its callers that has space for it. */
function fillColumns(
  stacks: readonly Stack[],
  arcs: readonly Arc[],
  heightOf: (stack: Stack) => number,
  maxHeight: number,
): Columns {
  const between = arcsBetween(stacks, arcs);
  const [outgoing, incoming] = [groupBy(between, ({ from }) => from), groupBy(between, ({ to }) => to)];
  const callersOf = (stack: Stack): readonly Stack[] => incoming.get(stack)?.map(({ from }) => from) ?? [];
  const calleesOf = (stack: Stack): readonly Stack[] => outgoing.get(stack)?.map(({ to }) => to) ?? [];
  // Reserve the next column for each stack's own callees, so that a split doesn't separate a service from its stores.
  const demands = new Map(
    stacks.map((stack) => {
      const own = sumBy(
        calleesOf(stack).filter((callee) => callersOf(callee).length === 1),
        heightOf,
      );
      return [stack, own > maxHeight / 2 ? 0 : own];
    }),
  );
  const demandOf = (stack: Stack): number => demands.get(stack) ?? 0;
  const columns: Stack[][] = [];
  const placed = new Set<Stack>();
  for (let ready = stacks.filter((stack) => !incoming.has(stack)); ready.length > 0; ) {
    const column = [...ready];
    const total = sumBy(column, heightOf);
    // A fan-out splits into columns of similar height.
    const isFanOut = unique(column.map((stack) => callersOf(stack)[0])).length === 1;
    const parts = Math.ceil(total / maxHeight);
    const maxCount = isFanOut && parts > 1 ? Math.ceil(column.length / parts) : column.length;
    const isFull = (): boolean => column.length > maxCount || sumBy(column, heightOf) > maxHeight;
    while (column.length > 1 && (isFull() || sumBy(column, demandOf) > maxHeight)) {
      const movable = isFull() ? column : column.filter((stack) => demandOf(stack) > 0);
      const siblings = groupBy(column, (stack) => callersOf(stack)[0]);
      // It costs least to move a stack whose connections are long already, or that has many siblings and no callees.
      const easeOf = (stack: Stack): number =>
        (callersOf(stack).some((caller) => columns.at(-1)?.includes(caller)) ? 0 : stacks.length) +
        (siblings.get(callersOf(stack)[0])?.length ?? 0) -
        calleesOf(stack).length / 4;
      column.splice(column.indexOf(maxBy(movable.toReversed(), easeOf) ?? []), 1);
    }
    columns.push(column);
    for (const stack of column) placed.add(stack);
    ready = unique([...ready, ...column.flatMap(calleesOf)]).filter(
      (stack) => !placed.has(stack) && callersOf(stack).every((caller) => placed.has(caller)),
    );
  }
  // A source such as a scheduler belongs beside its callee. Clients stay first.
  const columnOf = indexesOf(columns);
  const [first = []] = columns;
  for (const stack of first.filter(([item]) => item?.isClient === false)) {
    const column = columns[Math.min(...calleesOf(stack).map(columnOf)) - 1] ?? first;
    if (sumBy([...column, stack], heightOf) <= maxHeight) column.push(...first.splice(first.indexOf(stack), 1));
  }
  return columns.filter((column) => column.length > 0);
}
