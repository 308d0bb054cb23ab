import fc from "fast-check";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { hasTraffic } from "#src/core/compile/journey-rates.ts";
import { applyChange, invertChange } from "#src/core/design/change.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { joinRoute } from "#src/core/editing/journeys/whole-route.ts";
import { fail, succeed } from "#src/core/util/result.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { confirmPathEvent, listPaths } from "#src/features/interview/model/evaluation/confirmations.ts";
import { topics } from "#src/features/interview/model/questions/question.ts";
import { questionEntries } from "#src/features/interview/model/questions/question-catalog.ts";
import { candidate, type Recording, specOf } from "#src/features/interview/model/recording/recording.ts";
import { lastDesign } from "#src/features/interview/model/recording/replay.ts";
import { eventsOf, type InterviewEvent } from "#src/features/interview/model/round/events.ts";
import { timeInPhase } from "#src/features/interview/model/round/interview-round.ts";
import {
  findActiveCurveball,
  findOpenQuestion,
  formatRecovery,
} from "#src/features/interview/model/round/prompt-state.ts";
import { interviewTasks } from "#src/features/interview/model/worker-tasks.ts";
import { node, openSession } from "#tests/support/editor/session.ts";
import { drawOn, startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { buildMinimalDesign } from "#tests/support/interview/questions.ts";
import { startRecording } from "#tests/support/interview/recording.ts";
import { startCandidateSession } from "./candidate-session.ts";
import { openInterviewLog } from "./interview-log.ts";
import type { InterviewEngine } from "./ports.ts";

const shortLinks = await startRecording();
const current = await startCurrentRecording();
const recordings = await Promise.all(questionEntries.map(({ id }) => startRecording(id)));

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Runs the real interview tasks in-process instead of in a worker. */
const engine: InterviewEngine = {
  call: async (name, request) => succeed(interviewTasks[name](request as never) as never),
  dispose() {},
};

function startPractice(recording: Recording = shortLinks, design: Design = lastDesign(recording)) {
  const { session, state } = openSession(design);
  const disk = { isFull: false, events: [] as InterviewEvent[] };
  const log = openInterviewLog({
    stored: { recording, me: candidate, boardId: "board", elapsedMs: 0 },
    isStored: true,
    by: candidate,
    clock: { nowMs: () => Date.now() },
    room: { send() {}, listen() {}, close() {} },
    storage: {
      async save(_, added) {
        if (disk.isFull) return fail({ code: "quota", message: "Storage is full." } as const);
        disk.events.push(...added);
        return succeed(null);
      },
    },
  });
  const practice = startCandidateSession(session, log, engine);
  return { session, state, disk, practice, add: practice.log.add, logged: log.store.getState };
}

/** Adds or renames a node. An empty name removes it. */
const putNode: Command<readonly [string, string]> = (design, [id, name]) => {
  const nodes = new Map(design.nodes);
  if (name === "") nodes.delete(id);
  else nodes.set(id, { ...node(id), name });
  return succeed({ ...design, nodes });
};

test("the log replays forward and backward for any sequence of edits, undos, and topics", () => {
  const edit = fc.tuple(fc.constantFrom("a", "b", "c"), fc.constantFrom("", "x", "y"));
  const step = fc.oneof(edit, edit, fc.constantFrom("undo", "redo", "load", "latency"), fc.nat(1500));
  fc.assert(
    fc.property(fc.array(step, { maxLength: 30, size: "max" }), (steps) => {
      const { session, state, add, logged, practice } = startPractice();
      for (const action of steps) {
        if (typeof action === "number") vi.advanceTimersByTime(action);
        else if (action === "undo" || action === "redo") session[action]();
        else if (typeof action === "string") add({ type: "topic", topic: action });
        else session.run("Edit", putNode, action, action[0]);
      }
      practice.close();
      vi.clearAllTimers();
      const { recording } = logged();
      expect(printDesignFile(lastDesign(recording))).toBe(printDesignFile(state().design));
      const rewound = eventsOf(recording.events, "design").reduceRight(
        (design, { change }) => applyChange(design, invertChange(change)),
        state().design,
      );
      expect(rewound).toEqual(recording.start);
    }),
    { seed: 17, numRuns: 40 },
  );
});

test("keystrokes within a second merge into one event, and edits that a crash left unlogged are logged on reopen", () => {
  const { session, logged, state } = startPractice();
  for (const name of ["L", "Li", "Lin", "Links"]) session.run("Edit", putNode, ["a", name]);
  const crashed = logged().recording;
  vi.advanceTimersByTime(1000);
  for (const { recording } of [logged(), startPractice(crashed, state().design).logged()]) {
    expect(eventsOf(recording.events, "design").map(({ label }) => label)).toEqual([
      "Added L",
      "Renamed a component to Links",
    ]);
  }
});

test("no topic reveals a request rate before the Draw phase, and the design stays valid", () => {
  for (const recording of recordings) {
    const { add, state, practice } = startPractice(recording);
    for (const topic of topics) add({ type: "topic", topic });
    expect(hasTraffic(state().design), recording.question.id).toBe(recording.question.kind === "repair");
    add({ type: "phase", phase: "draw" });
    expect(hasTraffic(state().design)).toBe(true);
    expect(state().design.annotations.size).toBe(topics.length);
    expect(readDesignFile(printDesignFile(state().design), kindDirectory).ok).toBe(true);
    practice.close();
  }
});

test("only the interview can reveal hidden metrics", () => {
  const { add, session, state } = startPractice();
  add({ type: "phase", phase: "draw" });
  session.setMetricsVisibility("shown");
  expect([shouldShowMetrics(state()), state().notice?.text]).toEqual([false, expect.stringContaining("Shift+R")]);
  add({ type: "figures", shown: true });
  expect(shouldShowMetrics(state())).toBe(true);
});

test("pauses don't count toward elapsed time, and a phase's time sums all its visits", () => {
  const { add, logged } = startPractice();
  for (const event of [
    { type: "phase", phase: "draw" },
    { type: "pause" },
    { type: "resume" },
    { type: "phase", phase: "ask" },
    { type: "phase", phase: "draw" },
  ] as const) {
    add(event);
    vi.advanceTimersByTime(10_000);
  }
  const { round, nowMs } = logged();
  expect([nowMs, timeInPhase(round, "draw", nowMs), timeInPhase(round, "ask", nowMs)]).toEqual([
    40_000, 30_000, 10_000,
  ]);
});

test("a save that fails on a full disk is reported and retried", async () => {
  const { add, disk, logged } = startPractice();
  disk.isFull = true;
  add({ type: "topic", topic: "load" });
  await vi.advanceTimersByTimeAsync(0);
  expect([logged().saveError, disk.events]).toEqual(["Storage is full.", []]);
  disk.isFull = false;
  await vi.advanceTimersByTimeAsync(5000);
  expect([logged().saveError, disk.events]).toEqual([null, logged().recording.events]);
});

const { roles: _roles, ...questionAsDrawn } = shortLinks.question;
const asDrawn = { ...shortLinks, question: questionAsDrawn };
const minimalDesign = buildMinimalDesign(specOf(shortLinks));
const seconds = (count: number) => vi.advanceTimersByTimeAsync(count * 1000);

test("a question appears in the Deepen phase once editing pauses, and the next one two minutes later", async () => {
  const { add, logged, session, practice, state } = startPractice(asDrawn, minimalDesign);
  const open = () => findOpenQuestion(logged().round);
  add({ type: "phase", phase: "draw" });
  await seconds(20);
  session.run("Edit", putNode, ["a", "x"]);
  add({ type: "phase", phase: "deepen" });
  await seconds(7);
  expect(open()).toBeNull();
  await seconds(2);
  expect(open()?.asked.id).toBe("follow-up 1");
  practice.interviewer.answer("");
  await practice.interviewer.askQuestion();
  expect([open()?.asked.id, open()?.revealedAtMs]).toEqual(["fills-first", null]);
  practice.canvasSync.store.setState("fills-first");
  expect(state().redaction).toEqual([]);
  practice.interviewer.answer([0]);
  expect(state().redaction).toEqual(["service"]);
  practice.interviewer.dismissQuestion();
  await seconds(110);
  expect([open(), state().redaction]).toEqual([null, []]);
  practice.interviewer.setBusy(true);
  await seconds(30);
  expect(open()).toBeNull();
  practice.interviewer.setBusy(false);
  await seconds(9);
  expect(open()?.asked.id).toBe("follow-up 2");
});

test("a curveball applies after the prediction, survives undo, and records the recovery time", async () => {
  const { add, logged, session, practice, state } = startPractice(asDrawn, minimalDesign);
  add({ type: "phase", phase: "break" });
  await seconds(4);
  expect([findActiveCurveball(logged().round)?.curveball.id, state().whatIfEffects]).toEqual(["viral", []]);
  practice.interviewer.answer(null);
  session.undo();
  expect(state().whatIfEffects).toEqual([{ type: "traffic", amount: 10 }]);
  await seconds(100);
  const enlarge: Command<null> = (design) => {
    const settings = { capacityPerSecond: 1_000_000 };
    const nodes = [...design.nodes].map(
      ([id, original]) => [id, id === "browsers" ? original : { ...original, settings }] as const,
    );
    return succeed({ ...design, nodes: new Map(nodes) });
  };
  session.run("Edit", enlarge, null);
  await seconds(2);
  expect(
    [...logged().round.curveballs.values()].map((thrown) => formatRecovery(thrown, logged().recording.question)),
  ).toEqual(["recovered after 1 min 41 s"]);
  await seconds(140);
  expect([findActiveCurveball(logged().round)?.curveball.id, state().whatIfEffects]).toEqual(["no-stale", []]);
  session.undo();
  expect(state().design.journeys.get("redirect")?.consistency).toBe("strong");
  add({ type: "topic", topic: "consistency" });
  expect(state().design.journeys.get("redirect")?.consistency).toBe("strong");
});

test("a curveball and its fix wait for confirmed paths, and the canvas uses the sized design", async () => {
  const { add, logged, session, practice, state } = startPractice(current);
  const draw = (text: string) => session.run("Draw", (design) => succeed(drawOn(design, text)), null);
  const confirm = () => {
    for (const { journey, path } of listPaths(current, state().design, logged().round))
      if (path !== null) add(confirmPathEvent(state().design, journey));
  };
  const recovery = () => [...logged().round.curveballs.values()].map(({ recoveredAtMs }) => recoveredAtMs !== null);
  add({ type: "phase", phase: "draw" });
  draw("Browsers -> lb -> api x2 -> dynamodb");
  expect(await practice.interviewer.throwCurveball()).toBe(false);
  expect(state().notice?.text).toBe('Confirm the routes of "Follow a link" and "Shorten a link" first.');
  confirm();
  expect(await practice.interviewer.throwCurveball("viral")).toBe(true);
  practice.interviewer.answer(null);
  await seconds(1);
  expect(state().sizedDesign?.nodes.get("api")?.settings?.["instances"]).toBeGreaterThan(20);
  draw("api x400 -> redis x40");
  session.run("Add", joinRoute, { journeyId: "redirect", edgeId: "api-to-redis" });
  await seconds(1);
  expect(recovery()).toEqual([false]);
  confirm();
  await seconds(1);
  expect(recovery()).toEqual([true]);
  add({ type: "over", ball: "viral" });
  expect(state().sizedDesign).toBeNull();
  add({ type: "figures", shown: true });
  expect(state().sizedDesign?.nodes.get("redis")?.settings?.["copies"]).toBe(2);
  // The candidate never asked for the SLOs, so the metrics must not disclose them.
  expect(state().sizedDesign?.journeys.get("redirect")?.latencyTargets).toBeUndefined();
});

test("the editor stores an interviewer's route once, and undo removes it before its connections", () => {
  const { logged, session, practice, state } = startPractice(current);
  session.run("Draw", (design) => succeed(drawOn(design, "Browsers -> api -> dynamodb")), null);
  const event = { ...confirmPathEvent(state().design, "shorten"), atMs: 5, by: "interviewer", seq: 1 };
  practice.log.receive({ nowMs: 5, events: [event] });
  expect(state().design.journeys.get("shorten")?.route).toEqual(event.route);
  session.undo();
  session.undo();
  practice.log.add({ type: "pause" });
  expect(state().design.edges.size).toBe(0);
  expect(lastDesign(logged().recording).journeys.get("shorten")?.route).toBeUndefined();
  expect(state().design.journeys.get("shorten")?.route).toBeUndefined();
});
