import { expect, test } from "vitest";
import { setSetting } from "#src/core/design/commands/setting-commands.ts";
import { testKinds } from "#tests/support/design/sample-designs.ts";
import { designWith, openSession } from "#tests/support/editor/session.ts";
import { matchesWhatIf, type SimulationConfig } from "./simulation-controller.ts";
import type { SimulationProgress, SimulationResponse } from "./simulation-ports.ts";

const config: SimulationConfig = {
  options: { load: 1, seed: 1, seconds: 60, warmUpSeconds: "found", replications: 8, scenario: null },
  mode: { type: "measure" },
};
const watch: SimulationConfig = { ...config, mode: { type: "watch", speed: 2 } };

const baseProgress: SimulationProgress = {
  phase: "measuring",
  seconds: 3,
  done: 0.1,
  events: 500,
  eventsPerSecond: 1000,
  inFlight: 4,
  points: [],
  eventLog: [],
  traces: [],
};

function reportResponse(seconds: number): SimulationResponse {
  const report = { seconds, series: [], happenings: [] } as never;
  return { type: "report", report, comparison: { rows: [], withoutTheory: null }, traces: [] };
}

test("a run simulates the current design, reports progress, and ends with a report", () => {
  const { session, simulator, state } = openSession(designWith("a"));
  session.simulate(config);
  expect(simulator.requests).toEqual([{ design: state().design, ...config }]);
  expect(state().simulation.current).toMatchObject({
    number: 1,
    state: "running",
    revision: state().revision,
    report: null,
  });
  simulator.listener({ type: "progress", progress: baseProgress });
  expect(state().simulation.current?.progress).toMatchObject({ done: 0.1, phase: "measuring" });
  simulator.listener(reportResponse(60));
  expect(state().simulation.current).toMatchObject({ state: "done", report: { seconds: 60 } });
  simulator.listener({ type: "progress", progress: baseProgress });
  expect(state().simulation.current?.state).toBe("done");
});

test("a run includes the active what-if, and matches only that what-if", () => {
  const { session, simulator, state } = openSession(designWith("a"));
  const outage = [{ type: "down", target: "a" }] as const;
  session.setWhatIfEffects(outage);
  session.simulate(config);
  expect(simulator.requests[0]?.options.whatIf).toEqual(outage);
  const run = state().simulation.current;
  if (run === null) throw new Error("The run did not start");
  expect(matchesWhatIf(run, state())).toBe(true);
  session.setWhatIfEffects([]);
  expect(matchesWhatIf(run, state())).toBe(false);
  session.setWhatIfEffects([{ ...outage[0] }]);
  expect(matchesWhatIf(run, state())).toBe(true);
});

test("a live run accumulates points and keeps the latest 500 traces", () => {
  const { session, simulator, state } = openSession(designWith("a"));
  session.simulate(watch);
  expect(state().simulation.current?.speed).toBe(2);
  const trace = { journey: "j", arrivedMs: 1, endedMs: 2, outcome: "completed", spans: [] } as const;
  const point = { second: 0, isWarmUp: false, journeys: [], nodes: [], edges: [] };
  simulator.listener({ type: "progress", progress: { ...baseProgress, points: [point], traces: [trace] } });
  simulator.listener({ type: "progress", progress: { ...baseProgress, points: [{ ...point, second: 1 }] } });
  const traces = Array.from({ length: 500 }, (_, index) => ({ ...trace, arrivedMs: index + 10 }));
  simulator.listener({ type: "progress", progress: { ...baseProgress, traces } });
  const run = state().simulation.current;
  expect(run?.points.map(({ second }) => second)).toEqual([0, 1]);
  expect([run?.traces.length, run?.traces[0]?.arrivedMs]).toEqual([500, 10]);
});

test("a live run forwards pause, resume, speed, failure, recovery, and finish commands", () => {
  const { session, simulator, state } = openSession(designWith("a"));
  session.pauseSimulation();
  session.simulate(watch);
  session.resumeSimulation();
  session.pauseSimulation();
  session.pauseSimulation();
  expect(state().simulation.current?.state).toBe("paused");
  session.resumeSimulation();
  session.setSimulationSpeed("max");
  session.injectFailure({ type: "down", target: "a" });
  session.recoverSimulation("a");
  session.finishSimulation();
  expect(simulator.commands).toEqual(["pause", "resume", "speed max", "down a", "recover a", "finish"]);
  expect(state().simulation.current).toMatchObject({ state: "running", speed: "max" });
  simulator.listener({ type: "problem", problems: [{ message: "Unknown component." } as never], endsRun: false });
  expect(state().notice?.text).toBe("Unknown component.");
  expect(state().simulation.current?.state).toBe("running");
});

test("a run continues if the design changes, and keeps its original revision", () => {
  const { session, simulator, state } = openSession(designWith("a"));
  session.simulate(config);
  session.run("Grow", setSetting, { id: "a", key: "instances", value: 2, kinds: testKinds });
  expect(simulator.commands).toEqual([]);
  simulator.listener(reportResponse(60));
  expect(state().simulation.current?.revision).toBe(state().modelRevision - 1);
});

test("completed runs are kept for comparison, newest first", () => {
  const { session, simulator, state } = openSession(designWith("a"));
  for (let seconds = 1; seconds <= 6; seconds++) {
    session.simulate(config);
    simulator.listener(reportResponse(seconds));
    if (seconds === 4) session.compareSimulation(2);
  }
  expect(state().simulation.earlier.map(({ number }) => number)).toEqual([5, 4, 3, 2]);
  expect(state().simulation.comparedWith).toBe(2);
  session.compareSimulation(99);
  expect(state().simulation.comparedWith).toBe(2);
  // A stopped run has no report, so it isn't kept for comparison.
  session.simulate(config);
  expect(state().simulation.comparedWith).toBeNull();
  session.stopSimulation();
  expect(state().simulation.current).toMatchObject({ state: "stopped", report: null });
  session.simulate(config);
  expect(state().simulation.earlier.map(({ number }) => number)).toEqual([6, 5, 4, 3]);
});

test("a new run stops the previous one and ignores its responses", () => {
  const { session, simulator, state } = openSession(designWith("a"));
  session.simulate(config);
  const { listener } = simulator;
  session.simulate(config);
  expect(simulator.commands).toEqual(["stop"]);
  listener(reportResponse(1));
  expect(state().simulation.current).toMatchObject({ number: 2, state: "running", report: null });
});

test("a failed run records the error message", () => {
  const { session, simulator, state } = openSession(designWith("a"));
  session.simulate(config);
  simulator.listener({ type: "failure", message: "It stopped." });
  expect(state().simulation.current).toMatchObject({ state: "failed", failure: "It stopped." });
  session.simulate(config);
  simulator.listener({ type: "problem", problems: [{ message: "No rate." } as never], endsRun: true });
  expect(state().simulation.current).toMatchObject({ state: "failed", failure: "No rate." });
});

test("closing the session stops the run", async () => {
  const { session, simulator } = openSession(designWith("a"));
  session.simulate(config);
  await session.close();
  expect(simulator.commands).toEqual(["stop"]);
});
