import { describe, expect, test } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { SeriesPoint } from "#src/core/results/simulation-report.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { nodePoint, seriesPoint } from "#tests/support/series-points.ts";
import { availableUntilMs, playbackCommands } from "./playback.ts";

const point = (second: number): SeriesPoint =>
  seriesPoint(second, { nodes: [nodePoint("a", { utilization: second / 10 })] });

function startLiveRun(speed: number) {
  const { session, simulator } = openSession(emptyDesign("Design"));
  session.simulate({ load: 1, seconds: 60, intervalMs: 1000, effects: [], speed });
  const playback = playbackCommands(session);
  const run = session.store.getState().simulation;
  if (run === null) throw new Error("The run did not start");
  playback.show(run);
  const emitProgress = (seconds: number, points: readonly SeriesPoint[]) =>
    simulator.listener({ type: "progress", seconds, points, eventLog: [], traces: [] });
  return { session, simulator, playback, emitProgress };
}

describe("simulation playback", () => {
  test("follows a live run smoothly and never gets ahead of it", () => {
    const { playback, emitProgress } = startLiveRun(1);
    expect(playback.getState()).toMatchObject({ run: 1, atMs: 0, isLive: true });
    emitProgress(0.2, [point(0)]);
    playback.advance(100);
    expect(playback.getState().atMs).toBe(100);
    playback.advance(500);
    expect(playback.getState().atMs).toBe(200);
    emitProgress(5, [point(1), point(2), point(3), point(4)]);
    playback.advance(16);
    // Playback skips ahead to stay within the maximum lag.
    expect(playback.getState().atMs).toBe(4400);
    expect(playback.getState().live?.nodes.get("a")?.utilization).toBe(0.3);
  });

  test("pauses a live run on seeking, and continues it after the replay catches up", () => {
    const { playback, emitProgress, session, simulator } = startLiveRun(1);
    emitProgress(5, [0, 1, 2, 3, 4].map(point));
    playback.seek(2500);
    playback.advance(1000);
    expect(playback.getState()).toMatchObject({ atMs: 2500, isLive: false, isPlaying: false });
    expect(playback.getState().live?.nodes.get("a")?.utilization).toBe(0.1);
    playback.setPlaying(true);
    playback.setSpeed(2);
    playback.advance(500);
    expect(playback.getState().atMs).toBe(3500);
    playback.advance(5000);
    expect(playback.getState()).toMatchObject({ atMs: 5000, isPlaying: false, isLive: true });
    expect([simulator.commands[0], simulator.commands.at(-1)]).toEqual([{ type: "pause" }, { type: "resume" }]);
    session.stopSimulation();
    playback.advance(16);
    expect(playback.getState()).toMatchObject({ atMs: 5000, isLive: false });
    playback.setPlaying(true);
    expect(playback.getState()).toMatchObject({ atMs: 0, isPlaying: true });
    playback.close();
    expect(playback.getState()).toMatchObject({ run: null, live: null });
  });

  test("ends the live simulation if the player closes", () => {
    const { playback, simulator, emitProgress } = startLiveRun(1);
    emitProgress(1, [point(0)]);
    playback.close();
    expect(simulator.commands).toEqual([{ type: "finish" }]);
  });

  test("closes and ends the live simulation if the what-if changes", () => {
    const { playback, simulator, session, emitProgress } = startLiveRun(1);
    emitProgress(1, [point(0)]);
    session.setWhatIfEffects([]);
    expect(playback.getState().run).toBe(1);
    session.setWhatIfEffects([{ type: "traffic", amount: 2 }]);
    expect(simulator.commands).toEqual([{ type: "finish" }]);
    expect(playback.getState().run).toBeNull();
  });

  test("reports how much of a run is available", () => {
    const { session, emitProgress } = startLiveRun(1);
    const run = () => {
      const current = session.store.getState().simulation;
      if (current === null) throw new Error("The run did not start");
      return availableUntilMs(current);
    };
    expect(run()).toBe(0);
    emitProgress(1.5, [point(0), point(0.5)]);
    expect(run()).toBe(1500);
    session.stopSimulation();
    expect(run()).toBe(1000);
  });
});
