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
  /** The higher of the component's utilization and that of the replicas that share its load. */
  readonly utilization: number;
  readonly maxLoad: number | null;
  /** The p99 latency of the experiment's journey. */
  readonly p99Ms: number | null;
  readonly monthlyCost: number | null;
}

/** The result of applying an optimization to a copy of the design and solving it. */
export interface OptimizationExperiment {
  readonly optimization: OptimizationId;
  readonly node: string;
  /** The journey that calls the component most often. Null if no journey calls it synchronously. */
  readonly journey: string | null;
  /**
   * `early`: the component still has headroom. `stale`: a journey that needs the latest write would read stale data.
   */
  readonly verdict: "pays" | "early" | "useless" | "stale";
  readonly isWriteOnly: boolean;
  /** The proposed size of the optimization. `additions` lists the components that it adds. */
  readonly amount: number;
  readonly additions: RecordBatch;
  readonly before: ExperimentMetrics;
  readonly after: ExperimentMetrics;
  /** Utilization at each size, from the unchanged design to the largest size tried. */
  readonly curve: readonly { readonly amount: number; readonly utilization: number }[];
}
