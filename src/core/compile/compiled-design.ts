import type { AnalysisModel } from "#src/core/engine/model/analysis-model.ts";
import type { EdgeStations } from "./edge-stations.ts";
import type { PartitionState } from "./partitions.ts";
import type { EnforcedQuota } from "./quotas.ts";
import type { RateLimitRef } from "./rate-limits.ts";
import type { ResolvedDesign, ResolvedEdge } from "./resolved-design.ts";
import type { ScenarioState } from "./scenario.ts";

export interface CompiledDesign {
  readonly resolved: ResolvedDesign;
  readonly model: AnalysisModel;
  /** Station index by node index. Null if the node serves no requests. */
  readonly stationOfNode: readonly (number | null)[];
  /** Call site indices by edge index. */
  readonly callsOfEdge: readonly (readonly number[])[];
  /** Connection pool and link stations by edge index. */
  readonly stationsOfEdge: ReadonlyMap<number, EdgeStations>;
  /** Rate limits by node index. */
  readonly rateLimits: ReadonlyMap<number, RateLimitRef>;
  /** Enforced per-user quotas by node index. */
  readonly quotas: ReadonlyMap<number, readonly EnforcedQuota[]>;
  /** Placeholder routines for the targets of cut edges. They visit no node. */
  readonly unreachable: ReadonlySet<number>;
  /** Partition state by node index. */
  readonly partitions: ReadonlyMap<number, PartitionState>;
  /** The closing edges of each unbounded loop. The analytic model runs one round of such a loop. */
  readonly unboundedLoops: readonly (readonly ResolvedEdge[])[];
  /** The scenario that the design was compiled for. */
  readonly state: ScenarioState;
}

/** The simulator tracks a queue's messages itself. The analytic solver needs the queue's capacity in the model. */
export type Solver = "analysis" | "simulator";
