import { isDerivedId, replicaSetId, replicationEdgeId } from "#src/core/design/replica-set-id.ts";
import { componentState } from "#src/core/results/component-state.ts";
import { isOverloaded } from "#src/core/results/loads-report.ts";
import type { SeriesPoint, SimulationLogEntry } from "#src/core/results/simulation-report.ts";
import { findById, maxBy, sameMembers } from "#src/core/util/collections.ts";
import { firstInteger, ratioOrZero } from "#src/core/util/numbers.ts";
import { shareStructure } from "#src/core/util/structural-sharing.ts";
import { type LiveJourney, type LiveTraffic, secondsPerPoint, trafficAt } from "./live-traffic.ts";

/** A component at one point in time. A database includes its replicas. */
export interface LiveNode extends Omit<SeriesPoint["nodes"][number], "id"> {
  readonly isDown: boolean;
  /** Whole seconds since the component failed, or null if it's up. */
  readonly downForSeconds: number | null;
  /** For a database with replicas, the metrics of its primaries alone. */
  readonly primary?: LiveNode;
}

/** The state of a simulation at one point in time, keyed by design IDs. */
export interface LiveState {
  /** The index of the time series point that the metrics come from, or −1 if there's none yet. */
  readonly pointIndex: number;
  /** The number of log entries so far. */
  readonly eventCount: number;
  readonly nodes: ReadonlyMap<string, LiveNode>;
  /** Calls per second, including retries. */
  readonly edgeRates: ReadonlyMap<string, number>;
  readonly cutEdges: ReadonlySet<string>;
  readonly journeys: ReadonlyMap<string, LiveJourney>;
  readonly total: LiveTraffic;
  /** The analysis's bottleneck, unless a component is overloaded now. */
  readonly bottleneck: string | null;
}

const emptyState: LiveState = {
  pointIndex: -1,
  eventCount: 0,
  nodes: new Map(),
  edgeRates: new Map(),
  cutEdges: new Set(),
  journeys: new Map(),
  total: trafficAt([], -1).total,
  bottleneck: null,
};

/**
 * Returns the last complete interval's metrics and the current failures, `atMs` into the run. Unchanged entries reuse
 * their objects from `previous`, which must be from the same run, so they don't re-render.
 */
export function liveStateAt(
  points: readonly SeriesPoint[],
  events: readonly SimulationLogEntry[],
  atMs: number,
  previous: LiveState = emptyState,
  analyzedBottleneck: string | null = null,
): LiveState {
  const pointIndex = pointIndexAt(points, atMs);
  const point = points[pointIndex];
  if (point === undefined) return emptyState;
  const eventCount = countWhile(events, ({ atSeconds }) => atSeconds * 1000 <= atMs);
  if (pointIndex === previous.pointIndex && eventCount === previous.eventCount) return previous;
  const { downSince, cut } = activeFailures(events.slice(0, eventCount));
  const nodes = new Map<string, LiveNode>();
  for (const [id, node] of nodesAt(points, pointIndex, downSince)) {
    nodes.set(id, shareStructure(previous.nodes.get(id), node));
  }
  return {
    pointIndex,
    eventCount,
    nodes,
    edgeRates: new Map(point.edges.map(({ id, callsPerSecond }) => [id, callsPerSecond])),
    cutEdges: sameMembers(previous.cutEdges, cut) ? previous.cutEdges : cut,
    ...trafficAt(points, pointIndex),
    bottleneck: mostOverloaded(nodes) ?? analyzedBottleneck,
  };
}

/** Returns the last time series point that's complete at `atMs`, or the first if none is complete yet. */
export function pointAt(points: readonly SeriesPoint[], atMs: number): SeriesPoint | null {
  return points[pointIndexAt(points, atMs)] ?? null;
}

function pointIndexAt(points: readonly SeriesPoint[], atMs: number): number {
  const width = secondsPerPoint(points);
  return Math.max(0, countWhile(points, ({ second }) => (second + width) * 1000 <= atMs + 1e-6) - 1);
}

/** Returns the length of the prefix that satisfies the predicate, by binary search. */
function countWhile<Item>(sorted: readonly Item[], isIncluded: (item: Item) => boolean): number {
  return firstInteger(0, sorted.length, (index) => !isIncluded(sorted[index] as Item));
}

