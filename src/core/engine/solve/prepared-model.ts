import type { OutcomeProbabilities } from "../flow/outcome-probabilities.ts";
import type { RoundRobinStream } from "../flow/round-robin-streams.ts";
import type { RoutineGraph } from "../flow/routine-graph.ts";
import type { Traffic } from "../flow/traffic-equations.ts";
import type { AnalysisModel, Program, TimeDistribution } from "../model/analysis-model.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import type { ClosedWait, Wait } from "./closed-network.ts";
import type { SharedStation } from "./pools/shared-stations.ts";
import type { WorkerPool } from "./pools/worker-pools.ts";

/** A station's queueing delays under a fixed number of users, with a value per journey if there are several. */
export interface StationWaits extends ClosedWait {
  readonly byJourney: ReadonlyMap<number, Wait>;
  /** For a worker pool: the mean time that a request blocks a server at saturation. */
  readonly saturatedHoldMs?: number | undefined;
}

export type HoldStep = Program & { readonly op: "hold" };
export type WorkStep = Program & { readonly op: "work" };

/** The request handler steps that use a station. Independent of load. */
export interface StationUsage {
  readonly works: readonly WorkStep[];
  /** Steps that block a server, each with its request handler. If handlers share a step, any one of them is listed. */
  readonly holds: readonly { readonly step: HoldStep; readonly routine: number }[];
  /** The resource's service time distribution. Null if it has a shape, differs between steps, or includes calls. */
  readonly uniformDemand: TimeDistribution | null;
  /** Whether a service time has a shape that its variability doesn't describe. */
  readonly hasShape: boolean;
  readonly roundRobin: readonly RoundRobinStream[];
}

/** Mutually dependent request handlers and blocking stations, which are solved together. */
export interface SolveStep {
  readonly routines: readonly number[];
  readonly blockingStations: readonly number[];
  /** Resources that this step's handlers use and that never block on calls. */
  readonly nonBlockingStations: readonly number[];
  /** Indices of the steps that this step depends on. */
  readonly dependencies: readonly number[];
  /** True if the step contains a dependency cycle, so it must be solved iteratively. */
  readonly isCyclic: boolean;
  /** The step's synchronous calls, if its results depend only on them and `nonBlockingStations`. Otherwise null. */
  readonly cacheableCalls: readonly number[] | null;
}

/** A model with all load-independent data precomputed. */
export interface PreparedModel {
  readonly model: AnalysisModel;
  readonly graph: RoutineGraph;
  /** Load-independent failure rates. */
  readonly conditions: OutcomeProbabilities;
  /** Fraction of each journey's requests that are rejected intentionally. */
  readonly intentionalRejections: Float64Array;
  /** Request rates at peak load if no station limited throughput. They scale linearly with load. */
  readonly unthrottled: Traffic;
  readonly stations: readonly StationUsage[];
  /** Indices of the stations whose servers never block on calls. */
  readonly nonBlockingStations: readonly number[];
  /** The solver's evaluation order, callees before callers. */
  readonly steps: readonly SolveStep[];
  /** ID of each request handler's synchronous call loop, or −1 if it isn't in one. */
  readonly loopOf: Int32Array;
  /** Each request handler's group of mutually reachable handlers, as an index into `graph.components`. */
  readonly componentOf: Int32Array;
  /** Request handlers of each journey, callers before callees. */
  readonly routinesOfJourney: readonly (readonly number[])[];
  /** Queueing delays at stations with a fixed number of users. Valid only at the load that they were solved for. */
  readonly closedWaits: ReadonlyMap<number, StationWaits>;
  /** Maps a connection pool to the queue directly behind it. See `queuesBehindPools`. */
  readonly queueBehind: ReadonlyMap<number, number>;
  /** Maps each autoscaled station to the connection pools that scale with it. */
  readonly autoscaledPools: ReadonlyMap<number, readonly number[]>;
  /** Worker pools that limit downstream concurrency. `outerPools` lists those that aren't nested. */
  readonly workerPools: readonly WorkerPool[];
  readonly outerPools: readonly WorkerPool[];
  readonly sharedStations: ReadonlyMap<number, SharedStation>;
  /** Reduces every call's distribution to its mean and variance. This is faster, but it loses percentiles. */
  readonly usesMoments?: true;
  distributionOf(time: TimeDistribution): LatencyDistribution;
}
