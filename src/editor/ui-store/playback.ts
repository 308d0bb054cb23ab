import { useMemo } from "react";
import { bottleneckOf } from "#src/analysis/metrics/headline-metrics.ts";
import { type LiveState, liveStateAt } from "#src/analysis/metrics/simulation/live-state.ts";
import { secondsPerPoint } from "#src/analysis/metrics/simulation/live-traffic.ts";
import type { Design } from "#src/core/design/document.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { hasChanged } from "#src/editor/session/has-changed.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { isInProgress, matchesWhatIf, type SimulationRun } from "#src/editor/session/simulation-controller.ts";
import type { SimulationSpeed } from "#src/editor/session/simulation-ports.ts";
import { defineNullableSlice, defineSlice, uiStore, useUi } from "./ui-store.ts";
import { useSessionCommands } from "./use-session.ts";

/** The playback state of the simulation run that's shown on the canvas. */
interface PlaybackState {
  /** The number of the displayed run, or null if the canvas shows the analysis. */
  readonly run: number | null;
  /** The playback position, in ms from the start of the run. */
  readonly atMs: number;
  /** True if playback follows the latest time of a run in progress. */
  readonly isLive: boolean;
  /** True while a replay is playing. A live run uses the simulation's own state instead. */
  readonly isPlaying: boolean;
  readonly selectedSpeed: SimulationSpeed;
  /** Simulated ms per wall-clock ms. It's nominal at the maximum speed. */
  readonly speed: number;
  /** The moment at the playhead, which every view shows. Null until the run has metrics. */
  readonly live: LiveState | null;
  /** The design with a fix applied, if the run simulates one. */
  readonly fixedDesign?: Design | undefined;
}

interface Playback {
  getState(): PlaybackState;

  /** Follows a run that has just started. */
  show(run: SimulationRun): void;
  /** Ends the live simulation, if any, and shows the analysis again. */
  close(): void;
  /** Moves the playhead and pauses. */
  seek(atMs: number): void;
  /** Pauses, or plays from the playhead. A replay that catches up with a run in progress continues that run. */
  setPlaying(isPlaying: boolean): void;
  setSpeed(speed: SimulationSpeed): void;
  /** Advances playback by the elapsed wall-clock time. */
  advance(clockMs: number): void;
}

const closedState: PlaybackState = {
  run: null,
  atMs: 0,
  isLive: false,
  isPlaying: false,
  selectedSpeed: 1,
  speed: 1,
  live: null,
  fixedDesign: undefined,
};

const maxReplaySpeed = 30;

function speedState(selectedSpeed: SimulationSpeed): Pick<PlaybackState, "selectedSpeed" | "speed"> {
  return { selectedSpeed, speed: selectedSpeed === "max" ? maxReplaySpeed : selectedSpeed };
}

/**
 * How far live playback may trail the simulation, in wall-clock time. Trailing keeps the animation smooth between
 * progress updates.
 */
const maxLiveLagMs = 600;

/** Explains why this view can't simulate, or is null if it can. */
export const simulationBlockerSlice = defineNullableSlice<string>();

export const playbackSlice = defineSlice<PlaybackState>((session) => {
  // Close playback if an interview changes the what-if effects or hides the metrics.
  session.store.subscribe((state, before) => {
    if (!hasChanged(state, before, ["whatIfEffects", "redaction"])) return;
    const playback = playbackCommands(session);
    const run = findRun(state, playback.getState().run);
    if (run !== null && (state.redaction !== null || !matchesWhatIf(run, state))) playback.close();
  });
  return closedState;
});

/** Returns the run with this number, or null if the session no longer has it. */
export function findRun({ simulation }: SessionState, number: number | null): SimulationRun | null {
  return simulation?.number === number ? simulation : null;
}

/** Returns the end of a run's available data, in ms from its start. */
export function availableUntilMs(run: SimulationRun): number {
  if (isInProgress(run)) return run.seconds * 1000;
  const last = run.points.at(-1);
  return last === undefined ? 0 : Math.round((last.second + secondsPerPoint(run.points)) * 1000);
}

export function playbackCommands(session: Session): Playback {
  const ui = uiStore(session);
  const getState = (): PlaybackState => ui.get(playbackSlice);
  const setState = (changes: Partial<PlaybackState>): void => ui.set(playbackSlice, { ...getState(), ...changes });

  function displayedRun(): SimulationRun | null {
    return findRun(session.getState(), getState().run);
  }

  function moveTo(atMs: number, changes: Partial<PlaybackState> = {}): void {
    const run = displayedRun();
    if (run === null) return;
    const { report } = session.getState();
    const bottleneck = report === null ? null : bottleneckOf(report);
    const previous = getState().live ?? undefined;
    const live = run.points.length === 0 ? null : liveStateAt(run.points, run.eventLog, atMs, previous, bottleneck);
    setState({ ...changes, atMs, live });
  }

  function followRun(run: SimulationRun, clockMs: number): void {
    const { atMs } = getState();
    const untilMs = availableUntilMs(run);
    if (!isInProgress(run)) moveTo(untilMs, { isLive: false });
    if (run.state !== "running") return;
    const pacedMs =
      typeof run.speed === "number"
        ? Math.max(atMs + clockMs * run.speed, untilMs - maxLiveLagMs * run.speed)
        : untilMs;
    if (Math.min(untilMs, pacedMs) !== atMs) moveTo(Math.min(untilMs, pacedMs));
  }

  function replayRun(run: SimulationRun, clockMs: number): void {
    const { atMs, speed } = getState();
    const untilMs = availableUntilMs(run);
    if (atMs + clockMs * speed < untilMs) {
      moveTo(atMs + clockMs * speed);
      return;
    }
    moveTo(untilMs, { isPlaying: false, isLive: isInProgress(run) });
    session.controlSimulation({ type: "resume" });
  }

  return {
    getState,

    show(run) {
      const { fixedDesign } = run.config;
      setState({ ...closedState, ...speedState(run.speed), run: run.number, isLive: true, fixedDesign });
    },
    close() {
      setState(closedState);
      // Finishing keeps the run for the GIF export, if it has any points.
      if (session.getState().simulation?.points.length === 0) session.stopSimulation();
      else session.controlSimulation({ type: "finish" });
    },
    seek(atMs) {
      const run = displayedRun();
      if (run === null) return;
      session.controlSimulation({ type: "pause" });
      moveTo(clamp(atMs, 0, availableUntilMs(run)), { isLive: false, isPlaying: false });
    },
    setPlaying(isPlaying) {
      const run = displayedRun();
      if (run === null) return;
      const { isLive, atMs } = getState();
      const isAtEnd = !isInProgress(run) && atMs >= availableUntilMs(run);
      if (!isLive) moveTo(isPlaying && isAtEnd ? 0 : atMs, { isPlaying });
      else session.controlSimulation({ type: isPlaying ? "resume" : "pause" });
    },
    setSpeed(speed) {
      setState(speedState(speed));
      session.controlSimulation({ type: "speed", speed });
    },
    advance(clockMs) {
      const run = displayedRun();
      const { isLive, isPlaying } = getState();
      if (run === null) setState(closedState);
      else if (isLive) followRun(run, clockMs);
      else if (isPlaying) replayRun(run, clockMs);
    },
  };
}

export function usePlaybackCommands(): Playback {
  const session = useSessionCommands();
  return useMemo(() => playbackCommands(session), [session]);
}

/** Whether the player shows a simulation. */
export function useIsSimulating(): boolean {
  return useUi(playbackSlice, ({ run }) => run !== null);
}
