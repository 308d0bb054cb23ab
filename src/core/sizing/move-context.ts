import type { CompiledDesign } from "#src/core/compile/compile-design.ts";
import type { Operation } from "#src/core/compile/resolve/read-write-operations.ts";
import type { ResolvedEdge, ResolvedNode } from "#src/core/compile/resolve/resolved-design.ts";
import type { Design, Journey } from "#src/core/design/document.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import type { PreparedModel } from "#src/core/engine/solve/prepared-model.ts";
import { sumBy, unique } from "#src/core/util/collections.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import type { MoveDescription } from "./move.ts";

/** One journey's reads or writes at a node or over an edge. */
export interface Flow {
  readonly journey: Journey;
  readonly operation: Operation;
  /** Calls per second at peak load if nothing limited throughput. 0 for a journey without traffic. */
  readonly perSecond: number;
  /** Records per call, which is above 1 in or behind a batch. */
  readonly records: number;
}

/** A move that the design allows. */
export interface Proposal {
  /** Set if the move adds a cache or a CDN. */
  readonly assumedHitRatio?: number;
  describe(): MoveDescription;
  /** `amount` is a hit ratio or a count. It defaults to the assumed hit ratio or the smallest count. */
  apply(design: Design, amount?: number): Design;
}

/** Returns a proposal, the reason that the design rules the move out, or null if it's irrelevant or in place. */
export type Propose = (context: MoveContext, node: ResolvedNode) => Proposal | string | null;

/** A compiled design with its load-independent traffic. */
export class MoveContext {
  readonly compiled: CompiledDesign;
  private readonly flowsByNode = new Map<number, Flow[]>();
  private readonly flowsByEdge = new Map<number, Flow[]>();

  constructor(compiled: CompiledDesign, { unthrottled }: PreparedModel) {
    this.compiled = compiled;
    const { routines, calls, journeyIds } = compiled.model;
    const add = (flows: Map<number, Flow[]>, key: number, routineIndex: number, perSecond = 0): void => {
      const routine = routines[routineIndex];
      const journey = compiled.resolved.design.journeys.get(journeyIds[routine?.journey ?? -1] ?? "");
      // A handler with an edge only models that edge's pool or link. The visit to the target follows it.
      if (routine?.edge !== null || journey === undefined) return;
      const { operation = "read", records = 1, calls: callsPerTrip = 1 } = routine;
      const flow = { journey, operation, perSecond: perSecond * callsPerTrip, records };
      if (flows.get(key)?.push(flow) === undefined) flows.set(key, [flow]);
    };
    for (const [index, { node }] of routines.entries()) add(this.flowsByNode, node, index, unthrottled.visits[index]);
    for (const [index, { edge, routine }] of calls.entries())
      add(this.flowsByEdge, edge, routine, unthrottled.attempts[index]);
  }

  flowsAt({ index }: ResolvedNode): readonly Flow[] {
    return this.flowsByNode.get(index) ?? [];
  }

  flowsOver({ index }: ResolvedEdge): readonly Flow[] {
    return this.flowsByEdge.get(index) ?? [];
  }

  incoming({ index }: ResolvedNode): readonly ResolvedEdge[] {
    return this.compiled.resolved.incoming[index] ?? [];
  }

  outgoing({ index }: ResolvedNode): readonly ResolvedEdge[] {
    return this.compiled.resolved.outgoing[index] ?? [];
  }

  nameOf({ node }: ResolvedNode): string {
    return nodeName(this.compiled.resolved.design, node.id);
  }

  namesOf(journeys: readonly Journey[]): string {
    return joinWithAnd(journeys.map(({ id }) => journeyName(this.compiled.resolved.design, id)));
  }

  /** Returns a clause such as "Checkout requires strong consistency". */
  describeConsistency(journeys: readonly Journey[]): string {
    const strong = journeys.filter(({ consistency }) => consistency === "strong");
    const [named, level] = strong.length > 0 ? [strong, "strong"] : [journeys, "read-your-writes"];
    return `${this.namesOf(named)} ${named.length === 1 ? "requires" : "require"} ${level} consistency`;
  }
}

export const isRead = ({ operation }: Flow): boolean => operation === "read";
export const isWrite = ({ operation }: Flow): boolean => operation === "write";
export const isEventual = ({ consistency = "eventual" }: Journey): boolean => consistency === "eventual";

export function journeysOf(flows: readonly Flow[]): readonly Journey[] {
  return unique(flows.map(({ journey }) => journey));
}

export function recordsPerSecond(flows: readonly Flow[]): number {
  return sumBy(flows, ({ perSecond, records }) => perSecond * records);
}
