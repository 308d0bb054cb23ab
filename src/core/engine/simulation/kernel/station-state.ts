import { AutoscalerState } from "./autoscaler.ts";
import { CompensatedSum } from "./compensated-sum.ts";
import { CpuBudget, QUOTA_PERIOD_MS } from "./cpu-budget.ts";
import { Dispatcher, DispatchView } from "./dispatcher.ts";
import type { NodeState } from "./node-state.ts";
import type { PlanReader } from "./plan-reader.ts";
import type { RandomStream } from "./random-stream.ts";
import { ServerGroup, WaitQueue } from "./server-group.ts";
import { SharedServers } from "./shared-servers.ts";
import { Doubles, Int32s, List, wholeOf } from "./typed-arrays.ts";

/**
 * A resource that requests queue for, with its servers, queues, and statistics. Each instance has one `ServerGroup`.
 * Instances either share one queue or each have their own, depending on the load balancing policy.
 */
export class StationState extends DispatchView {
  readonly index: i32;
  readonly node: NodeState;
  /** The edge index for a connection pool or link, or −1 for a node's resource. */
  readonly edge: i32;
  /** True for a node's own servers, and false for a connection pool, network link, or traffic shaper. */
  readonly isMain: boolean;
  readonly groupCount: i32;
  readonly groups: List<ServerGroup>;
  readonly queueCount: i32;
  readonly queues: List<WaitQueue>;
  /** The maximum queue length, or Infinity if unbounded. */
  readonly queueLimit: number;
  /** True if the service time is only the minimum gap between departures. The next one is allowed at `nextTurnMs`. */
  readonly isPacer: boolean;
  nextTurnMs: number = 0;
  /**
   * The mean time (exponentially distributed) that a request waits before it abandons the queue. Infinity for never.
   */
  readonly patienceMs: number;
  /** The time after which a queued request fails. Infinity for never. */
  readonly maxWaitMs: number;
  /** True for a client pool whose connections keep a pooler's server connection until they're idle for this long. */
  readonly keepsSessions: boolean;
  readonly idleTimeoutMs: number;
  /** The factor by which a CPU quota lowers capacity, or 0 if there's no quota. */
  readonly quotaSlowdown: number;
  /** The CPU time that utilization doesn't include yet, scaled so that the whole quota equals all servers. */
  quotaWorkMs: number = 0;
  readonly isProcessorSharing: boolean;
  /** True if the servers are time-sliced (processor sharing) or contend with each other. */
  readonly isShared: boolean;
  /** The maximum batch size, or 0 if the resource doesn't batch. */
  readonly batchSize: i32;
  readonly batchLingerMs: number;
  readonly batchFixedMs: number;
  readonly isLifo: boolean;
  /** A request that has queued longer than this is shed when it is dequeued. Infinity disables shedding. */
  readonly shedAfterMs: number;
  readonly deadlineMs: number;
  /** The number of priority classes (0 if there are no priorities), and the class of each journey. */
  readonly ranks: i32;
  readonly rankOfJourney: Int32s;
  /** The `Frame` index of the newest waiting request for each queue and priority, or −1 if none is waiting. */
  readonly lastOfRank: Int32s;
  /** The number of instances that share one queue, if the resource doesn't autoscale. */
  readonly pooledInstances: i32;
  readonly serviceTimes: RandomStream;
  readonly patience: RandomStream;
  /** Selects the instance for each request. Null if the resource has only one queue. */
  readonly dispatcher: Dispatcher | null;
  readonly autoscaler: AutoscalerState | null;
  /** For autoscaled consumers of a partitioned stream, each partition's fraction of the traffic. Otherwise empty. */
  private readonly partitionWeights: Doubles;
  private readonly weights: Doubles;
  private readonly totalServers: i32;
  private readonly serversPerInstance: i32;
  /** The number of instances in use and the number requested, if the resource autoscales. */
  instances: i32;
  requestedInstances: i32;
  /**
   * The number of instances drained for a deployment. For a connection pool, the number of inactive caller instances.
   */
  drainedInstances: i32 = 0;
  private failedInstances: i32 = 0;
  /** Consumers are paused until this time during a rebalance. */
  pausedUntilMs: number = Number.NEGATIVE_INFINITY;
  /** True while load balancing ignores health checks and can select failed instances. */
  failsOpen: boolean = false;

