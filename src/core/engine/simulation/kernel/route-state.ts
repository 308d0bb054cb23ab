import { Dispatcher, DispatchView } from "./dispatcher.ts";
import type { EdgeState } from "./edge-state.ts";
import type { NodeState } from "./node-state.ts";
import { canRead } from "./partitions.ts";
import type { PlanReader } from "./plan-reader.ts";
import { Doubles, type Int32s, type List } from "./typed-arrays.ts";

/**
 * A router that sends each request to one of several nodes (its options). It avoids a node only after detecting its
 * failure.
 */
export class RouteState extends DispatchView {
  private readonly dispatcher: Dispatcher;
  /** True while the router ignores health checks because no target is healthy. */
  private failsOpen: boolean = false;
  /** The edge that each of the router's targets calls first, or −1 if it makes no call. */
  private readonly edgeOfOption: Int32s;
  private readonly edges: List<EdgeState>;
  /** The node that serves reads for each routing option, or −1 if it's the node that the option calls first. */
  private readonly readerOfOption: Int32s;
  private readonly nodes: List<NodeState>;
  /** True if the targets are shards, so a request can't be rerouted if its shard is down. */
  private readonly isByKey: boolean;
  /** True if the targets' instances form one pool, so a target's weight shrinks with its instances in rotation. */
  private readonly isPool: boolean;
  private readonly usualWeights: Doubles;
  private readonly weights: Doubles;
  /** The fallback target to use if all others are down, or −1 if there is none. */
  private readonly spare: i32;

  constructor(plan: PlanReader, edges: List<EdgeState>, nodes: List<NodeState>) {
    super();
    const policy = plan.int32();
    this.isByKey = plan.flag();
    this.isPool = plan.flag();
    this.spare = plan.int32();
    const weights = plan.float64Array();
    const current = new Doubles(weights.length);
    for (let option = 0; option < weights.length; option++) current[option] = weights[option]!;
    this.usualWeights = weights;
    this.weights = current;
    this.edgeOfOption = plan.int32Array();
    this.readerOfOption = plan.int32Array();
    this.edges = edges;
    this.nodes = nodes;
    const dispatcher = new Dispatcher(policy, weights.length, plan.stream());
    dispatcher.setWeights(weights);
    this.dispatcher = dispatcher;
  }

  /** Selects the target for a request's key. If no target is healthy, selects among all of them. */
  pick(keyUniform: number): i32 {
    this.keyUniform = keyUniform;
    this.failsOpen = false;
    if (this.isPool) this.followInstances();
    let option = this.dispatcher.pick(this);
    if (option < 0 && this.spare >= 0) return this.spare;
    if (option < 0) {
      this.failsOpen = true;
      option = this.dispatcher.pick(this);
    }
    return option < 0 ? 0 : option;
  }

  private followInstances(): void {
    let hasChanged = false;
    for (let option = 0; option < this.weights.length; option++) {
      const edge = this.edgeOfOption[option]!;
      if (edge < 0) continue;
      const weight = this.usualWeights[option]! * fractionInRotation(this.edges[edge]!);
      if (weight !== this.weights[option]!) hasChanged = true;
      this.weights[option] = weight;
    }
    if (hasChanged) this.dispatcher.setWeights(this.weights);
  }

  /** Lets both draws pick the same target, if this router uses the edge. */
  drawWithReplacementOver(edge: i32): void {
    for (let option = 0; option < this.edgeOfOption.length; option++)
      if (this.edgeOfOption[option] === edge) this.dispatcher.drawsWithReplacement = true;
  }

  override inSystem(option: i32): i32 {
    const edge = this.edgeOfOption[option]!;
    return edge < 0 ? 0 : countInSystem(this.edges[edge]!.target);
  }

  override isUp(option: i32): boolean {
    const index = this.edgeOfOption[option]!;
    if (index < 0 || this.isByKey || this.failsOpen) return true;
    const edge = this.edges[index]!;
    const reader = this.readerOfOption[option]!;
    if (reader < 0 && edge.upstreamTarget !== null) return edge.upstreamTarget!.isInRotation;
    if (reader < 0) return !edge.target.isKnownDown && !edge.isPartitionDetected;
    const node = this.nodes[reader]!;
    return !node.isKnownDown && !edge.isPartitionDetected && canRead(node, this.keyUniform);
  }
}

/** Returns the fraction of a target's instances that get requests during an outage of some. `isUp` covers all of them. */
function fractionInRotation(edge: EdgeState): number {
  const node = edge.target;
  const station = node.mainStation;
  if (station === null || node.failedInstances === 0 || node.isDown) return 1;
  // A failed instance takes nothing from a shared queue, so callers need no detection.
  if (station.queueCount === 1) return 1 - node.failedInstances / node.instances;
  const proxied = edge.upstreamTarget;
  let count: number = 0;
  for (let index = 0; index < station.groupCount; index++) {
    const isTracked = proxied !== null && proxied.station !== null;
    if (isTracked ? proxied!.backends[index]!.isInRotation : station.groups[index]!.isKnownUp) count++;
  }
  return count === 0 ? 1 : count / station.groupCount;
}

function countInSystem(node: NodeState): i32 {
  let count = 0;
  for (let index = 0; index < node.stationCount; index++) count += node.stations[index]!.inSystemCount;
  return count;
}
