import { replicaSetId } from "#src/core/design/replica-set-id.ts";
import type { NodeReport } from "./analysis-report.ts";

/** The load on a component, as every view shows it. */
export interface NodeDemand {
  /** Arrival rate plus the requests that an overloaded caller holds back. Excludes what an upstream rate limit rejects. */
  readonly demandPerSecond: number;
  /** The reads in that demand. Set for replicas whose traffic is held back. */
  readonly readDemandPerSecond?: number;
  /** Demand divided by capacity, at the busiest instance. At most 1 if `blockedBy` is set. */
  readonly demandUtilization: number;
  /** ID of the overloaded component that this one's threads or connections wait for. */
  readonly blockedBy?: string;
  /** Set if first attempts exceed the rate limit. Just below it, retries can raise `demandUtilization` above 1. */
  readonly exceedsRateLimit?: true;
  /** Set if that limit fails a consumer's messages, which then pile up or run out of attempts. */
  readonly failsMessages?: true;
  /** Set if another component is blocked by this one. */
  readonly blocksCallers?: true;
}

/** A node's incoming request rate and utilization. */
export type NodeLoad = Pick<
  NodeReport,
  | "id"
  | "arrivalsPerSecond"
  | "capacityPerSecond"
  | keyof NodeDemand
  | "saturated"
  | "readsPerSecond"
  | "autoSized"
  | "assumedMachine"
  | "limitBasis"
> & {
  /** The instance count. Always present if `autoSized` is set. */
  readonly instances?: number | null;
};

/** Whether demand exceeds a capacity or quota, so that requests queue without bound or are rejected. */
export function isOverloaded({
  saturated,
  demandUtilization,
  limitBasis,
  exceedsRateLimit,
  failsMessages,
}: NodeLoad): boolean {
  if (saturated || failsMessages) return true;
  // A fixed number of users can keep a component at exactly 100% without overloading it.
  return limitBasis === undefined ? demandUtilization > 1 + 1e-6 : limitBasis === "quota" && exceedsRateLimit === true;
}

/** Whether traffic is at a quota, or exceeds an estimated limit or the user's own rate limit. That's only a warning. */
export function isThrottled(node: NodeLoad): boolean {
  return node.limitBasis !== undefined && node.demandUtilization >= 1 && !isOverloaded(node);
}

/** Whether an overload keeps enough requests from the node that its demand and arrival rate read differently. */
export function isHeldBack({ demandPerSecond, arrivalsPerSecond }: NodeLoad): boolean {
  return demandPerSecond > 1.005 * arrivalsPerSecond;
}

/** Per-node traffic and utilization, sent before the full report. The values match that report. */
export interface LoadsReport {
  readonly load: number;
  readonly parts: readonly NodeLoad[];
}

/** The metrics that the canvas shows for a node. */
export interface NodeCanvasMetrics extends NodeLoad {
  readonly availability: number;
}

/** Returns the reads that replicas get, plus those that an overloaded caller holds back. */
export function readDemandOf({ readsPerSecond = 0, readDemandPerSecond = readsPerSecond }: NodeLoad): number {
  return readDemandPerSecond;
}

/**
 * Merges each database's metrics with its replicas', because the canvas shows them as one node. The result has their
 * total request rate, the higher utilization, and the rate at which the busier one saturates.
 */
export function withReplicaLoads<Row extends NodeLoad>(rows: readonly Row[]): readonly Row[] {
  const replicaSets = new Map(
    rows.flatMap((row) => (row.readsPerSecond === undefined ? [] : [[row.id, row] as const])),
  );
  if (replicaSets.size === 0) return rows;
  return rows.map((row) => {
    const replicas = replicaSets.get(replicaSetId(row.id));
    if (replicas === undefined) return row;
    const busier = replicas.demandUtilization > row.demandUtilization ? replicas : row;
    const arrivalsPerSecond = row.arrivalsPerSecond + (replicas.readsPerSecond ?? 0);
    const demandPerSecond = row.demandPerSecond + readDemandOf(replicas);
    return {
      ...busier,
      ...("availability" in row && { availability: row.availability }),
      id: row.id,
      arrivalsPerSecond,
      demandPerSecond,
      capacityPerSecond:
        busier.demandUtilization > 0 ? demandPerSecond / busier.demandUtilization : row.capacityPerSecond,
    };
  });
}

/** Load per instance relative to the mean. */
export interface InstanceImbalance {
  readonly busiestOverMean: number;
  /** Expected ratio of the busiest instance's load to the mean on this size of hash ring. Null without a ring. */
  readonly expectedOverMean: number | null;
  /** Range of load, relative to the mean, that covers 99% of instances on random hash rings of this size. */
  readonly range99OverMean: readonly [low: number, high: number] | null;
}
