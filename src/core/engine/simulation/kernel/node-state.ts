import { CacheState } from "./cache-state.ts";
import type { EdgeState } from "./edge-state.ts";
import type { Frame } from "./frame.ts";
import { NodeMeter } from "./meters.ts";
import type { PlanReader } from "./plan-reader.ts";
import type { RandomStream } from "./random-stream.ts";
import type { StationState } from "./station-state.ts";
import { type Int32s, List } from "./typed-arrays.ts";

export class NodeState {
  readonly index: i32;
  readonly meter: NodeMeter = new NodeMeter();
  /** The number of instances, 1 or more. With autoscaling, `StationState` has the current count. */
  readonly instances: i32;
  /** The time that callers take to detect an instance or node failure, and to detect a recovery. */
  readonly detectionMs: number;
  readonly recoveryDetectionMs: number;
  readonly failsOverToReplica: boolean;
  /** Instances per shard; 0 if any instance can serve any request. */
  readonly shardSize: i32;
  readonly replicationFactor: i32;
  readonly readQuorum: i32;
  readonly writeQuorum: i32;
  /** The failover time, or −1 if the node has no standby. */
  readonly failoverMs: number;
  /** The time from a scale-up decision until the new instance serves requests. */
  readonly startUpMs: number;
  /** Broker limits. Each is Infinity if it isn't set. */
  readonly retentionMs: number;
  readonly maxMessages: number;
  /** The queue capacity if an overflow policy is set. On overflow, senders block, drop the message, or fail. */
  readonly queueCapacity: number;
  readonly blocksWhenFull: boolean;
  readonly dropsWhenFull: boolean;
  /** How long this consumer pauses during a rebalance: the longest pause of any broker that it reads from. */
  readonly rebalancePauseMs: number;
  readonly delayStream: RandomStream;
  readonly decisionStream: RandomStream;
  readonly cache: CacheState | null;
  /** True if the node serves cache lookups, so its hit ratio is recorded over time. */
  readonly servesLookups: boolean;
  /** The replication edges from this node to its replicas, and from its primaries to this node. */
  private readonly replicaEdgeIndices: Int32s;
  private readonly primaryEdgeIndices: Int32s;
  replicaEdges: List<EdgeState> = new List<EdgeState>(0);
  primaryEdges: List<EdgeState> = new List<EdgeState>(0);
  readonly primaryCount: i32;
  /** The node's resources: its own server pool (`mainStation`), and its rate limiter's queue if it has one. */
  readonly stations: List<StationState>;
  stationCount: i32 = 0;
  mainStation: StationState | null = null;

  isBehindProxy: boolean = false;
  isDown: boolean = false;
  /** True if callers have detected the outage and stopped routing to the node. */
  isKnownDown: boolean = false;
  /** The number of failed instances (Infinity for all), and the time when `isDown` last changed. */
  failedInstances: number = 0;
  changedMs: number = Number.NEGATIVE_INFINITY;
  /** The sum of `Effect.replicasLost` over the active outages. */
  replicasLost: number = 0;
  /** Incremented on each outage and recovery, so that events scheduled for an earlier outage can be ignored. */
  outages: i32 = 0;
  /** The number of acknowledged writes that no replica had received when the node failed. */
  lostWritesAtOutage: number = 0;
  slowFactor: number = 1;
  errorRatio: number = 0;
  /** For a broker, the number of messages sent but not yet processed. */
  messages: number = 0;
  /** For a consumer, the number of failed messages that wait for redelivery. */
  failedMessages: number = 0;
  /** The FIFO list of senders blocked on a full queue, and its length. Their messages are included in `messages`. */
  firstSender: Frame | null = null;
  lastSender: Frame | null = null;
  blockedSenders: number = 0;
  /** The list of replicated writes that the node missed. They are replayed when it recovers. */
  missedApply: MissedApply | null = null;

  constructor(plan: PlanReader, index: i32) {
    this.index = index;
    this.instances = plan.int32();
    this.detectionMs = plan.double();
    this.recoveryDetectionMs = plan.double();
    this.failsOverToReplica = plan.flag();
    this.shardSize = plan.int32();
    this.replicationFactor = plan.int32();
    this.readQuorum = plan.int32();
    this.writeQuorum = plan.int32();
    this.failoverMs = plan.double();
    this.startUpMs = plan.double();
    this.retentionMs = plan.double();
    this.maxMessages = plan.double();
    this.queueCapacity = plan.double();
    this.blocksWhenFull = plan.flag();
    this.dropsWhenFull = plan.flag();
    this.rebalancePauseMs = plan.double();
    this.delayStream = plan.stream();
    this.decisionStream = plan.stream();
    this.servesLookups = plan.flag();
    this.cache = plan.flag() ? new CacheState(plan) : null;
    this.replicaEdgeIndices = plan.int32Array();
    const primaryEdges = plan.int32Array();
    this.primaryEdgeIndices = primaryEdges;
    this.primaryCount = primaryEdges.length;
    this.stations = new List<StationState>(plan.int32());
  }

  /** Returns the time for callers to detect a recovery or a failure. */
  detectionDelayMs(isRecovery: boolean): number {
    return isRecovery ? this.recoveryDetectionMs : this.detectionMs;
  }

  /** Resolves the replication edges. Nodes and edges reference each other, so this runs after both are constructed. */
  linkEdges(edges: List<EdgeState>): void {
    this.replicaEdges = selectEdges(edges, this.replicaEdgeIndices);
    this.primaryEdges = selectEdges(edges, this.primaryEdgeIndices);
  }

  addStation(station: StationState): void {
    this.stations[this.stationCount++] = station;
    if (station.isMain) this.mainStation = station;
  }
}

function selectEdges(edges: List<EdgeState>, indices: Int32s): List<EdgeState> {
  const selected = new List<EdgeState>(indices.length);
  for (let i = 0; i < indices.length; i++) selected[i] = edges[indices[i]!]!;
  return selected;
}

/** A linked list entry for a write that a replica hasn't applied yet. */
export class MissedApply {
  call: i32 = 0;
  journey: i32 = 0;
  key: number = 0;
  sentMs: number = 0;
  previous: MissedApply | null = null;
}
