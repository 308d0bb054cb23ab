import { sizedFor } from "#src/core/compile/sizing-load.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { endEffectsAt } from "#src/core/metrics/simulation/playback-schedule.ts";
import type { SimulationComparison } from "#src/core/metrics/simulation/simulation-comparison.ts";
import type {
  SeriesPoint,
  SimulatedTrace,
  SimulationLogEntry,
  SimulationReport,
} from "#src/core/results/simulation-report.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { SessionState } from "./session.ts";
import type {
  InjectedFailure,
  RunningSimulation,
  SimulationEngine,
  SimulationOptions,
  SimulationProgress,
  SimulationRequest,
  SimulationResponse,
  SimulationSpeed,
} from "./simulation-ports.ts";

export interface SimulationConfig {
  readonly options: SimulationOptions;
  readonly mode: SimulationRequest["mode"];
  /** Timed effects that replace the saved scenario in `options`. */
  readonly effects?: readonly ScenarioEffect[];
  /** A copy of the design with a fix applied, to simulate in place of the design. */
  readonly fixedDesign?: Design;
  readonly title?: string;
  /** The ID of the saved scenario that `effects` came from. */
  readonly scenarioId?: string;
  /** The expected time to recover, which a restart also has to show. */
  readonly recoveryMs?: number;
}

export interface SimulationRun {
  /** The run's sequence number within the session, starting at 1. */
  readonly number: number;
  readonly config: SimulationConfig;
  /** The timed effects, including injected failures and recoveries. Their times can be early by one progress update. */
  readonly effects: readonly ScenarioEffect[];
  /** The design revision that was simulated. The results are stale if it differs from the session's. */
  readonly revision: number;
  readonly state: "running" | "paused" | "done" | "stopped" | "failed";
  /** The playback speed, or null unless this is a live simulation. */
  readonly speed: SimulationSpeed | null;
  readonly progress: Omit<SimulationProgress, "points" | "eventLog" | "traces"> | null;
  /** The points streamed so far, replaced by the report's points when the run ends. */
  readonly points: readonly SeriesPoint[];
  readonly eventLog: readonly SimulationLogEntry[];
  /** The most recent traces, up to 500. */
  readonly traces: readonly SimulatedTrace[];
  readonly report: SimulationReport | null;
  readonly comparison: SimulationComparison | null;
  readonly failure: string | null;
  readonly isFinishedByUser?: true;
}

export interface SimulationState {
  readonly current: SimulationRun | null;
  /** Up to 4 earlier runs that have a report, newest first. */
  readonly earlier: readonly SimulationRun[];
  /** The number of the earlier run that's compared with the current run. */
  readonly comparedWith: number | null;
}

export const initialSimulationState: SimulationState = { current: null, earlier: [], comparedWith: null };

/** Returns true if the simulation run used the same what-if effects that are active now, including none. */
export function matchesWhatIf({ config }: SimulationRun, { whatIfEffects }: SessionState): boolean {
  return sameJson(config.options.whatIf ?? [], whatIfEffects);
}

/** Returns true if the run simulated the current design, load, and what-if. */
export function isCurrentRun(run: SimulationRun, state: SessionState): boolean {
  return run.revision === state.modelRevision && run.config.options.load === state.load && matchesWhatIf(run, state);
}

/** Returns true if a live run ended by itself before its planned end, which only the memory limit causes. */
export function hasEndedEarly({ report, config, isFinishedByUser }: SimulationRun): boolean {
  return report !== null && !isFinishedByUser && report.seconds < config.options.seconds - 1e-6;
}

/** Adds unsaved effects to the simulator's copy of the design as a scenario. */
function buildRequest(
  current: Design,
  { options, mode, effects = [], fixedDesign }: SimulationConfig,
): SimulationRequest {
  const design = fixedDesign ?? current;
  if (effects.length === 0) return { design, options, mode };
  const id = "unsaved";
  return {
    design: { ...design, scenarios: new Map([[id, { id, effects }]]) },
    options: { ...options, scenario: id },
    mode,
  };
}

const maxEarlierRuns = 4;
const maxTraces = 500;

export interface SimulationControllerOptions {
  readonly engine: SimulationEngine;
  readonly current: () => SessionState;
  readonly onChange: (simulation: SimulationState) => void;
  readonly notify: (tone: "info" | "problem", text: string) => void;
}

export interface SimulationController {
  start(config: SimulationConfig): void;
  pause(): void;
  resume(): void;
  setSpeed(speed: SimulationSpeed): void;
  injectFailure(failure: InjectedFailure): void;
  recover(target: string | null): void;
  finish(): void;
  stop(): void;
  compareWith(run: number | null): void;
  /** Marks the current simulation results as still valid after a text-only edit, such as a rename. */
  carryOverResults(revision: number): void;
}