  /** The number of arrivals, service starts, and departures since measurement started. */
  arrivals: number = 0;
  started: number = 0;
  departures: number = 0;
  waitingNow: i32 = 0;
  busyNow: i32 = 0;
  private serversNow: i32;
  private touchedMs: number = 0;
  private serversSinceMs: number = 0;
  /**
   * Time-weighted sums (count × ms) of queued requests, busy servers, and active servers since the last `integrate`.
   */
  private waitingArea: number = 0;
  private busyArea: number = 0;
  private serversArea: number = 0;
  /**
   * Time-weighted sums (count × ms) of queued requests, busy servers, and active servers in the current time series
   * interval.
   */
  intervalWaitingMs: number = 0;
  intervalBusyMs: number = 0;
  intervalServersMs: number = 0;
  private measuredFromMs: number = 0;
  readonly waitingIntegral: CompensatedSum = new CompensatedSum();
  readonly busyIntegral: CompensatedSum = new CompensatedSum();
  readonly serversIntegral: CompensatedSum = new CompensatedSum();
  readonly waitedMs: CompensatedSum = new CompensatedSum();
  readonly occupiedMs: CompensatedSum = new CompensatedSum();
  /** The queueing and service time of requests that were unfinished when the results were last serialized. */
  inProgressWaitMs: number = 0;
  inProgressServiceMs: number = 0;
  /** The total queueing and service time recorded since the last call to `integrate`. */
  private lastWaitedMs: number = 0;
  private lastOccupiedMs: number = 0;

  constructor(plan: PlanReader, index: i32, node: NodeState) {
    super();
    this.index = index;
    this.node = node;
    this.edge = plan.int32();
    this.isMain = plan.flag();
    const groupCount = plan.int32();
    const servers = plan.int32();
    const queueCount = plan.int32();
    this.groupCount = groupCount;
    this.queueCount = queueCount;
    this.totalServers = servers;
    this.queueLimit = plan.double();
    this.isPacer = plan.flag();
    this.patienceMs = plan.double();
    this.maxWaitMs = plan.double();
    this.keepsSessions = plan.flag();
    this.idleTimeoutMs = plan.double();
    const quotaCpus = plan.double();
    const quotaSlowdown = plan.double();
    const earnsCredits = plan.flag();
    this.quotaSlowdown = quotaSlowdown;
    const isProcessorSharing = plan.flag();
    const isShared = plan.flag();
    const contention = plan.double();
    const coherency = plan.double();
    this.isProcessorSharing = isProcessorSharing;
    this.isShared = isShared;
    this.batchSize = plan.int32();
    this.batchLingerMs = plan.double();
    this.batchFixedMs = plan.double();
    this.isLifo = plan.flag();
    this.shedAfterMs = plan.double();
    this.deadlineMs = plan.double();
    const ranks = plan.int32();
    this.ranks = ranks;
    this.rankOfJourney = plan.int32Array();
    const lastOfRank = new Int32s(ranks * queueCount);
    lastOfRank.fill(-1);
    this.lastOfRank = lastOfRank;
    this.pooledInstances = plan.int32();
    this.serviceTimes = plan.stream();
    this.patience = plan.stream();
    const policy = plan.int32();
    const dispatching = plan.stream();
    const weights = plan.float64Array();
    let dispatcher: Dispatcher | null = null;
    if (queueCount > 1) {
      dispatcher = new Dispatcher(policy, groupCount, dispatching);
      if (weights.length > 0) dispatcher.setWeights(weights);
    }
    this.dispatcher = dispatcher;
    const groups = new List<ServerGroup>(groupCount);
    for (let group = 0; group < groupCount; group++) {
      const newGroup = new ServerGroup(group, servers);
      // Without time slicing, the queue already limits concurrent requests to the server count.
      const serverLimit: number = isProcessorSharing ? servers : Number.POSITIVE_INFINITY;
      if (isShared) newGroup.shared = new SharedServers(serverLimit, contention, coherency);
      // Stagger the periods, because instances don't throttle in step.
      if (quotaSlowdown > 0)
        newGroup.shared!.budget = new CpuBudget(
          quotaCpus,
          (quotaCpus * quotaSlowdown) / servers,
          ((index + group) * 0.618) % 1,
          earnsCredits,
        );
      groups[group] = newGroup;
    }
    this.groups = groups;
    const queues = new List<WaitQueue>(queueCount);
    for (let queue = 0; queue < queueCount; queue++) queues[queue] = new WaitQueue(queue);
    this.queues = queues;
    this.serversNow = groupCount * servers;
    this.instances = groupCount;
    this.requestedInstances = groupCount;
    this.serversPerInstance = plan.int32();
    this.partitionWeights = plan.float64Array();
    this.weights = new Doubles(groupCount);
    const scales = plan.flag();
    this.autoscaler = scales ? new AutoscalerState(plan) : null;
    const startInstances = plan.int32();
    if (scales) {
      this.requestedInstances = startInstances;
      this.useInstances(startInstances, 0);
    }
    this.drainedInstances = plan.int32();
    if (this.drainedInstances > 0) this.updateRouting(0);
  }

