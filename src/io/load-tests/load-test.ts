const tools = [
  "k6",
  "JMeter",
  "Locust",
  "Gatling",
  "wrk",
  "wrk2",
  "vegeta",
  "hey",
  "bombardier",
  "HTTP Load Generator",
] as const;

export type LoadTestTool = (typeof tools)[number];

/** The supported tools, for help text and errors. */
export const loadTestToolList: string = `${tools.slice(0, -1).join(", ")}, or ${tools.at(-1)}`;

/** In milliseconds. A value is null if the file doesn't have it, or has too few samples to compute it. */
export type LoadTestLatency = Readonly<Record<"mean" | "min" | "p50" | "p90" | "p95" | "p99" | "max", number | null>>;

/**
 * - `rate`: the request rate is a load that the system served.
 * - `capacity`: the request rate is the most that the system can serve.
 * - `latency`: the latencies describe successful requests in a steady state at that rate.
 * - `mean`: the mean describes a typical request.
 * - `tail`: p95 and p99 are reliable.
 * - `errors`: the error rate is known.
 */
export type LoadTestConclusion = "rate" | "capacity" | "latency" | "mean" | "tail" | "errors";

export type LoadTestCaveatCode =
  | "few-samples"
  | "no-percentiles"
  | "mostly-failed"
  | "includes-failures"
  | "unknown-errors"
  | "overloaded"
  | "dropped-requests"
  | "two-modes"
  | "joined-runs"
  | "varying-load"
  | "no-rate"
  | "closed-loop"
  | "coordinated-omission"
  | "skipped-rows";

export interface LoadTestCaveat {
  readonly code: LoadTestCaveatCode;
  /** One sentence for the user. */
  readonly message: string;
  /** The conclusions that the reading can't support. Empty if the caveat only informs. */
  readonly rulesOut: readonly LoadTestConclusion[];
}

/** The measurements of a run, one of its endpoints, or one of its load steps. Null means that the file doesn't say. */
export interface LoadTestReading {
  /** Includes failed requests. */
  readonly requests: number | null;
  readonly durationSeconds: number | null;
  /** Includes failed requests. */
  readonly completedPerSecond: number | null;
  /** The rate that an open-loop test sent or tried to send. */
  readonly offeredPerSecond: number | null;
  /** From 0 to 1. */
  readonly errorRate: number | null;
  readonly latencyMs: LoadTestLatency;
  /** The latency of only the successful requests, if some failed and the file separates them. */
  readonly successLatencyMs: LoadTestLatency | null;
  /** The peak number of virtual users, threads, or connections. */
  readonly users: number | null;
  readonly caveats: readonly LoadTestCaveat[];
}

interface LoadTestEndpoint extends LoadTestReading {
  /** The request's label, or its method and URL without credentials or a query string. */
  readonly name: string;
}

export interface LoadTestRun extends LoadTestReading {
  readonly tool: LoadTestTool;
  /** The file's layout, such as "summary JSON". */
  readonly format: string;
  /** An open loop sends at a set rate. In a closed loop, each user waits for a response before sending again. */
  readonly loop: "open" | "closed" | null;
  /** The busiest first. Empty if the file has only totals. */
  readonly endpoints: readonly LoadTestEndpoint[];
  /**
   * The periods of steady load in time order, without ramps and warm-up. Empty if the load was steady throughout, or if
   * the file has no time series. If there are any, use them instead of the run's totals, which mix several loads.
   */
  readonly steps: readonly LoadTestReading[];
}

export interface LoadTestProblem {
  /** Says what failed, why, and what to do next. It never quotes the file, which can contain secrets. */
  readonly message: string;
  readonly line?: number;
}
