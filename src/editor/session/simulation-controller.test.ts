import { expect, test } from "vitest";
import { setSetting } from "#src/core/design/commands/setting-commands.ts";
import { testKinds } from "#tests/support/design/sample-designs.ts";
import { designWith, openSession } from "#tests/support/editor/session.ts";
import { matchesWhatIf, type SimulationConfig } from "./simulation-controller.ts";
import type { SimulationResponse } from "./simulation-ports.ts";

const config: SimulationConfig = { load: 1, seconds: 60, intervalMs: 1000, effects: [], speed: 2 };
const progress = { type: "progress", seconds: 3, points: [], eventLog: [], traces: [] } as const;

function reportResponse(seconds: number): SimulationResponse {
  const report = { seconds, series: [], happenings: [] } as never;
  return { type: "report", report, traces: [] };
}

test("a run simulates the current design, reports progress, and ends with a report", () => {
  const { session, simulator, state } = openSession(designWith("a"));
  session.simulate(config);
  expect(simulator.requests).toEqual([{ design: state().design, whatIf: [], ...config }]);
  expect(state().simulation).toMatchObject({
    number: 1,
    state: "running",
    revision: state().revision,
    report: null,
  });
  simulator.listener(progress);
  expect(state().simulation?.seconds).toBe(3);
  simulator.listener(reportResponse(60));
  expect(state().simulation).toMatchObject({ state: "done", report: { seconds: 60 } });
  simulator.listener(progress);
  expect(state().simulation?.state).toBe("done");
});

test("a run includes the active what-if, and matches only that what-if", () => {
  const { session, simulator, state } = openSession(designWith("a"));
  const outage = [{ type: "down", target: "a" }] as const;
  session.setWhatIfEffects(outage);
  session.simulate(config);
  expect(simulator.requests[0]?.whatIf).toEqual(outage);
  const run = state().simulation;
  if (run === null) throw new Error("The run did not start");
  expect(matchesWhatIf(run, state())).toBe(true);
  session.setWhatIfEffects([]);
  expect(matchesWhatIf(run, state())).toBe(false);
  session.setWhatIfEffects([{ ...outage[0] }]);
  expect(matchesWhatIf(run, state())).toBe(true);
});

test("a live run accumulates points and keeps failed traces and the latest 500, until the report has all", () => {
  const { session, simulator, state } = openSession(designWith("a"));
  session.simulate(config);
  expect(state().simulation?.speed).toBe(2);
  const trace = { journey: "j", arrivedMs: 1, endedMs: 2, outcome: "completed", spans: [] } as const;
  const point = { second: 0, isWarmUp: false, journeys: [], nodes: [], edges: [] };
  simulator.listener({ ...progress, points: [point], traces: [{ ...trace, outcome: "timeout" }, trace] });
  simulator.listener({ ...progress, points: [{ ...point, second: 1 }] });
  const traces = Array.from({ length: 500 }, (_, index) => ({ ...trace, arrivedMs: index + 10 }));
  simulator.listener({ ...progress, traces });
  const run = state().simulation;
  expect(run?.points.map(({ second }) => second)).toEqual([0, 1]);
  expect(run?.traces).toEqual([{ ...trace, outcome: "timeout" }, ...traces]);
  simulator.listener({ type: "report", report: { series: [], happenings: [] } as never, traces: [trace, ...traces] });
  expect(state().simulation?.traces).toHaveLength(501);
});

test("a run forwards commands only while it's in progress, and tracks their effects", () => {
  const { session, simulator, state } = openSession(designWith("a"));
  session.controlSimulation({ type: "finish" });
  session.simulate(config);
  session.controlSimulation({ type: "pause" });
  expect(state().simulation?.state).toBe("paused");
  session.controlSimulation({ type: "resume" });
  session.controlSimulation({ type: "speed", speed: "max" });
  session.controlSimulation({ type: "inject", failure: { type: "down", target: "a" } });
  simulator.listener(progress);
  session.controlSimulation({ type: "recover", target: "a" });
  expect(simulator.commands).toMatchObject(["pause", "resume", "speed", "inject", "recover"].map((type) => ({ type })));
  expect(state().simulation).toMatchObject({ speed: "max", effects: [{ type: "down", atMs: 0, forMs: 3000 }] });
  simulator.listener({ type: "rejection", message: "Unknown component." });
  expect(state().notice?.text).toBe("Unknown component.");
  expect(state().simulation?.state).toBe("running");
});

test("a run continues if the design changes, and keeps its original revision", () => {
  const { session, simulator, state } = openSession(designWith("a"));
  session.simulate(config);
  session.run("Grow", setSetting, { id: "a", key: "instances", value: 2, kinds: testKinds });
  expect(simulator.commands).toEqual([]);
  simulator.listener(reportResponse(60));
  expect(state().simulation?.revision).toBe(state().modelRevision - 1);
});

test("a new run stops the previous one and ignores its responses", () => {
  const { session, simulator, state } = openSession(designWith("a"));
  session.simulate(config);
  const { listener } = simulator;
  session.simulate(config);
  expect(simulator.commands).toEqual(["stop"]);
  listener(reportResponse(1));
  expect(state().simulation).toMatchObject({ number: 2, state: "running", report: null });
});

test("a failed run records the error message", () => {
  const { session, simulator, state } = openSession(designWith("a"));
  session.simulate(config);
  simulator.listener({ type: "failure", message: "It stopped." });
  expect(state().simulation).toMatchObject({ state: "failed", failure: "It stopped." });
});

test("closing the session stops the run", async () => {
  const { session, simulator } = openSession(designWith("a"));
  session.simulate(config);
  await session.close();
  expect(simulator.commands).toEqual(["stop"]);
});
