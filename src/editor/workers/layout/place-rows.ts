import type { ElkNode, ElkPort } from "elkjs/lib/elk-api.js";
import { appendTo, ascending, groupBy, maxOf, sumBy, unique } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { clamp } from "#src/core/util/numbers.ts";

export type RunElk = (graph: ElkNode) => Promise<ElkNode>;

/** The space in one column for a stack and its margins, or for connections that pass through. */
export interface Slot {
  readonly column: number;
  readonly height: number;
  y: number;
}

export interface Port {
  readonly slot: Slot;
  /** The distance from the top of the slot. */
  readonly offset: number;
}

/** Joins slots in adjacent columns. */
export interface Segment {
  readonly from: Port;
  readonly to: Port;
  /** A trunk must be straight for the edge router to follow it. */
  readonly isTrunk: boolean;
}

/** ELK takes the columns from the x coordinates, and breaks ties by input order. */
const layoutOptions: Readonly<Record<string, string>> = {
  "elk.algorithm": "layered",
  "elk.direction": "RIGHT",
  "elk.edgeRouting": "POLYLINE",
  "elk.separateConnectedComponents": "false",
  "elk.layered.layering.strategy": "INTERACTIVE",
  "elk.layered.considerModelOrder.strategy": "NODES_AND_EDGES",
  "elk.layered.nodePlacement.bk.fixedAlignment": "BALANCED",
  "elk.spacing.nodeNode": "0",
  "elk.padding": "[top=0,left=0,bottom=0,right=0]",
  "elk.randomSeed": "1",
};

/** Straight connections can add about one row to ELK's height. */
const extraHeight = 130;

/**
 * Sets each slot's `y`. ELK orders and positions the slots, but has no height limit. Its result is then compacted, with
 * as many straight segments as fit in `maxHeight`.
 */
export async function placeRows(
  slots: readonly Slot[],
  segments: readonly Segment[],
  maxHeight: number,
  runElk: RunElk,
): Promise<void> {
  if (unique(slots.map(({ column }) => column)).length < slots.length) {
    const { children = [] } = await runElk(toElkGraph(slots, segments));
    for (const [index, slot] of slots.entries()) slot.y = children[index]?.y ?? 0;
  }
  const bottom = (): number => slots.reduce((lowest, { y, height }) => Math.max(lowest, y + height), 0);
  const elkHeight = bottom();
  const outgoing = groupBy(segments, ({ from }) => from.slot);
  const incoming = groupBy(segments, ({ to }) => to.slot);
  // A bend is most visible in a connection that has no branches. In a fan, the middle branch should be straight.
  const priorities = new Map(
    segments.map((segment) => {
      const fan = [...(outgoing.get(segment.from.slot) ?? []), ...(incoming.get(segment.to.slot) ?? [])];
      const offCenter = Math.abs(dropOf(segment) - sumBy(fan, dropOf) / fan.length);
      return [segment, segment.isTrunk ? 0 : fan.length + offCenter / elkHeight];
    }),
  );
  const byPriority = segments.toSorted(ascending((segment) => priorities.get(segment) ?? 0));
  const [above, below] = [new Map<Slot, Slot>(), new Map<Slot, Slot>()];
  for (const column of groupBy(slots.toSorted(ascending(({ y }) => y)), (slot) => slot.column).values()) {
    for (const [index, slot] of column.entries()) {
      const previous = column[index - 1];
      slot.y = previous === undefined ? 0 : previous.y + previous.height;
      if (previous === undefined) continue;
      above.set(slot, previous);
      below.set(previous, slot);
    }
  }
  const limit = Math.max(bottom(), Math.min(maxHeight, elkHeight + extraHeight));
  const blocks = straighten(slots, byPriority, below, limit);
  // All blocks are now as high as possible. Move each toward the median of the slots that it connects to.
  const bottomUp = blocks.toSorted(ascending((block) => -maxOf(block, ({ y }) => y)));
  for (const block of Array.from({ length: 6 }, () => bottomUp).flat()) {
    const members = new Set(block);
    const isExternal = ({ from, to }: Segment): boolean => members.has(from.slot) !== members.has(to.slot);
    const pulls: number[] = [];
    let [up, down] = [-limit, limit];
    for (const slot of block) {
      pulls.push(...(outgoing.get(slot) ?? []).filter(isExternal).map(dropOf));
      pulls.push(...(incoming.get(slot) ?? []).filter(isExternal).map((segment) => -dropOf(segment)));
      const [upper, lower] = [above.get(slot), below.get(slot)];
      if (!upper || !members.has(upper)) up = Math.max(up, (upper ? upper.y + upper.height : 0) - slot.y);
      if (!lower || !members.has(lower)) down = Math.min(down, (lower?.y ?? limit) - slot.y - slot.height);
    }
    pulls.sort((one, other) => one - other);
    const median = clamp(0, pulls[Math.ceil(pulls.length / 2) - 1] ?? 0, pulls[Math.floor(pulls.length / 2)] ?? 0);
    for (const slot of block) slot.y += clamp(median, up, down);
  }
}

