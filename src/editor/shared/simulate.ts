import { catalog } from "#library/catalog.ts";
import { checkSavedQuestion } from "#src/analysis/compile/check-saved-question.ts";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import type { ExpectedRun } from "#src/analysis/metrics/simulation/expected-run.ts";
import { longestFailoverMs } from "#src/analysis/metrics/simulation/longest-failover.ts";
import { endEffectsAt, schedulePlayback } from "#src/analysis/metrics/simulation/playback-schedule.ts";
import { totalArrivalRate } from "#src/analysis/metrics/simulation/total-arrival-rate.ts";
import { savedQuestionTitle } from "#src/analysis/what-if/saved-questions.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import type { Session } from "../session/session.ts";
import type { SimulationConfig, SimulationRun } from "../session/simulation-controller.ts";
import type { InjectedFailure, SimulationCommand, SimulationSpeed } from "../session/simulation-ports.ts";
import { findRun, playbackCommands, playbackSlice, simulationBlockerSlice } from "../ui-store/playback.ts";
import { uiStore, useUi } from "../ui-store/ui-store.ts";
import { useSession } from "../ui-store/use-session.ts";
import { findClient, requestTraffic } from "./journeys/journey-actions.ts";

export interface SimulateOptions {
  /** A copy of the design with a fix applied. It runs in place of the design, which doesn't change. */
  readonly fixedDesign?: Design;
  /** Replaces the player's title, which otherwise describes the effects. */
  readonly title?: string;
  readonly scenarioId?: string;
  /** The expected time to recover, which the run is extended to show. Defaults to the failover time. */
  readonly recoveryMs?: number;
  readonly expected?: ExpectedRun | undefined;
  /** The user's choice. Otherwise, the speed depends on the run's length. */
  readonly speed?: SimulationSpeed | undefined;
}

/** Plays a simulation on the canvas, replacing any other. Effects without a start time follow a healthy lead-in. */
export function simulate(
  session: Session,
  effects: readonly ScenarioEffect[] = [],
  { expected, recoveryMs = expected?.recoveryMs ?? 0, speed, ...labels }: SimulateOptions = {},
): void {
  const { design, report, load } = session.getState();
  const blocker = uiStore(session).get(simulationBlockerSlice);
  if (blocker !== null) {
    session.notify("info", blocker);
    return;
  }
  if (!hasTraffic(design)) {
    afterFirstRate(session, () => simulate(session, effects, { speed }));
    return;
  }
  const failoverMs = longestFailoverMs(labels.fixedDesign ?? design, catalog, effects);
  const schedule = schedulePlayback(effects, totalArrivalRate(design, report, load), {
    recoveryMs: recoveryMs || failoverMs,
    settledMs: expected?.settledMs === undefined ? undefined : Math.max(expected.settledMs, failoverMs),
    speed,
  });
  play(session, { ...labels, ...schedule, expected, recoveryMs, load });
}

/** Asks for a rate, and calls `start` once it's analyzed. Leaving the client without a rate cancels the request. */
function afterFirstRate(session: Session, start: () => void): void {
  requestTraffic(session);
  const stop = session.store.subscribe(({ design, selectedNodes, report, reportRevision, modelRevision }, before) => {
    if (!hasTraffic(design)) {
      if (selectedNodes !== before.selectedNodes && !selectedNodes.has(findClient(design) ?? "")) stop();
    } else if (report !== before.report && reportRevision === modelRevision) {
      stop();
      if (shownRun(session) === null) start();
    }
  });
}

/** Plays a saved scenario, in which an effect without a start time begins with the run. */
export function simulateScenario(
  session: Session,
  id: string,
  options: Pick<SimulateOptions, "expected" | "speed"> = {},
): void {
  const design = session.getDesign();
  const scenario = design.scenarios.get(id);
  const effects = (scenario?.effects ?? []).map((effect) => ({ atMs: 0, ...effect }));
  const problem = scenario && checkSavedQuestion(design, catalog, scenario);
  if (problem) session.notify("problem", problem.message);
  else if (scenario !== undefined)
    simulate(session, effects, { ...options, title: savedQuestionTitle(design, scenario), scenarioId: id });
}

/** Adds a failure at the playhead. */
export function injectFailure(session: Session, failure: InjectedFailure): void {
  changeAtPlayhead(session, { type: "inject", failure }, (effects, atMs) => [...effects, { ...failure, atMs }]);
}

/** Ends the failures of a component or connection at the playhead, or all failures if the target is null. */
export function recover(session: Session, target: string | null): void {
  changeAtPlayhead(session, { type: "recover", target }, (effects, atMs) => endEffectsAt(effects, target, atMs));
}

/** The time series points that must follow a change to show its effect, and the points that a longer run adds. */
const minPointsAfterChange = 10;
const addedPoints = 30;

/**
 * Changes the running simulation if the playhead follows it. Otherwise runs it again with the changed effects, and
 * skips to the playhead. The seed is the same, so everything before the playhead repeats.
 */
function changeAtPlayhead(
  session: Session,
  command: SimulationCommand,
  changeEffects: (effects: readonly ScenarioEffect[], atMs: number) => readonly ScenarioEffect[],
): void {
  const run = shownRun(session);
  if (run === null) return;
  const { atMs, isLive, selectedSpeed } = uiStore(session).get(playbackSlice);
  const { config } = run;
  const pointSeconds = config.intervalMs / 1000;
  const atSeconds = Math.ceil(atMs / 1000 / pointSeconds) * pointSeconds;
  if (isLive && config.seconds - atSeconds >= minPointsAfterChange * pointSeconds) {
    session.controlSimulation(command);
    session.controlSimulation({ type: "resume" });
    return;
  }
  play(session, {
    ...config,
    expected: config.expected && { ...config.expected, isOutdated: true },
    effects: changeEffects(run.effects, atSeconds * 1000),
    seconds: Math.max(config.seconds, atSeconds + addedPoints * pointSeconds),
    speed: selectedSpeed,
    skipSeconds: atSeconds,
  });
}

function play(session: Session, config: SimulationConfig): void {
  const before = session.getState().simulation;
  session.simulate(config);
  const run = session.getState().simulation;
  if (run !== null && run !== before) playbackCommands(session).show(run);
}

/** Returns the run that the canvas shows, or null if it shows the analysis. */
export function shownRun(session: Session): SimulationRun | null {
  return findRun(session.getState(), uiStore(session).get(playbackSlice).run);
}

/** Selects a value from the run that the canvas shows. Returns null if it shows the analysis. */
export function useShownRun<Selected>(selector: (run: SimulationRun) => Selected): Selected | null {
  const number = useUi(playbackSlice, (state) => state.run);
  return useSession((state) => {
    const run = findRun(state, number);
    return run === null ? null : selector(run);
  });
}
