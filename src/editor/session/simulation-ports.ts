import type { Design, Problem, ScenarioEffect } from "#src/core/design/document.ts";
import type { SimulationComparison } from "#src/core/metrics/simulation/simulation-comparison.ts";
import type {
  SeriesPoint,
  SimulatedTrace,
  SimulationLogEntry,
  SimulationReport,
} from "#src/core/results/simulation-report.ts";

export interface SimulationOptions {
  readonly load: number;
  /** An integer from −2⁵³ to 2⁵³. */
  readonly seed: number;
  /** The measurement period of each run, in simulated seconds. */
  readonly seconds: number;
  readonly warmUpSeconds: number | "found";
  /** The number of independent runs used for confidence intervals. A live simulation always uses one. */
  readonly replications: number;
  /** The ID of one of the design's scenarios. */
  readonly scenario: string | null;
  /** The what-if that was active when the run started. The session sets it. */
  readonly whatIf?: readonly ScenarioEffect[];
  /** The time series resolution. Defaults to one second for most runs. */
  readonly intervalMs?: number;
}

/** Simulated seconds per wall-clock second. "max" runs as fast as possible. */
export type SimulationSpeed = number | "max";

export interface SimulationRequest {
  readonly design: Design;
  readonly options: SimulationOptions;
  /**
   * "measure" runs the simulation several times at full speed across workers, and gives confidence intervals. "watch"
   * is a live simulation: one run at the given speed that streams its progress and accepts injected failures. It
   * measures from the start unless a warm-up is set, and runs its first `skipSeconds` at full speed.
   */
  readonly mode:
    | { readonly type: "measure" }
    | { readonly type: "watch"; readonly speed: SimulationSpeed; readonly skipSeconds?: number };
}

/** A failure to inject immediately. It lasts for `forMs` of simulated time, or indefinitely if `forMs` is omitted. */
export type InjectedFailure = Omit<ScenarioEffect, "atMs">;

export interface SimulationProgress {
  readonly phase: "warm-up" | "measuring";
  /** Simulated time since the start of the run, including the warm-up. */
  readonly seconds: number;
  /** The completed fraction of the run, from 0 to 1, based on its known length. It never decreases. */
  readonly done: number;
  readonly events: number;
  /** The recent event rate per wall-clock second. */
  readonly eventsPerSecond: number;
  /** New time series points. If the simulation runs several times, they're averaged over a subset of the runs. */
  readonly points: readonly SeriesPoint[];
  /** The number of requests in flight. Only a live simulation sets this, the event log, and the traces. */
  readonly inFlight: number;
  readonly eventLog: readonly SimulationLogEntry[];
  /** The traced requests that completed since the last update. */
  readonly traces: readonly SimulatedTrace[];
}

export type SimulationResponse =
  | { readonly type: "progress"; readonly progress: SimulationProgress }
  /** The final response of a run that completed or was finished early. */
  | {
      readonly type: "report";
      readonly report: SimulationReport;
      readonly comparison: SimulationComparison;
      readonly traces: readonly SimulatedTrace[];
    }
  /**
   * The design can't be simulated, or an injected failure has an invalid target. An invalid target doesn't end the run.
   */
  | { readonly type: "problem"; readonly problems: readonly Problem[]; readonly endsRun: boolean }
  | { readonly type: "failure"; readonly message: string };

/** Controls a running simulation. Commands take effect within the next time slice, which is about 20 ms. */
export interface RunningSimulation {
  pause(): void;
  resume(): void;
  /** Applies only to a live simulation. */
  setSpeed(speed: SimulationSpeed): void;
  /** Injects a failure. Applies only to a live simulation. */
  injectFailure(failure: InjectedFailure): void;
  /** In a live simulation, clears the failures of a node or edge, or all failures if the target is null. */
  recover(target: string | null): void;
  /** Ends a live simulation early and reports the measurements so far. */
  finish(): void;
  /** Cancels the run immediately. No further responses are sent. */
  stop(): void;
}

/** Runs simulations in dedicated workers. */
export interface SimulationEngine {
  /** Calls the listener with progress several times per second, and then with a final response. */
  start(request: SimulationRequest, listener: (response: SimulationResponse) => void): RunningSimulation;
  dispose(): void;
}