/** Returns the components at a point. `downSince` has the failure time in seconds of each node that's down. */
function nodesAt(
  points: readonly SeriesPoint[],
  pointIndex: number,
  downSince: ReadonlyMap<string, number>,
): ReadonlyMap<string, LiveNode> {
  const nodes = new Map<string, LiveNode>();
  const point = points[pointIndex];
  if (point === undefined) return nodes;
  const endSeconds = point.second + secondsPerPoint(points);
  point.nodes.forEach(({ id, ...metrics }, index) => {
    const since = downSince.get(id);
    const isCache = (metrics.hitRatio ?? points[0]?.nodes[index]?.hitRatio ?? null) !== null;
    // The interval can predate the failure, so don't report its work.
    const failure = since !== undefined && {
      isDown: true,
      state: componentState({ utilization: 0, isDown: true }),
      downForSeconds: Math.max(0, Math.floor(endSeconds - since)),
      utilization: 0,
      offeredUtilization: null,
      hitRatio: isCache ? 0 : null,
      instancesUp: 0,
      instancesDown: metrics.instancesUp + metrics.instancesDown,
    };
    nodes.set(id, { ...metrics, isDown: false, downForSeconds: null, ...failure });
  });
  for (const [id, primary] of nodes) {
    const replicas = nodes.get(replicaSetId(id));
    if (replicas === undefined || isDerivedId(id)) continue;
    const writes = findById(point.edges, replicationEdgeId(id))?.callsPerSecond ?? 0;
    nodes.set(id, withReplicas(primary, replicas, Math.max(0, replicas.arrivalsPerSecond - writes)));
  }
  return nodes;
}

/** Like the analysis, reports the total request rate and the higher utilization. */
function withReplicas(primary: LiveNode, replicas: LiveNode, readsPerSecond: number): LiveNode {
  const busier = (replicas.offeredUtilization ?? 0) > (primary.offeredUtilization ?? -1) ? replicas : primary;
  const arrivalsPerSecond = primary.arrivalsPerSecond + readsPerSecond;
  const failedPerSecond = primary.errorRate * primary.arrivalsPerSecond + replicas.errorRate * readsPerSecond;
  const isDown = primary.isDown && replicas.isDown;
  return {
    ...busier,
    primary,
    arrivalsPerSecond,
    errorRate: ratioOrZero(failedPerSecond, arrivalsPerSecond),
    instancesUp: primary.instancesUp + replicas.instancesUp,
    instancesDown: primary.instancesDown + replicas.instancesDown,
    isDown,
    downForSeconds: isDown ? primary.downForSeconds : null,
  };
}

function activeFailures(events: readonly SimulationLogEntry[]): {
  readonly downSince: ReadonlyMap<string, number>;
  readonly cut: ReadonlySet<string>;
} {
  const downSince = new Map<string, number>();
  const cut = new Set<string>();
  for (const { atSeconds, type, node, edge, amount } of events) {
    // A nonzero `amount` is a number of failed instances, and the node itself stays up.
    if (type === "down" && node !== null && amount === 0) downSince.set(node, atSeconds);
    if ((type === "up" || type === "took-over") && node !== null) downSince.delete(node);
    if (type === "partition" && edge !== null) cut.add(edge);
    if (type === "ended" && edge !== null) cut.delete(edge);
  }
  return { downSince, cut };
}

/** Returns the number of shards that have lost all their instances in one tier of a database. */
export function shardsDownOf({ instancesUp, instancesDown }: LiveNode, shards: number): number {
  return instancesDown === 0 ? 0 : Math.floor((shards * instancesDown) / (instancesUp + instancesDown));
}

/** Returns the fraction of the busiest instance or of the quota that's in use. Null without active servers. */
export function busyFraction({ offeredUtilization }: Pick<LiveNode, "offeredUtilization">): number | null {
  return offeredUtilization && Math.min(1, offeredUtilization);
}

function mostOverloaded(nodes: LiveState["nodes"]): string | undefined {
  const overloaded = [...nodes].filter(([id, node]) => !isDerivedId(id) && isOverloaded(node));
  return maxBy(overloaded, ([, node]) => node.offeredUtilization ?? 0)?.[0];
}
