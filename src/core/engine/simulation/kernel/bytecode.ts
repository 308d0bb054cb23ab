import type { EdgeState } from "./edge-state.ts";
import type { NodeState } from "./node-state.ts";
import type { PlanReader } from "./plan-reader.ts";
import type { RouteState } from "./route-state.ts";
import type { Doubles, Int32s, List } from "./typed-arrays.ts";

/** An instruction is four int32 values: the opcode, two operands, and the address to jump to on failure. */
export const CODE_SHIFT = 2;
export const A = 1;
export const B = 2;
export const ON_FAIL = 3;

/** The options of a branching instruction, with the jump target of each. */
export class ChoiceTable {
  /**
   * Cumulative branch probabilities, ending in 1. For `choiceByMisses`, the maximum cache misses that each branch
   * handles.
   */
  readonly cumulative: Doubles;
  readonly targets: Int32s;

  constructor(plan: PlanReader) {
    this.cumulative = plan.float64Array();
    this.targets = plan.int32Array();
  }
}

/** The jump targets of one route instruction. They are per journey, while `RouteState` can be shared by journeys. */
export class RouteTargets {
  readonly route: RouteState;
  readonly targets: Int32s;

  constructor(plan: PlanReader, routes: List<RouteState>) {
    this.route = routes[plan.int32()]!;
    this.targets = plan.int32Array();
  }
}

export class Branches {
  readonly targets: Int32s;
  /** The mean repeat count of each branch, or −1 if the branch runs once. */
  readonly means: Doubles;

  constructor(plan: PlanReader) {
    this.targets = plan.int32Array();
    this.means = plan.float64Array();
  }
}

export class Lookup {
  /** The cache node and the edge used to call it. The edge is null for a read-through cache. */
  readonly node: NodeState;
  readonly edge: EdgeState | null;
  /** The number of keys per lookup, and the hit ratio per key. */
  readonly keys: i32;
  readonly hitRatio: number;
  readonly hit: i32;
  /** The instruction address to jump to on a miss: the call to the cache, or the miss handler if it's read-through. */
  readonly miss: i32;
  /** The instruction address of the miss handler, which skips the call to the cache. */
  readonly missWithoutLookup: i32;

  constructor(plan: PlanReader, nodes: List<NodeState>, edges: List<EdgeState>) {
    this.node = nodes[plan.int32()]!;
    const edge = plan.int32();
    this.edge = edge < 0 ? null : edges[edge]!;
    this.keys = plan.int32();
    this.hitRatio = plan.double();
    this.hit = plan.int32();
    this.miss = plan.int32();
    this.missWithoutLookup = plan.int32();
  }
}
