// The public API's calibration results.

import type { Verdict } from "./result-types.ts";

/** `refusals` are conclusions that the data can't support, and `caveats` come from the files. */
export interface Calibration extends Readonly<Record<"refusals" | "notes" | "caveats", readonly string[]>> {
  readonly format: "plimsoll-calibration";
  readonly version: 1;
  /** Input that the results leave out. If set, `--check` exits with 1. */
  readonly unread?: Verdict["unread"];
  /** ID of the component that was fitted. */
  readonly adjusted: string | null;
  /** `status` is "calibrated", "estimated", or null. A `value` of null resets the setting. */
  readonly changes: readonly Readonly<{ node: string; setting: string; value: unknown; status: string | null }>[];
  readonly before: readonly MeasurementComparison[];
  readonly after: readonly MeasurementComparison[];
}

export interface MeasurementComparison {
  readonly target: { readonly type: "component" | "journey"; readonly id: string };
  /** As in a design file. */
  readonly measurement: object;
  /** `predicted` is null if the design is overloaded at that load. `difference` is predicted / measured − 1. */
  readonly metrics: readonly Readonly<
    { metric: string; measured: number } & Record<"predicted" | "difference", number | null>
  >[];
}

export interface Readings {
  readonly format: "plimsoll-readings";
  readonly version: 1;
  readonly readings: readonly Readonly<{ file: string; run: LoadTestRun }>[];
}

/** Null means that the file doesn't have the value. */
export interface LoadTestRun
  extends Readonly<Record<"requests" | "completedPerSecond" | "errorRate" | "users", number | null>> {
  readonly tool: string;
  readonly latencyMs: Readonly<Record<"mean" | "p50" | "p90" | "p95" | "p99", number | null>>;
  readonly caveats: readonly { readonly code: string; readonly message: string }[];
}
