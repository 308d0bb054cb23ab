import type { Outcome, Percentiles } from "./result-types.ts";

/** An estimate with a 95% confidence interval of `value` ± `halfWidth95`. If either is null, `reason` says why. */
export type Measured = Readonly<{ value: number | null; halfWidth95: number | null; reason?: string }>;

export interface Simulation {
  readonly format: "plimsoll-simulation";
  readonly version: 1;
  readonly seed: number;
  readonly seconds: number;
  /** The number of runs. */
  readonly replications: number;
  readonly events: number;
  /** Counts for one run. `lostMessages` expire, overflow, or fail with no retry, and `deadLetters` run out of attempts. */
  readonly totals: Readonly<Record<"requests" | "failedRequests" | "lostMessages" | "deadLetters", number>> & {
    /** The most requests and messages that are queued at one time. `node` has the longest queue. */
    readonly peakBacklog: Readonly<{ count: number; node: string; atSeconds: number }> | null;
  };
  /** Set if any run ended in a self-sustaining retry storm. */
  readonly collapse?: {
    /** ID of the component that retries overloaded. */
    readonly node: string;
    /** When each run collapsed, including the warm-up. Null for a run that didn't. */
    readonly atSeconds: readonly (number | null)[];
    /** Mean time to collapse. Null if the scenario changes over time. */
    readonly meanSeconds: number | null;
    /** If set, the metrics cover only the time before each collapse, which totals this. */
    readonly steadySeconds: number | null;
  };
  readonly journeys: readonly Readonly<{
    id: string;
    offeredPerSecond: number;
    completedPerSecond: number;
    errorRate: number;
    /** Requests that are still piled up at the end count as failed. Null if none ended or piled up. */
    outcome: Outcome | null;
    latencyMs: Percentiles<Measured>;
  }>[];
  readonly nodes: readonly Readonly<{
    id: string;
    arrivalsPerSecond: number;
    utilization: number;
    queueLength: number;
    waitMs: Pick<Percentiles<Measured>, "mean" | "p99">;
  }>[];
  /** The event log of the first run. `amount` depends on `type`, such as an instance count or a slowdown factor. */
  readonly happenings: readonly Readonly<{
    atSeconds: number;
    type: string;
    node: string | null;
    edge: string | null;
    amount: number;
  }>[];
  readonly comparison: {
    /** Each metric (`figure`) of each `part`, beside the analytic model's value (`theory`). */
    readonly rows: readonly Readonly<{
      part: Readonly<{ type: "journey" | "node" | "edge"; id: string }>;
      figure: string;
      measured: Measured;
      theory: number | null;
      /** `off` means that they differ by more than the confidence interval and the model's typical error. */
      verdict: "within-interval" | "within-joint-interval" | "within-stated-error" | "off" | "unknown";
    }>[];
    /** Why there are no rows, as for a scenario that changes over time. */
    readonly withoutTheory: string | null;
  };
}
