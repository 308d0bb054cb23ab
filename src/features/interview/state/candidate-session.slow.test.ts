import * as fc from "fast-check";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { applyChange, invertChange } from "#src/core/design/change.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { withoutMarks } from "#src/core/design/route.ts";
import { required } from "#src/core/util/required.ts";
import { fail, succeed } from "#src/core/util/result.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { findUnansweredQuestion } from "#src/features/interview/model/conversation/script.ts";
import { transcriptOf } from "#src/features/interview/model/conversation/transcript.ts";
import { genericFailure } from "#src/features/interview/model/curveballs/generic-failures.ts";
import { throwCurveballEvents } from "#src/features/interview/model/curveballs/throw-curveball.ts";
import { deepDiveQuestion } from "#src/features/interview/model/deep-dives/branches.ts";
import { deepDivesOf } from "#src/features/interview/model/deep-dives/deep-dive-state.ts";
import { confirmPathEvent } from "#src/features/interview/model/evaluation/confirmations.ts";
import { topics } from "#src/features/interview/model/questions/question.ts";
import { questionEntries } from "#src/features/interview/model/questions/question-catalog.ts";
import { loadReferenceDesign } from "#src/features/interview/model/questions/question-designs.ts";
import { fetchQuestion } from "#src/features/interview/model/reading/fetch-question.ts";
import { candidate, type Recording } from "#src/features/interview/model/recording/recording.ts";
import { lastDesign } from "#src/features/interview/model/recording/replay.ts";
import { eventsOf, type InterviewEvent } from "#src/features/interview/model/round/events.ts";
import { probeIdOf } from "#src/features/interview/model/round/follow-up-question.ts";
import { phaseSpansUntil } from "#src/features/interview/model/round/interview-round.ts";
import { findActiveCurveball, formatRecovery } from "#src/features/interview/model/round/prompt-state.ts";
import { interviewTasks } from "#src/features/interview/model/worker-tasks.ts";
import { node, openSession } from "#tests/support/editor/session.ts";
import { confirmAllPaths, drawOn, drawOnly, startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { appendSteps, startRecording } from "#tests/support/interview/recording.ts";
import { joinRoute } from "../model/routes/correct-route.ts";
import { startCandidateSession } from "./candidate-session.ts";
import { openInterviewLog } from "./interview-log.ts";
import { evaluationRequest } from "./live-evaluator.ts";
import { nextHint } from "./next-hint.ts";
import type { InterviewEngine } from "./ports.ts";

const shortLinks = await startRecording();
const current = await startCurrentRecording();
const incident = await startCurrentRecording("retry-storm");
const repaired = confirmAllPaths(appendSteps(incident, await loadReferenceDesign(incident.question)));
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

test("the log replays forward and backward for any sequence of edits, undos, and topics", async () => {
  const edit = fc.tuple(fc.constantFrom("a", "b", "c"), fc.constantFrom("", "x", "y"));
  const step = fc.oneof(edit, edit, fc.constantFrom("undo", "redo", "load", "latency"), fc.nat(1500));
  await fc.assert(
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
    expect(state().design.annotations.size).toBe(recording.start.annotations.size);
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

test("pauses don't count toward elapsed time or a phase's span", () => {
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
  expect(phaseSpansUntil(round, nowMs).map(({ toMs }) => toMs)).toEqual([0, 20_000, 30_000, 40_000]);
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

const seconds = (count: number) => vi.advanceTimersByTimeAsync(count * 1000);
const branching = { ...current, question: (await fetchQuestion("url-shortener")) ?? current.question };

/** The labels state the key ideas, so the interviewer doesn't ask about them. */
const sketchWithGaps = "Browsers -> lb -> api -> redis: hot links\napi -> dynamodb: partitioned by short code";
const soundSketch = `${sketchWithGaps}\napi ~> kafka -> click worker -> clickhouse`;

/** Starts the deep dives on a sketch whose routes aren't confirmed yet. */
function startDeepDives(recording: Recording, sketch = soundSketch) {
  const started = startPractice(recording);
  const { session, state, logged, add } = started;
  const draw = (text: string) => session.run("Draw", (design) => succeed(drawOn(design, text)), null);
  const open = () => findUnansweredQuestion(logged().round);
  draw(sketch);
  add({ type: "phase", phase: "deepen" });
  async function confirm() {
    for (const journey of state().design.journeys.keys()) add(confirmPathEvent(state().design, journey));
    await seconds(1);
  }
  /** Skips through the questions, and stops before the one with this ID. */
  async function answerUntil(id?: string) {
    for (let asked = open(); asked !== null && asked.id !== id; asked = open()) {
      add({ type: "answered", asked: asked.id, value: asked.answer.type === "choice" ? [0] : null });
      const thrown = findActiveCurveball(logged().round);
      if (thrown !== null) add({ type: "over", ball: thrown.curveball.id });
      await seconds(1);
    }
  }
  const questionKinds = () => [...logged().round.questions.values()].map(({ asked }) => probeIdOf(asked));
  return { ...started, draw, open, confirm, answerUntil, questionKinds };
}

const topic = ["deep-dive", "approach", "branch", "comparison"];

test("waits for the routes, opens with a gap, and asks a topic beyond the plan only on request", async () => {
  const { open, confirm, answerUntil, questionKinds, practice } = startDeepDives(
    { ...branching, plan: { topics: 2, failures: 3, missedTopics: [] } },
    sketchWithGaps,
  );
  await seconds(5);
  expect([open(), practice.interviewer.store.getState().blocker]).toEqual([null, expect.stringMatching(/^Confirm/)]);
  await confirm();
  await answerUntil();
  expect(questionKinds()).toEqual(["gap", ...topic, "forecast", ...topic, "forecast"]);
  await practice.interviewer.request("topic");
  expect(open()?.id).toBe(`deep-dive ${deepDivesOf(branching.question)[2]?.id}`);
});

test("an interview whose first topic is under way gets no gap, and keeps its three topics", async () => {
  const asked = deepDiveQuestion(required(deepDivesOf(branching.question)[0], "topic"));
  const running = appendSteps(branching, { type: "phase", phase: "deepen" }, { type: "asked", asked });
  const { confirm, answerUntil, questionKinds } = startDeepDives(running, sketchWithGaps);
  await confirm();
  await answerUntil();
  expect(questionKinds()).toEqual([...topic, "forecast", ...topic, "forecast", ...topic]);
});

test("asks prose questions if no topic branches, and none while a person leads", async () => {
  const { add, confirm, answerUntil, questionKinds } = startDeepDives(current);
  add({ type: "lead", isLed: true });
  await confirm();
  expect(questionKinds()).toEqual([]);
  add({ type: "lead", isLed: false });
  await seconds(1);
  await answerUntil();
  expect(questionKinds()).toEqual(["follow-up", "forecast", "follow-up", "forecast", "forecast"]);
});

test("says once that a repair has no gap, and goes on", async () => {
  const { add, logged } = startPractice(repaired);
  add({ type: "phase", phase: "deepen" });
  await seconds(5);
  expect(transcriptOf(logged().recording).slice(1)).toMatchObject([
    { text: "Your change fixes the incident." },
    { text: repaired.question.followUps[0]?.asks },
  ]);
});

test("hints on an open gap are about that gap, and don't repeat its question", async () => {
  const { confirm, open, state, practice } = startDeepDives(branching, sketchWithGaps);
  await confirm();
  const hint = await nextHint(state().design, practice);
  if (typeof hint === "string") expect.unreachable(hint);
  expect(open()?.id).toBe(`gap ${hint.item}`);
  expect(open()?.text).not.toContain(hint.text);
});

test("skips a topic that a message answered, and shows only its last revision", async () => {
  const [first, second] = deepDivesOf(branching.question);
  const item = `deepen:${first?.id}`;
  const stored = appendSteps(
    branching,
    { type: "phase", phase: "deepen" },
    { type: "message", item, label: "Choice", text: "A cou" },
    { type: "message", item, label: "Choice", text: "A counter" },
  );
  expect(transcriptOf(stored).map(({ text }) => text)).toEqual([stored.question.asks, "Choice: A counter"]);
  const { confirm, answerUntil, questionKinds } = startDeepDives(stored);
  await confirm();
  await answerUntil(`deep-dive ${second?.id}`);
  expect(questionKinds()).toEqual(["forecast", "deep-dive"]);
});

/** Starts a surge, which a stored solo interview can still have, and skips its prediction. */
async function startSurge() {
  const started = startDeepDives(branching);
  const { add, logged, confirm, practice } = started;
  await confirm();
  const { curveballs } = interviewTasks.provoke(evaluationRequest(practice.log));
  const surge = required(
    curveballs.find(({ curveball }) => curveball.id === "viral"),
    "surge",
  );
  for (const event of throwCurveballEvents(surge, logged().round)) add(event);
  add({ type: "answered", asked: "forecast viral", value: null });
  await seconds(1);
  return started;
}

test("a fix waits for confirmed routes, and revealed metrics use the sized design", async () => {
  const { add, logged, session, state, draw, confirm } = await startSurge();
  await seconds(100);
  // The inspector shows the counts that the failure uses, although the metrics stay hidden.
  expect(state().redaction).toEqual([]);
  expect(state().sizedDesign?.nodes.get("api")?.settings?.["instances"]).toBeGreaterThan(20);
  add({ type: "figures", shown: true });
  // The candidate never asked for the SLOs, so the metrics must not disclose them.
  expect(state().sizedDesign?.journeys.get("redirect")?.latencyTargets).toBeUndefined();

  const recovery = () => [...logged().round.curveballs.values()].map(formatRecovery).at(-1);
  draw("api x400 -> memcached x40\nredis x40");
  session.run("Add", joinRoute, { journeyId: "redirect", edgeId: "api-to-memcached" });
  await seconds(1);
  expect(recovery()).toBe("not fixed");
  await confirm();
  expect(recovery()).toMatch(/^diagram fixed in 1 min 4\d s$/);
});

test("a fix counts if the failure ends while the fix is being checked", async () => {
  const { add, logged, session, draw } = await startSurge();
  add({ type: "lead", isLed: true });
  const { call } = engine;
  vi.spyOn(engine, "call").mockImplementationOnce(async (name, request) => {
    add({ type: "over", ball: "viral" });
    return call(name, request);
  });
  draw("api x400 -> memcached x40\nredis x40");
  session.run("Add", joinRoute, { journeyId: "redirect", edgeId: "api-to-memcached" });
  await seconds(1);
  expect(logged().round.curveballs.get("viral")).toMatchObject({
    endedAtMs: expect.any(Number),
    recoveredAtMs: expect.any(Number),
  });
});

test("a curveball's new requirement survives undo and a later question about it", () => {
  const { add, session, state } = startPractice();
  for (const ball of shortLinks.question.curveBalls.filter(({ id }) => id === "no-stale"))
    add({ type: "curve-ball", ball, effects: [] });
  session.undo();
  add({ type: "topic", topic: "consistency" });
  expect(state().design.journeys.get("redirect")?.consistency).toBe("strong");
});

test("hints stay on one problem until its solution, and end with an explanation", async () => {
  const { add, state, practice, logged } = startPractice(current);
  let hint = await nextHint(state().design, practice);
  for (; typeof hint !== "string"; hint = await nextHint(state().design, practice)) add(hint);
  expect(logged().round.hints.map(({ item, level }) => `${item} ${level}`)).toEqual(
    ["redirect", "shorten"].flatMap((id) => [1, 2, 3].map((level) => `condition common answered-${id} ${level}`)),
  );
  expect(hint).toBe("I have nothing to add about the diagram.");
});

test("a failure's first hint says what to draw, and its second adds the idea", async () => {
  const { add, session, state, practice } = startPractice(current);
  session.run("Draw", (design) => succeed(drawOn(design, "Browsers -> api -> postgres")), null);
  const failure = {
    ...genericFailure("store", { type: "down", parts: ["*store"] }, "Replicate it."),
    journey: "shorten",
  };
  add({ type: "curve-ball", ball: failure, effects: [{ type: "down", target: "postgres" }] });
  await vi.advanceTimersByTimeAsync(1000);
  const first = await nextHint(state().design, practice);
  expect(first).toMatchObject({
    item: "ball any-store",
    level: 1,
    text: expect.stringContaining("Connect PostgreSQL to PostgreSQL replica."),
  });
  if (typeof first !== "string") add(first);
  expect(await nextHint(state().design, practice)).toMatchObject({
    level: 3,
    text: expect.stringMatching(/^Replicate it\. Replicate PostgreSQL/),
  });
});

test("an edit that changes a guess shows a notice only after the interview", () => {
  const { session, state, practice } = startPractice(current);
  const draw = (text: string) => session.run("Draw", (design) => succeed(drawOnly(design, text)), null);
  draw("Browsers -> api -> postgres");
  draw("api -> redis");
  expect(state().notice).toBeNull();
  practice.close();
  session.undo();
  draw("api -> redis");
  expect(state().notice?.topic).toBe("guess-changed");
});

test("the editor stores an interviewer's route once, and undo removes it before its connections", () => {
  const { logged, session, practice, state } = startPractice(current);
  session.run("Draw", (design) => succeed(drawOn(design, "Browsers -> api -> dynamodb")), null);
  const event = { ...confirmPathEvent(state().design, "shorten"), atMs: 5, by: "interviewer", seq: 1 };
  practice.log.receive({ nowMs: 5, events: [event] });
  expect(withoutMarks(state().design).journeys.get("shorten")?.route).toEqual(event.route);
  session.undo();
  session.undo();
  practice.log.add({ type: "pause" });
  expect(state().design.edges.size).toBe(0);
  expect(lastDesign(logged().recording).journeys.get("shorten")?.route).toBeUndefined();
  expect(state().design.journeys.get("shorten")?.route).toBeUndefined();
});