function dropOf({ from, to }: Segment): number {
  return to.slot.y + to.offset - from.slot.y - from.offset;
}

/** Straightens each segment in turn by pushing slots down, if they have space. Returns the sets of aligned slots. */
function straighten(
  slots: readonly Slot[],
  segments: readonly Segment[],
  below: ReadonlyMap<Slot, Slot>,
  limit: number,
): readonly (readonly Slot[])[] {
  const aligned = new Map<Slot, { readonly slot: Slot; readonly distance: number }[]>();
  for (const segment of segments) {
    const [higher, lower] = dropOf(segment) > 0 ? [segment.from, segment.to] : [segment.to, segment.from];
    const distance = lower.offset - higher.offset;
    const moved = new Map<Slot, number>();
    const pending: (readonly [Slot, number])[] = [[higher.slot, lower.slot.y + distance]];
    let isBlocked = false;
    for (const [slot, y] of pending) {
      if (y <= (moved.get(slot) ?? slot.y)) continue;
      isBlocked = slot === lower.slot || y + slot.height > limit;
      if (isBlocked) break;
      moved.set(slot, y);
      const next = below.get(slot);
      if (next !== undefined) pending.push([next, y + slot.height]);
      for (const other of aligned.get(slot) ?? []) pending.push([other.slot, y + other.distance]);
    }
    if (isBlocked) continue;
    for (const [slot, y] of moved) slot.y = y;
    appendTo(aligned, lower.slot, { slot: higher.slot, distance });
    appendTo(aligned, higher.slot, { slot: lower.slot, distance: -distance });
  }
  return partition(slots, (member) => aligned.get(member)?.map(({ slot }) => slot) ?? []);
}

/** Splits the vertices of an undirected graph into connected sets, which retain the input order. */
export function partition<Vertex>(
  vertices: readonly Vertex[],
  neighborsOf: (vertex: Vertex) => readonly Vertex[],
): readonly Vertex[][] {
  const roots = new Map<Vertex, Vertex>();
  for (const root of vertices)
    if (!roots.has(root)) for (const vertex of reachableFrom([root], neighborsOf)) roots.set(vertex, root);
  return [...groupBy(vertices, (vertex) => roots.get(vertex)).values()];
}

function toElkGraph(slots: readonly Slot[], segments: readonly Segment[]): ElkNode {
  const width = 10;
  const nodes = new Map(slots.map((slot, index) => [slot, { id: `n${index}`, ports: new Map<string, ElkPort>() }]));
  // ELK only estimates the crossings at a shared port, so a slot has ports only if their order matters.
  const ordered = new Set(
    (["from", "to"] as const).flatMap((end) =>
      [
        ...groupBy(
          segments.map((segment) => segment[end]),
          ({ slot }) => slot,
        ),
      ].flatMap(([slot, ports]) => (unique(ports.map(({ offset }) => offset)).length > 1 ? [slot] : [])),
    ),
  );
  const addPort = ({ slot, offset }: Port, side: "EAST" | "WEST"): string => {
    const node = nodes.get(slot);
    if (!ordered.has(slot)) return node?.id ?? "";
    const id = `${node?.id}${side}${offset}`;
    node?.ports.set(id, { id, x: side === "EAST" ? width : 0, y: offset, layoutOptions: { "elk.port.side": side } });
    return id;
  };
  const edges = segments.map(({ from, to }, index) => ({
    id: `e${index}`,
    sources: [addPort(from, "EAST")],
    targets: [addPort(to, "WEST")],
  }));
  const children = [...nodes].map(([{ column, height }, { id, ports }]) => ({
    id,
    x: (column + 1) * 2 * width,
    y: 0,
    width,
    height,
    ports: [...ports.values()],
    layoutOptions: { "elk.portConstraints": ports.size > 0 ? "FIXED_POS" : "FREE" },
  }));
  // ELK minimizes crossings from this many random orders.
  const thoroughness = String(clamp(Math.round(2000 / slots.length), 3, Math.min(40, slots.length + 3)));
  return { id: "root", layoutOptions: { ...layoutOptions, "elk.layered.thoroughness": thoroughness }, children, edges };
}
