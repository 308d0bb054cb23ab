import { expect, test } from "vitest";
import { confirmAllPaths, drawOn, startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { eventsFor, outcomesOf, recoveryOf } from "#tests/support/interview/failures.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import { drawSketch } from "#tests/support/interview/sketches.ts";
import { specOf } from "../recording/recording.ts";
import { lastDesign } from "../recording/replay.ts";
import { roundOf } from "../round/interview-round.ts";
import { prepareFailure } from "./prepare-curveballs.ts";
import { nextCurveballs, type PreparedCurveball } from "./throw-curveball.ts";

const text = `Riders -> API gateway -> Ride service -> Google Maps, Rides DB with a standby
Drivers -> API gateway -> Location service -> Redis geo index
Ride service ~> Match queue -> Matching service (worker)
Matching service -> Redis geo index, Driver lock (cache), Rides DB, FCM`;
const started = await startCurrentRecording("ride-hailing");
const recording = confirmAllPaths(appendSteps(started, drawSketch(text, started.start)));
const request = { design: lastDesign(recording), question: recording.question, spec: specOf(recording) };
const events = eventsFor(request);
const eventOf = (id: string) => events.find(({ curveball }) => curveball.id === id) ?? expect.unreachable();
const idsOf = (some: readonly PreparedCurveball[]) => some.map(({ curveball }) => curveball.id);

test.each([
  ["lock-down", "stalls", /^Now Driver lock goes down\. What happens to “Request a ride”, as you drew it\?$/],
  ["slow-maps", "slow", /SLO is 1\ss\. What happens to “Get a fare estimate”/],
])("%s: the prediction is %s, and the check fails for the same reason", (id, outcome, asks) => {
  const event = eventOf(id);
  const { holds, found } = recoveryOf(request, event);
  expect(event.prediction?.text).toMatch(asks);
  expect([outcomesOf(event)[0], holds, `${found}.`]).toEqual([outcome, false, event.prediction?.worked]);
});

test.each([
  ["lock-down", "Driver lock -> Lock replica", true],
  ["lock-down", "Driver lock with a replica", true],
  ["lock-down", "Matching service -> ZooKeeper: fallback", false],
  ["lock-down", "Spare lock (cache)", false],
  ["lock-down", "Matching service -> Driver lock: optional", false],
  ["slow-maps", "Ride service -> Mapbox", true],
  ["slow-maps", "Ride service -> Route cache", true],
  ["slow-maps", "Ride service x50", false],
])("%s is repaired by `%s`: %s", (id, edit, holds) => {
  const result = recoveryOf(request, eventOf(id), drawOn(request.design, edit));
  expect(result.holds, result.found).toBe(holds);
});

test.each([
  ["lock-down", "Driver lock (cache)", "Offer lock (cache)", false],
  ["lock-down", "Driver lock (cache)", "ZooKeeper", true],
  ["lock-down", "Driver lock (cache), ", "", false],
  ["slow-maps", "Google Maps, ", "", false],
])("%s is repaired by replacing `%s` with `%s`: %s", (id, from, to, holds) => {
  const result = recoveryOf(request, eventOf(id), drawSketch(text.replace(from, to), request.spec));
  expect(result.holds, result.found).toBe(holds);
});

test("generic failures replace the events whose roles the design lacks", () => {
  const design = drawSketch("Riders, Drivers -> load balancer -> API -> Cassandra", request.spec);
  expect(idsOf(eventsFor({ ...request, design })).slice(0, 3)).toEqual(["any-store", "any-slow", "storm"]);
});

const live = { ...roundOf([]), isLed: true };

test("a solo interview gets the fair failures, least seen first, and no surge or new requirement", () => {
  const solo = (seenCurveballs: readonly string[]) =>
    idsOf(nextCurveballs(events, roundOf([]), { seenCurveballs, seenQuestions: [] }));
  expect(solo([])).toEqual(["lock-down", "slow-maps"]);
  expect(solo(["lock-down"])).toEqual(["slow-maps", "lock-down"]);
});

test("a second live attempt gets three failures that the first didn't have", () => {
  const mainEvents = (seenCurveballs: readonly string[]) =>
    nextCurveballs(events, live, { seenCurveballs, seenQuestions: [] }).slice(0, 3);
  const first = mainEvents([]);
  expect(idsOf(first)).toEqual(["lock-down", "slow-maps", "storm"]);
  const second = mainEvents(idsOf(first));
  expect(second.filter((event) => event.prediction !== null && !first.includes(event))).toHaveLength(3);
});

test("an interviewer can take down a whole replicated database", () => {
  const event = prepareFailure({ ...request, nodeId: "rides-db", type: "down" }) ?? expect.unreachable();
  expect([event.curveball.says, outcomesOf(event)]).toEqual(["All of Rides DB goes down.", ["fails"]]);
});

test("a curveball without a journey has its own pass criteria", () => {
  const holdsWith = (atLeast: number) => {
    const expects = [{ type: "figure", figure: "answered", journey: "estimate", atLeast }] as const;
    const curveball = { id: "old", phase: "break", says: "Maps is flaky.", expects } as const;
    const effects = [{ type: "errors", target: "google-maps", amount: 0.3 }] as const;
    return recoveryOf(request, { curveball, effects, prediction: null }).holds;
  };
  expect([0.5, 0.9].map(holdsWith)).toEqual([true, false]);
});