/** Runs at most one simulation at a time, using a snapshot of the design from when it started. */
export function createSimulationController({
  engine,
  current,
  onChange,
  notify,
}: SimulationControllerOptions): SimulationController {
  let running: RunningSimulation | null = null;
  let count = 0;

  function updateRun(update: Partial<SimulationRun>): void {
    const { simulation } = current();
    if (simulation.current !== null) onChange({ ...simulation, current: { ...simulation.current, ...update } });
  }

  function updateEffects(
    change: (effects: readonly ScenarioEffect[], atMs: number) => readonly ScenarioEffect[],
  ): void {
    const run = current().simulation.current;
    if (running === null || run === null) return;
    updateRun({ effects: change(run.effects, Math.round((run.progress?.seconds ?? 0) * 1000)) });
  }

  function endRun(update: Partial<SimulationRun>): void {
    running = null;
    updateRun(update);
  }

  function stop(): void {
    if (running === null) return;
    running.stop();
    endRun({ state: "stopped" });
  }

  function start(requested: SimulationConfig): void {
    stop();
    const { design, sizedDesign, load, modelRevision: revision, simulation, whatIfEffects } = current();
    const config =
      whatIfEffects.length === 0
        ? requested
        : { ...requested, options: { ...requested.options, whatIf: whatIfEffects } };
    const { current: last } = simulation;
    const earlier = last?.report == null ? simulation.earlier : [last, ...simulation.earlier].slice(0, maxEarlierRuns);
    count += 1;
    const number = count;
    const { mode, options, effects = design.scenarios.get(options.scenario ?? "")?.effects ?? [] } = config;
    onChange({
      current: {
        number,
        config,
        effects,
        revision,
        state: "running",
        speed: mode.type === "watch" ? mode.speed : null,
        progress: null,
        points: [],
        eventLog: [],
        traces: [],
        report: null,
        comparison: null,
        failure: null,
      },
      earlier,
      comparedWith: earlier.some((run) => run.number === simulation.comparedWith) ? simulation.comparedWith : null,
    });
    // The run can end synchronously, before `start` returns. In that case, don't store it as running.
    let hasEnded = false;
    const started = engine.start(buildRequest(sizedFor(sizedDesign ?? design, load), config), (response) => {
      if (hasEnded || count !== number) return;
      hasEnded = handleResponse(response);
    });
    if (!hasEnded) running = started;
  }

  /** Returns true if this was the final response. */
  function handleResponse(response: SimulationResponse): boolean {
    const run = current().simulation.current;
    if (run === null) return true;
    switch (response.type) {
      case "progress": {
        const { points, eventLog, traces, ...progress } = response.progress;
        updateRun({
          progress,
          ...(points.length > 0 && { points: [...run.points, ...points] }),
          ...(eventLog.length > 0 && { eventLog: [...run.eventLog, ...eventLog] }),
          ...(traces.length > 0 && { traces: [...run.traces, ...traces].slice(-maxTraces) }),
        });
        return false;
      }
      case "report": {
        const { report, comparison, traces } = response;
        const { series: points, happenings: eventLog } = report;
        endRun({ state: "done", report, comparison, points, eventLog, traces: traces.slice(-maxTraces) });
        return true;
      }
      case "problem": {
        const message = response.problems[0]?.message ?? "The design can't be simulated.";
        if (response.endsRun) endRun({ state: "failed", failure: message });
        else notify("problem", message);
        return response.endsRun;
      }
      case "failure":
        endRun({ state: "failed", failure: response.message });
        return true;
    }
  }

  return {
    start,
    stop,
    pause() {
      if (running === null || current().simulation.current?.state !== "running") return;
      running.pause();
      updateRun({ state: "paused" });
    },
    resume() {
      if (running === null || current().simulation.current?.state !== "paused") return;
      running.resume();
      updateRun({ state: "running" });
    },
    setSpeed(speed) {
      if (running === null || current().simulation.current?.speed == null) return;
      running.setSpeed(speed);
      updateRun({ speed });
    },
    injectFailure(failure) {
      running?.injectFailure(failure);
      updateEffects((effects, atMs) => [...effects, { ...failure, atMs }]);
    },
    recover(target) {
      running?.recover(target);
      updateEffects((effects, atMs) => endEffectsAt(effects, target, atMs));
    },
    finish() {
      if (running === null) return;
      updateRun({ isFinishedByUser: true });
      running.finish();
    },
    compareWith(run) {
      const { simulation } = current();
      if (run !== null && !simulation.earlier.some(({ number }) => number === run)) return;
      onChange({ ...simulation, comparedWith: run });
    },
    carryOverResults(revision) {
      const { simulation, modelRevision } = current();
      if (simulation.current?.revision === modelRevision) updateRun({ revision });
    },
  };
}
