import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import type {
  SeriesPoint,
  SimulatedTrace,
  SimulationLogEntry,
  SimulationReport,
} from "#src/core/results/simulation-report.ts";

/** Simulated seconds per wall-clock second. "max" runs as fast as possible. */
export type SimulationSpeed = number | "max";

/** One run without a warm-up. The seed is fixed, so the same request gives the same results. */
export interface SimulationRequest {
  readonly design: Design;
  readonly load: number;
  /** In simulated time. */
  readonly seconds: number;
  /** The time series resolution. */
  readonly intervalMs: number;
  /** Effects with a start time. */
  readonly effects: readonly ScenarioEffect[];
  /** Effects that last the whole run. */
  readonly whatIf: readonly ScenarioEffect[];
  readonly speed: SimulationSpeed;
  /** The run ignores the speed until this simulated time. */
  readonly skipSeconds?: number;
}

/** A failure to inject immediately. It lasts for `forMs` of simulated time, or indefinitely if `forMs` is omitted. */
export type InjectedFailure = Omit<ScenarioEffect, "atMs">;

/** Takes effect within the next time slice, which is about 20 ms. */
export type SimulationCommand =
  | { readonly type: "pause" | "resume" }
  | { readonly type: "speed"; readonly speed: SimulationSpeed }
  | { readonly type: "inject"; readonly failure: InjectedFailure }
  /** Clears the failures of a node or edge, or all failures if the target is null. */
  | { readonly type: "recover"; readonly target: string | null }
  /** Ends the run early and reports the measurements so far. */
  | { readonly type: "finish" };

/** The lists contain what's new since the last update. */
export interface SimulationProgress {
  /** Simulated time since the start of the run. */
  readonly seconds: number;
  readonly points: readonly SeriesPoint[];
  readonly eventLog: readonly SimulationLogEntry[];
  readonly traces: readonly SimulatedTrace[];
}

/** A report or a failure is the last response. */
export type SimulationResponse =
  | ({ readonly type: "progress" } & SimulationProgress)
  /** A command had no effect, and the run continues. */
  | { readonly type: "rejection"; readonly message: string }
  | { readonly type: "report"; readonly report: SimulationReport; readonly traces: readonly SimulatedTrace[] }
  | { readonly type: "failure"; readonly message: string };

export interface RunningSimulation {
  send(command: SimulationCommand): void;
  /** Cancels the run immediately. No further responses are sent. */
  stop(): void;
}

export interface SimulationEngine {
  /** Calls the listener with progress several times per second, but never before it returns. */
  start(request: SimulationRequest, listener: (response: SimulationResponse) => void): RunningSimulation;
}
