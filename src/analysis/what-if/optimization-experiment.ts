import type { RecordBatch } from "#src/core/design/commands/upsert-records.ts";

/** Scaling optimizations, in order of increasing effort. */
export const optimizationIds = ["index", "instances", "larger", "cache", "cdn", "replicas", "shards"] as const;

export type OptimizationId = (typeof optimizationIds)[number];

export interface ExperimentOptions {
  /**
   * The optimization to try on the busiest components that support it. "all" tries every optimization, each on the
   * busiest such component.
   */
  readonly remedy: OptimizationId | "all";
  readonly load: number;
}

export interface ExperimentMetrics {
  /** Utilization of the component or of its replicas, whichever is higher. */
  readonly utilization: number;
  readonly maxLoad: number | null;
  readonly p99Ms: number | null;
  readonly monthlyCost: number | null;
}

interface Experiment {
  readonly optimization: OptimizationId;
  readonly node: string;
  /** Set if the experiment changes several members of a set: their IDs, including `node`. */
  readonly members?: readonly string[];
  /** The journey that calls the component most often. Null if no journey calls it synchronously. */
  readonly journey: string | null;
  readonly before: ExperimentMetrics;
}

/** The result of applying an optimization to a copy of the design and solving it. */
export interface SolvedExperiment extends Experiment {
  /** Whether the optimization helps. `early`: it isn't needed yet, because the component has headroom. */
  readonly verdict: "pays" | "early" | "useless";
  /** How much of the optimization to apply, such as a replica count. */
  readonly amount: number;
  /** The added and changed records. `edgeOrder` has the IDs of all edges, whose order determines call order. */
  readonly changes: Omit<RecordBatch, "annotations"> & { readonly edgeOrder: readonly string[] };
  readonly after: ExperimentMetrics;
  /** Utilization for each amount of the optimization tried, from none to the largest. */
  readonly curve: readonly { readonly amount: number; readonly utilization: number }[];
}

/** An optimization that the design doesn't allow, such as a cache for strongly consistent reads. */
interface RuledOutExperiment extends Experiment {
  readonly verdict: "ruled-out";
  readonly reason: string;
}

export type OptimizationExperiment = SolvedExperiment | RuledOutExperiment;
