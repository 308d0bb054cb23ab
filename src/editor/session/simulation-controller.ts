import { sizedFor } from "#src/analysis/compile/sizing-load.ts";
import type { ExpectedRun } from "#src/analysis/metrics/simulation/expected-run.ts";
import { endEffectsAt } from "#src/analysis/metrics/simulation/playback-schedule.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import type { SimulationReport } from "#src/core/results/simulation-report.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { SessionState } from "./session.ts";
import type {
  RunningSimulation,
  SimulationCommand,
  SimulationEngine,
  SimulationProgress,
  SimulationRequest,
  SimulationResponse,
  SimulationSpeed,
} from "./simulation-ports.ts";

export interface SimulationConfig extends Omit<SimulationRequest, "design" | "whatIf"> {
  /** A copy of the design with a fix applied, to simulate in place of the design. */
  readonly fixedDesign?: Design;
  readonly title?: string;
  /** The ID of the saved scenario that `effects` came from. */
  readonly scenarioId?: string;
  /** The expected time to recover, which a restart also has to show. */
  readonly recoveryMs?: number;
  /** Set if the run plays a what-if answer. */
  readonly expected?: ExpectedRun | undefined;
}

export interface SimulationRun extends SimulationProgress {
  /** The run's sequence number within the session, starting at 1. */
  readonly number: number;
  readonly config: SimulationConfig;
  /** The what-if that was active when the run started. */
  readonly whatIf: readonly ScenarioEffect[];
  /** The timed effects, including injected failures and recoveries. Their times can be early by one progress update. */
  readonly effects: readonly ScenarioEffect[];
  /** The design revision that was simulated. The results are stale if it differs from the session's. */
  readonly revision: number;
  readonly state: "running" | "paused" | "done" | "stopped" | "failed";
  readonly speed: SimulationSpeed;
  readonly report: SimulationReport | null;
  readonly failure: string | null;
}

/** Returns true if the run can take commands. */
export function isInProgress(run: SimulationRun | null): boolean {
  return run?.state === "running" || run?.state === "paused";
}

/** Returns true if the simulation run used the same what-if effects that are active now, including none. */
export function matchesWhatIf({ whatIf }: SimulationRun, { whatIfEffects }: SessionState): boolean {
  return sameJson(whatIf, whatIfEffects);
}

/** Returns true if a run ended before its planned end. While the player is open, only the memory limit causes that. */
export function hasEndedEarly({ report, config }: SimulationRun): boolean {
  return report !== null && report.seconds < config.seconds - 1e-6;
}

/** Until its report arrives, a run keeps only its failed traces and this many recent ones. */
const maxTraces = 500;

interface SimulationControllerOptions {
  readonly engine: SimulationEngine;
  readonly current: () => SessionState;
  readonly onChange: (run: SimulationRun) => void;
  readonly notify: (tone: "info" | "problem", text: string) => void;
}

/** Runs at most one simulation at a time, using a snapshot of the design from when it started. */
export function createSimulationController({ engine, current, onChange, notify }: SimulationControllerOptions) {
  let running: RunningSimulation | null = null;

  function stop(): void {
    const run = current().simulation;
    if (run === null || !isInProgress(run)) return;
    running?.stop();
    onChange({ ...run, state: "stopped" });
  }

  function start(config: SimulationConfig): void {
    stop();
    const { design, sizedDesign, load, modelRevision: revision, simulation, whatIfEffects: whatIf } = current();
    const { fixedDesign, effects, speed } = config;
    const number = (simulation?.number ?? 0) + 1;
    const noResults = { seconds: 0, points: [], eventLog: [], traces: [], report: null, failure: null };
    onChange({ ...noResults, number, config, whatIf, effects, revision, speed, state: "running" });
    const request = { ...config, whatIf, design: fixedDesign ?? sizedFor(sizedDesign ?? design, load) };
    running = engine.start(request, (response) => {
      const run = current().simulation;
      if (run?.number !== number || !isInProgress(run)) return;
      if (response.type === "rejection") notify("problem", response.message);
      else onChange(withResponse(run, response));
    });
  }

  function send(command: SimulationCommand): void {
    const run = current().simulation;
    if (run === null || !isInProgress(run)) return;
    running?.send(command);
    onChange(withCommand(run, command));
  }

  /** Marks the results as still valid after a text-only edit, such as a rename. */
  function carryOverResults(revision: number): void {
    const { simulation, modelRevision } = current();
    if (simulation?.revision === modelRevision) onChange({ ...simulation, revision });
  }

  return { start, stop, send, carryOverResults };
}

/** Keeps the list's identity if nothing is added, so that views don't render again. */
function append<Item>(
  items: readonly Item[],
  added: readonly Item[],
  keeps = (_item: Item, _age: number) => true,
): readonly Item[] {
  return added.length === 0
    ? items
    : [...items, ...added].filter((item, index, all) => keeps(item, all.length - index));
}

function withResponse(run: SimulationRun, response: SimulationResponse): SimulationRun {
  switch (response.type) {
    case "progress":
      return {
        ...run,
        seconds: response.seconds,
        points: append(run.points, response.points),
        eventLog: append(run.eventLog, response.eventLog),
        traces: append(run.traces, response.traces, ({ outcome }, age) => outcome !== "completed" || age <= maxTraces),
      };
    case "report": {
      const { report, traces } = response;
      const { series: points, happenings: eventLog } = report;
      return { ...run, state: "done", report, points, eventLog, traces };
    }
    case "failure":
      return { ...run, state: "failed", failure: response.message };
    case "rejection":
      return run;
  }
}

function withCommand(run: SimulationRun, command: SimulationCommand): SimulationRun {
  const atMs = Math.round(run.seconds * 1000);
  switch (command.type) {
    case "pause":
      return { ...run, state: "paused" };
    case "resume":
      return { ...run, state: "running" };
    case "speed":
      return { ...run, speed: command.speed };
    case "inject":
      return { ...run, effects: [...run.effects, { ...command.failure, atMs }] };
    case "recover":
      return { ...run, effects: endEffectsAt(run.effects, command.target, atMs) };
    case "finish":
      return run;
  }
}
