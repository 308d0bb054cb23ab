import { describe, expect, test } from "vitest";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import { followSession } from "#tests/support/editor/session.ts";
import { seriesPoint } from "#tests/support/series-points.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { closeQuestion, showQuestion } from "../ui-store/open-question.ts";
import { playbackCommands, simulationBlockerSlice } from "../ui-store/playback.ts";
import { uiStore } from "../ui-store/ui-store.ts";
import { showFailure } from "./question-actions.ts";
import { injectFailure, recover, shownRun, simulate } from "./simulate.ts";
import { simulateQuestion } from "./simulate-question.ts";

const design = withLayout(sketchFrom("users 100/s -> api -> postgres"));
const [, api = "", db = ""] = design.nodes.keys();

function open() {
  const { session, simulator, state } = followSession(design, "Read-only");
  const playback = playbackCommands(session);
  function playUntil(seconds: number): void {
    const points = Array.from({ length: seconds }, (_, second) => seriesPoint(second));
    simulator.listener({ type: "progress", seconds, points, eventLog: [], traces: [] });
    playback.advance(seconds * 1000);
  }
  const requestedEffects = () => simulator.requests.at(-1)?.effects;
  return { session, simulator, state, playback, playUntil, requestedEffects };
}

describe("simulate", () => {
  test("fails a component after 10 s without changing the design or its analysis", () => {
    const { session, state, requestedEffects } = open();
    simulate(session, [{ type: "down", target: db }]);
    expect(requestedEffects()).toEqual([{ type: "down", target: db, atMs: 10_000 }]);
    expect(state().design).toBe(design);
    expect(state().whatIfEffects).toEqual([]);
  });

  test("runs a fixed copy for long enough to show its recovery", () => {
    const { session, simulator, state } = open();
    const fixedDesign = sketchFrom("users 100/s -> api x3 -> postgres");
    simulate(session, [{ type: "down", target: db }], { fixedDesign, recoveryMs: 120_000 });
    expect(simulator.requests[0]?.design.nodes).toBe(fixedDesign.nodes);
    expect(simulator.requests[0]?.seconds).toBe(20 + 120 + 20);
    expect(state().design).toBe(design);
  });

  test("shows a long recovery after an even longer spike", () => {
    const { session, simulator } = open();
    simulate(session, [{ type: "traffic", amount: 5, forMs: 600_000 }], { recoveryMs: 400_000 });
    expect(simulator.requests[0]?.seconds).toBe(120 + 600 + 400 + 20);
  });

  test("lasts long enough to show a standby's failover", () => {
    const { session, simulator } = open();
    const nodes = new Map(design.nodes).set(db, { id: db, kind: "relational-database", settings: { standbys: 1 } });
    simulate(session, [{ type: "down", target: db }], { fixedDesign: { ...design, nodes } });
    expect(simulator.requests[0]?.seconds).toBeGreaterThan(60);
  });

  test("injects an outage into the simulation that's playing", () => {
    const { session, simulator, playUntil } = open();
    simulate(session);
    playUntil(20);
    injectFailure(session, { type: "down", target: api });
    expect(simulator.commands).toEqual([
      { type: "inject", failure: { type: "down", target: api } },
      { type: "resume" },
    ]);
    expect(shownRun(session)?.effects).toEqual([{ type: "down", target: api, atMs: 20_000 }]);
  });

  test("runs again to recover at an earlier playhead", () => {
    const { session, simulator, playback, playUntil, requestedEffects } = open();
    simulate(session, [{ type: "down", target: db }]);
    playUntil(55);
    playback.seek(40_000);
    recover(session, null);
    expect(requestedEffects()).toEqual([{ type: "down", target: db, atMs: 10_000, forMs: 30_000 }]);
    expect(simulator.requests[1]).toMatchObject({ seconds: 70, skipSeconds: 40 });
  });

  test("plays the open question, or else the current load", async () => {
    const { session, simulator, requestedEffects } = open();
    showFailure(session, [{ type: "down", target: db }]);
    await simulateQuestion(session);
    expect(requestedEffects()).toEqual([{ type: "down", target: db, atMs: 120_000, forMs: 600_000 }]);
    showQuestion(session, { type: "swap", target: db, to: "DynamoDB" });
    await simulateQuestion(session);
    expect(simulator.requests[1]?.design.nodes.get(db)?.product).toMatch(/DynamoDB/i);
    closeQuestion(session);
    session.setLoad(2);
    await simulateQuestion(session);
    expect(simulator.requests[2]).toMatchObject({ effects: [], load: 2 });
  });

  test("explains why a view can't simulate", () => {
    const { session, simulator, state } = open();
    uiStore(session).set(simulationBlockerSlice, "Not here.");
    simulate(session);
    expect([simulator.requests, state().notice?.text]).toEqual([[], "Not here."]);
  });
});