  queueOf(group: ServerGroup): WaitQueue {
    return this.queues[this.queueCount === 1 ? 0 : group.index]!;
  }

  override inSystem(group: i32): i32 {
    return this.groups[group]!.busy + (this.queueCount === 1 ? 0 : this.queues[group]!.waiting);
  }

  override isUp(group: i32): boolean {
    return this.failsOpen ? this.isInUse(group) : this.groups[group]!.receivesTraffic;
  }

  /** Returns true if the instance is neither drained nor scaled down. */
  private isInUse(group: i32): boolean {
    return this.groupCount === 1 || group < this.serving;
  }

  /** The number of instances that aren't drained, at least 1. */
  get serving(): i32 {
    const instances = this.autoscaler === null && this.groupCount === 1 ? this.pooledInstances : this.instances;
    return instances > this.drainedInstances ? instances - this.drainedInstances : 1;
  }

  /** Returns the total server count of the working instances, if they are simulated as one pool. */
  workingServers(): i32 {
    const instances = this.autoscaler === null ? this.pooledInstances : this.instances;
    const available = this.serving > this.failedInstances ? this.serving - this.failedInstances : 0;
    if (this.autoscaler !== null) return available * this.serversPerInstance;
    const servers: number = this.totalServers;
    return wholeOf(Math.round((servers * available) / instances));
  }

  setFailedInstances(failedInstances: number): void {
    this.failedInstances = wholeOf(failedInstances);
  }

  /** Sets the instance count of an autoscaled server pool. Removed instances finish their current work. */
  useInstances(instances: i32, nowMs: number): void {
    this.touch(nowMs);
    this.instances = instances;
    if (this.serversPerInstance > 0 && this.groupCount === 1) {
      const group = this.groups[0]!;
      group.servers = this.workingServers();
      if (this.isProcessorSharing) group.shared!.changeServers(nowMs, group.servers);
    } else if (this.partitionWeights.length > 0) this.assignPartitions(this.serving);
    this.updateRouting(nowMs);
  }

  /** Assigns partition p to consumer p mod `instances`, as the analytic model does. */
  private assignPartitions(instances: i32): void {
    const partitions = this.partitionWeights.length;
    const working = instances < partitions ? instances : partitions;
    this.weights.fill(0);
    for (let index = 0; index < partitions; index++) this.weights[index % working]! += this.partitionWeights[index]!;
    this.dispatcher!.setWeights(this.weights);
  }

  get inSystemCount(): i32 {
    return this.waitingNow + this.busyNow;
  }

