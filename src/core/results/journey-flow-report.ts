import type { NodeLatency } from "#src/core/engine/model/solution.ts";
import type { JourneySequence } from "./journey-sequence.ts";

/** A node that a journey's requests wait for. */
export interface FlowStepReport {
  readonly node: string;
  /** The call order, with the source at 0. Nodes on parallel or alternative branches can share a position. */
  readonly position: number;
  /** Null if the journey's latency is unbounded. */
  readonly latency: NodeLatency | null;
}

/** A node's part of the mean latency of a journey's slowest 1% of requests. */
export interface TailStepReport {
  readonly node: string;
  readonly addedMs: number;
}

/** Where a journey's requests go. Pass it to `journeySteps` to display it. */
export interface JourneyFlowReport {
  readonly steps: readonly FlowStepReport[];
  /** IDs of all nodes and edges that the journey uses, including for asynchronous work. */
  readonly nodes: readonly string[];
  readonly edges: readonly string[];
  readonly sequence: JourneySequence;
  /** The steps of the slowest 1% of requests. Set only on request, and null if they can't be computed. */
  readonly tail?: readonly TailStepReport[] | null;
}

/** The fields of a report that say where requests go. They include no metrics. */
export interface RoutingReport {
  readonly journeys: readonly { readonly id: string; readonly flow?: JourneyFlowReport }[];
  readonly edges: readonly {
    readonly id: string;
    readonly mode: string;
    readonly condition: string;
    readonly conditionByJourney?: Readonly<Record<string, string>>;
  }[];
}
