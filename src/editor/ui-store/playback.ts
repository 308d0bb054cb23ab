import { useMemo } from "react";
import { type LiveState, liveStateAt } from "#src/core/metrics/simulation/live-state.ts";
import { hasLiveSimulation } from "#src/editor/session/has-live-simulation.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { matchesWhatIf, type SimulationRun } from "#src/editor/session/simulation-controller.ts";
import { defineSlice, uiStore } from "./ui-store.ts";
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
  /** Simulated ms per wall-clock ms. */
  readonly speed: number;
  readonly live: LiveState | null;
}

interface Playback {
  getState(): PlaybackState;
  subscribe(listener: () => void): () => void;
  /** Plays a finished run from its start, or follows a run that's in progress. */
  show(run: SimulationRun): void;
  /** Ends the live simulation, if any, and shows the analysis again. */
  close(): void;
  seek(atMs: number): void;
  /** Jumps to the latest time of the run in progress and follows it. */
  follow(): void;
  setPlaying(isPlaying: boolean): void;
  setSpeed(speed: number): void;
  /** Advances playback by the elapsed wall-clock time. */
  advance(clockMs: number): void;
}

const closedState: PlaybackState = { run: null, atMs: 0, isLive: false, isPlaying: false, speed: 1, live: null };

/**
 * How far live playback may trail the simulation, in wall-clock time. Trailing keeps the animation smooth between
 * progress updates.
 */
const maxLiveLagMs = 600;

export const playbackSlice = defineSlice<PlaybackState>((session) => {
  // Close playback if the what-if effects change, so that the canvas never shows a run that contradicts the what-if
  // banner.
  session.store.subscribe((state, before) => {
    if (state.whatIfEffects === before.whatIfEffects) return;
    const playback = playbackCommands(session);
    const run = findRun(state, playback.getState().run);
    if (run !== null && !matchesWhatIf(run, state)) playback.close();
  });
  return closedState;
});

/** Returns the run with this number, or null if the session no longer has it. */
export function findRun({ simulation }: SessionState, number: number | null): SimulationRun | null {
  if (number === null) return null;
  if (simulation.current?.number === number) return simulation.current;
  return simulation.earlier.find((run) => run.number === number) ?? null;
}

/** Returns the end of a run's available data, in ms from its start. */
export function availableUntilMs(run: SimulationRun): number {
  const last = run.points.at(-1);
  const before = run.points.at(-2);
  const width = last !== undefined && before !== undefined ? last.second - before.second : 1;
  const recordedMs = last === undefined ? 0 : (last.second + width) * 1000;
  const isInProgress = run.state === "running" || run.state === "paused";
  return isInProgress ? (run.progress?.seconds ?? 0) * 1000 : recordedMs;
}

export function playbackCommands(session: Session): Playback {
  const ui = uiStore(session);
  const getState = (): PlaybackState => ui.get(playbackSlice);
  const setState = (changes: Partial<PlaybackState>): void => ui.set(playbackSlice, { ...getState(), ...changes });

  function displayedRun(): SimulationRun | null {
    return findRun(session.store.getState(), getState().run);
  }

  function moveTo(atMs: number, changes: Partial<PlaybackState> = {}): void {
    const run = displayedRun();
    if (run === null) return;
    const { live } = getState();
    setState({ ...changes, atMs, live: liveStateAt(run.points, run.eventLog, atMs, live ?? undefined) });
  }

  return {
    getState,
    subscribe: (listener) => ui.subscribe(playbackSlice, listener),
    show(run) {
      if (!matchesWhatIf(run, session.store.getState())) return;
      const isInProgress = run.state === "running" || run.state === "paused";
      const speed = typeof run.speed === "number" ? run.speed : 1;
      setState({ ...closedState, run: run.number, isLive: isInProgress, isPlaying: !isInProgress, speed });
      moveTo(isInProgress ? availableUntilMs(run) : 0);
    },
    close() {
      setState(closedState);
      if (hasLiveSimulation(session.store.getState())) session.finishSimulation();
    },
    seek(atMs) {
      const run = displayedRun();
      if (run !== null) moveTo(Math.min(Math.max(0, atMs), availableUntilMs(run)), { isLive: false, isPlaying: false });
    },
    follow() {
      const run = displayedRun();
      if (run !== null) moveTo(availableUntilMs(run), { isLive: true, isPlaying: false });
    },
    setPlaying(isPlaying) {
      const run = displayedRun();
      if (run === null) return;
      // Restart if playback is at the end.
      if (isPlaying && getState().atMs >= availableUntilMs(run)) moveTo(0, { isPlaying });
      else setState({ isPlaying });
    },
    setSpeed: (speed) => setState({ speed }),
    advance(clockMs) {
      const run = displayedRun();
      if (run === null) {
        if (getState().run !== null) setState(closedState);
        return;
      }
      const { atMs, isLive, isPlaying, speed } = getState();
      const untilMs = availableUntilMs(run);
      if (isLive && run.state !== "running" && run.state !== "paused") {
        moveTo(untilMs, { isLive: false, isPlaying: false });
      } else if (isLive && run.state === "running") {
        const pace = typeof run.speed === "number" ? run.speed : Number.POSITIVE_INFINITY;
        const targetMs = Math.min(untilMs, Math.max(atMs + clockMs * pace, untilMs - maxLiveLagMs * pace));
        if (targetMs !== atMs) moveTo(Number.isNaN(targetMs) ? untilMs : targetMs);
      } else if (!isLive && isPlaying) {
        const next = atMs + clockMs * speed;
        moveTo(Math.min(next, untilMs), next >= untilMs ? { isPlaying: false } : {});
      }
    },
  };
}

export function usePlaybackCommands(): Playback {
  const session = useSessionCommands();
  return useMemo(() => playbackCommands(session), [session]);
}