  /**
   * Adds the elapsed time to the time-weighted counts. Call this before changing the number of queued or in-service
   * requests.
   */
  touch(nowMs: number): void {
    const elapsedMs = nowMs - this.touchedMs;
    if (elapsedMs === 0) return;
    let busy: number = this.busyNow;
    if (this.quotaSlowdown > 0) busy = this.busyUnderQuota(elapsedMs);
    if (this.autoscaler !== null) this.autoscaler!.observe(this.touchedMs, busy);
    this.touchedMs = nowMs;
    this.waitingArea += this.waitingNow * elapsedMs;
    this.busyArea += busy * elapsedMs;
  }

  /** Raises the busy count, so that over a few periods, utilization is the higher of server use and quota use. */
  private busyUnderQuota(elapsedMs: number): number {
    const servers: number = this.serversNow;
    const busy = Math.max(this.busyNow, Math.min(servers, this.quotaWorkMs / elapsedMs));
    this.quotaWorkMs = Math.max(this.quotaWorkMs - busy * elapsedMs, -10 * QUOTA_PERIOD_MS * servers);
    this.lastOccupiedMs += (busy - this.busyNow) * elapsedMs;
    return busy;
  }

  private touchServers(nowMs: number): void {
    this.serversArea += this.serversNow * (nowMs - this.serversSinceMs);
    this.serversSinceMs = nowMs;
  }

  /**
   * Moves the recent time-weighted sums into the high-precision totals. This runs rarely, so the hot path uses plain
   * addition.
   */
  integrate(nowMs: number): void {
    this.touch(nowMs);
    this.touchServers(nowMs);
    this.waitingIntegral.add(this.waitingArea);
    this.busyIntegral.add(this.busyArea);
    this.serversIntegral.add(this.serversArea);
    this.intervalWaitingMs += this.waitingArea;
    this.intervalBusyMs += this.busyArea;
    this.intervalServersMs += this.serversArea;
    this.waitingArea = 0;
    this.busyArea = 0;
    this.serversArea = 0;
    this.waitedMs.add(this.lastWaitedMs);
    this.occupiedMs.add(this.lastOccupiedMs);
    this.lastWaitedMs = 0;
    this.lastOccupiedMs = 0;
  }

  /** Records a completed wait that started at `sinceMs`. */
  recordWait(sinceMs: number, nowMs: number): void {
    this.lastWaitedMs += this.measuredDurationMs(sinceMs, nowMs);
  }

  /** Records the release of a server that was acquired at `sinceMs`. */
  recordDeparture(sinceMs: number, nowMs: number): void {
    this.departures++;
    this.lastOccupiedMs += this.measuredDurationMs(sinceMs, nowMs);
  }

  /** Returns how much of the time from `sinceMs` to `nowMs` is within the measurement period. */
  measuredDurationMs(sinceMs: number, nowMs: number): number {
    return nowMs - Math.max(sinceMs, this.measuredFromMs);
  }

  startMeasuring(nowMs: number): void {
    this.integrate(nowMs);
    this.measuredFromMs = nowMs;
    this.arrivals = 0;
    this.started = 0;
    this.departures = 0;
    this.waitingIntegral.clear();
    this.busyIntegral.clear();
    this.serversIntegral.clear();
    this.waitedMs.clear();
    this.occupiedMs.clear();
  }

  /**
   * Marks which instances receive traffic: those in use and considered healthy. A shared queue checks health itself.
   */
  updateRouting(nowMs: number): void {
    for (let index = 0; index < this.groupCount; index++) {
      const group = this.groups[index]!;
      group.receivesTraffic = this.isInUse(index) && (this.queueCount === 1 || group.isKnownUp);
    }
    this.recount(nowMs);
  }

  /** Recounts the active servers after an instance changes. */
  recount(nowMs: number): void {
    this.touchServers(nowMs);
    let servers = 0;
    for (let index = 0; index < this.groupCount; index++) {
      const group = this.groups[index]!;
      if (group.isUp && group.receivesTraffic) servers += group.servers;
    }
    this.serversNow = servers;
  }
}
