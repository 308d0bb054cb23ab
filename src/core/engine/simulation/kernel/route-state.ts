import { Dispatcher, DispatchView } from "./dispatcher.ts";
import type { EdgeState } from "./edge-state.ts";
import type { NodeState } from "./node-state.ts";
import { canRead } from "./partitions.ts";
import type { PlanReader } from "./plan-reader.ts";
import type { Int32s, List } from "./typed-arrays.ts";

/** The runtime state of a router that sends each request to one of several nodes. It avoids only detected failures. */
export class RouteState extends DispatchView {
  private readonly dispatcher: Dispatcher;
  /** True while the router fails open because no target is healthy. */
  private failsOpen: boolean = false;
  /** The edge of each option's first call, or −1 if the option makes no call. */
  private readonly edgeOfOption: Int32s;
  private readonly edges: List<EdgeState>;
  /** The node that serves reads for each option, or −1 if that node is the edge's target. */
  private readonly readerOfOption: Int32s;
  private readonly nodes: List<NodeState>;
  /** True if the options are shards, so the router can't avoid a failed option. */
  private readonly isByKey: boolean;
  /** The option to use if all others are down, or −1 if there is no such option. */
  private readonly spare: i32;

  constructor(plan: PlanReader, edges: List<EdgeState>, nodes: List<NodeState>) {
    super();
    const policy = plan.int32();
    this.isByKey = plan.flag();
    this.spare = plan.int32();
    const weights = plan.float64Array();
    this.edgeOfOption = plan.int32Array();
    this.readerOfOption = plan.int32Array();
    this.edges = edges;
    this.nodes = nodes;
    const dispatcher = new Dispatcher(policy, weights.length, plan.stream());
    dispatcher.setWeights(weights);
    this.dispatcher = dispatcher;
  }

  /** Selects the option for a request with the given key. If no option is healthy, selects among all of them. */
  pick(keyUniform: number): i32 {
    this.keyUniform = keyUniform;
    this.failsOpen = false;
    let option = this.dispatcher.pick(this);
    if (option < 0 && this.spare >= 0) return this.spare;
    if (option < 0) {
      this.failsOpen = true;
      option = this.dispatcher.pick(this);
    }
    return option < 0 ? 0 : option;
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
    if (reader < 0) return !edge.target.isKnownDown && !edge.isPartitionDetected;
    const node = this.nodes[reader]!;
    return !node.isKnownDown && !edge.isPartitionDetected && canRead(node, this.keyUniform);
  }
}

function countInSystem(node: NodeState): i32 {
  let count = 0;
  for (let index = 0; index < node.stationCount; index++) count += node.stations[index]!.inSystemCount;
  return count;
}
