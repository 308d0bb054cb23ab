import type { SeriesPoint, SimulationLogEntry } from "#src/core/results/simulation-report.ts";

export interface LiveNode {
  /** Busy servers divided by active servers. */
  readonly utilization: number;
  readonly queueLength: number;
  /** The number of active servers, or 0 if the node has none. */
  readonly servers: number;
  /** Null unless the node is a cache that received reads. */
  readonly hitRatio: number | null;
  readonly isDown: boolean;
}

/** The state of a simulation at one point in time, keyed by design IDs. */
export interface LiveState {
  readonly nodes: ReadonlyMap<string, LiveNode>;
  readonly cutEdges: ReadonlySet<string>;
}

const emptyState: LiveState = { nodes: new Map(), cutEdges: new Set() };

/**
 * Returns the last complete second's metrics and the current failures, `atMs` into the run. Unchanged nodes reuse their
 * objects from `previous`, so they don't re-render.
 */
export function liveStateAt(
  points: readonly SeriesPoint[],
  events: readonly SimulationLogEntry[],
  atMs: number,
  previous: LiveState = emptyState,
): LiveState {
  const point = pointAt(points, atMs);
  if (point === null) return emptyState;
  const { down, cut } = failuresAt(events, atMs);
  const nodes = new Map<string, LiveNode>();
  let isSame = previous.nodes.size === point.nodes.length;
  for (const { id, utilization, queueLength, servers, hitRatio } of point.nodes) {
    const current: LiveNode = { utilization, queueLength, servers, hitRatio, isDown: down.has(id) };
    const previousNode = previous.nodes.get(id);
    const isUnchanged = previousNode !== undefined && sameNode(previousNode, current);
    if (!isUnchanged) isSame = false;
    nodes.set(id, isUnchanged ? previousNode : current);
  }
  const cutEdges = sameMembers(previous.cutEdges, cut) ? previous.cutEdges : cut;
  return isSame && cutEdges === previous.cutEdges ? previous : { nodes, cutEdges };
}

/** Returns the last complete time series sample at `atMs`, or the first if none is complete yet. */
export function pointAt(points: readonly SeriesPoint[], atMs: number): SeriesPoint | null {
  let low = 0;
  let high = points.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((points[middle]?.second ?? Number.POSITIVE_INFINITY) * 1000 <= atMs) low = middle + 1;
    else high = middle;
  }
  return points[Math.max(0, low - 1)] ?? null;
}

function failuresAt(events: readonly SimulationLogEntry[], atMs: number) {
  const down = new Set<string>();
  const cut = new Set<string>();
  for (const { atSeconds, type, node, edge, amount } of events) {
    if (atSeconds * 1000 > atMs) break;
    // A nonzero `amount` is a number of failed instances, and the node itself stays up.
    if (type === "down" && node !== null && amount === 0) down.add(node);
    if ((type === "up" || type === "took-over") && node !== null) down.delete(node);
    if (type === "partition" && edge !== null) cut.add(edge);
    if (type === "ended" && edge !== null) cut.delete(edge);
  }
  return { down, cut };
}

function sameNode(a: LiveNode, b: LiveNode): boolean {
  return (
    a.utilization === b.utilization &&
    a.queueLength === b.queueLength &&
    a.servers === b.servers &&
    a.hitRatio === b.hitRatio &&
    a.isDown === b.isDown
  );
}

function sameMembers(a: ReadonlySet<string>, b: ReadonlySet<string>): boolean {
  if (a.size !== b.size) return false;
  for (const member of a) if (!b.has(member)) return false;
  return true;
}
