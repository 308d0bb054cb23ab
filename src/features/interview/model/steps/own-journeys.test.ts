import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { drawOn } from "#tests/support/interview/confirm.ts";
import { withText } from "#tests/support/interview/notes.ts";
import { appendSteps, startRecording } from "#tests/support/interview/recording.ts";
import { evaluateDesign } from "../evaluation/evaluate-design.ts";
import { openSketch, promptQuestion } from "../questions/prompt-question.ts";
import { isCandidateCopy, isOwnPrompt, type Question } from "../questions/question.ts";
import { loadInitialDesign, loadSpec } from "../questions/question-designs.ts";
import { readQuestion } from "../reading/read-question.ts";
import { printRecording, type Recording } from "../recording/recording.ts";
import { disclosedQuestion } from "../room/disclosed-question.ts";
import type { InterviewEventData } from "../round/events.ts";
import { roundOf } from "../round/interview-round.ts";
import { pendingDisclosures } from "./disclosures.ts";
import { guessTraffic, setSender, withTraffic } from "./own-journeys.ts";

const questionOf = (prompt: string): Question => ({ ...promptQuestion("Own", prompt), ...openSketch });
const withGuesses = (prompt: string): Question => withTraffic(questionOf(prompt), guessTraffic(questionOf(prompt)));
const journeysIn = (prompt: string) => [...guessTraffic(questionOf(prompt)).journeys.values()];
const sendersOf = (design: Design) => [...design.journeys.values()].map(({ source }) => nodeName(design, source));

async function recordingOf(question: Question): Promise<Recording> {
  return { ...(await startRecording()), question, start: await loadInitialDesign(question) };
}

const bikes =
  "Design a city bike-share. We have 50,000 bikes. Each bike reports its location every 10 seconds. Riders search for nearby bikes 2,000 times per second and unlock 500k bikes per day. Unlocking must take under 1 s at p99, and a bike is never rented twice.";

test("each rate in a prompt becomes one guessed row, from the subject of its sentence", () => {
  const guessed = { ratePerSecond: "prompt" };
  const latencyTargets = [{ percentile: 99, ms: 1000 }];
  expect(journeysIn(bikes)).toMatchObject([
    { name: "Bike reports its location", source: "bikes", operation: "write", ratePerSecond: 5000, guessed },
    { name: "Riders search for nearby bikes", source: "riders", operation: "read", ratePerSecond: 2000, guessed },
    { name: "Unlock bikes", source: "riders", operation: "write", ratePerSecond: 5.787, latencyTargets, guessed },
  ]);
});

test("the rows reach the services that are drawn for them", async () => {
  const question = withGuesses(bikes);
  const text = `Riders -> API gateway -> Search service, Rental service
    Bikes -> MQTT broker -> Location worker -> Geo index (redis)
    Search service -> Geo index
    Rental service -> Rentals DB (postgres), Stripe`;
  const design = drawOn(await loadInitialDesign(question), text);
  const { paths } = evaluateDesign({ design, question, spec: await loadSpec(question) });
  const names = ["Location worker", "Search service", "Rental service"];
  const services = paths.map(({ nodes, laterNodes }) =>
    [...nodes, ...laterNodes].map((id) => nodeName(design, id)).filter((name) => names.includes(name)),
  );
  expect(services).toEqual(names.map((name) => [name]));
});

test("a remote candidate receives the rates only after Scope, or if the interviewer sends them", async () => {
  const started = await recordingOf(withGuesses(bikes));
  function receivedAfter(...events: readonly InterviewEventData[]): string {
    const recording = appendSteps(started, ...events);
    return printRecording({ ...recording, question: disclosedQuestion(recording, roundOf(recording.events)) });
  }
  expect(receivedAfter()).not.toMatch(/5,?000\b|5\.7|ratePerSecond|latencyTargets/);
  expect(receivedAfter({ type: "topic", topic: "load" })).toMatch(/Bike reports its location: 5,000\sreq\/s at peak/);
  expect(receivedAfter({ type: "phase", phase: "draw" })).toContain('"ratePerSecond":5000');
});

test("any prompt gives a valid question that still counts as an own prompt", async () => {
  const word = fc.constantFrom(
    ..."Each riders Users bike 5k 2,000 per/s every 10 seconds and , . é 日本 own-1".split(" "),
  );
  const prompts = fc.array(fc.oneof(word, fc.constant("40 per second")), { minLength: 1, maxLength: 30 });
  await fc.assert(
    fc.property(prompts, (words) => {
      const question = withGuesses(words.join(" "));
      expect(readQuestion(JSON.stringify(question))).toMatchObject({ ok: true });
      expect([isOwnPrompt(question), isCandidateCopy(question)]).toEqual([true, false]);
    }),
  );
});

test("a row moves to the client with the typed name, and a client that sends nothing goes away", () => {
  const move = (name: string) => valueOrNull(setSender(guessTraffic(questionOf(bikes)), { id: "own-1", name }));
  expect([...(move("riders ")?.nodes.keys() ?? [])]).toEqual(["riders"]);
  expect(sendersOf(move("Docks") ?? expect.fail("The edit was rejected"))).toEqual(["Docks", "Riders", "Riders"]);
});

test("a running interview without journeys gets the prompt's, and none from the candidate's notes", async () => {
  const started = await recordingOf(questionOf(bikes));
  const design = withText(started.start, "Requirements\n- Riders unlock a bike\n- Riders report damage, 70/s");
  const recording = appendSteps(started, design, { type: "phase", phase: "draw" });
  const disclosed = pendingDisclosures(recording, roundOf(recording.events)).reduce(
    (each, { apply }) => apply(each),
    design,
  );
  expect([...disclosed.journeys.values()].map(({ ratePerSecond }) => ratePerSecond)).toEqual([5000, 2000, 5.787]);
});

const bloodBank =
  "Design a blood bank. Hospitals make 3,000 inventory lookups per second and 50 orders per second. Donors book 200 appointments per second. Inventory lookups must return within 200 ms at p95.";

test.each([
  [bloodBank, ["Hospitals", "Hospitals", "Donors"]],
  ["Lift gates scan 4,000 passes per second. Skiers buy 20 passes per second.", ["Lift gates", "Skiers"]],
  ["20,000 fridges each report a temperature every 10 seconds.", ["Fridges"]],
  ["Design a tracker for 50k buses that send 2 positions every 5 s.", ["Buses"]],
  ["Checkout handles 500 orders per second. The app sends push alerts 20 times per second.", ["Users", "Users"]],
  ["Drivers send 90 pings per second. Searches peak at 500 per second.", ["Drivers", "Users"]],
])("the sender is the subject, or else Users: %s", (prompt, senders) => {
  expect(sendersOf(guessTraffic(questionOf(prompt)))).toEqual(senders);
});

const lifts = "Gates scan 4,000 passes per second. Skiers buy 20 passes per second.";

test.each([
  [bloodBank, ["p95 200", "", ""]],
  [lifts.replace(".", " and must open within 300 ms."), ["p99 300", ""]],
  [`${lifts} Keep p99 under 80 ms.`, ["p99 80", "p99 80"]],
  [`${lifts} The motor takes 900 ms.`, ["", ""]],
])("a latency target goes to the feature that it's about: %s", (prompt, slos) => {
  expect(
    journeysIn(prompt).map(({ latencyTargets = [] }) =>
      latencyTargets.map(({ percentile, ms }) => `p${percentile} ${ms}`).join(),
    ),
  ).toEqual(slos);
});

const ratesIn = (prompt: string) =>
  journeysIn(prompt).map(({ name, ratePerSecond = 0 }) => `${name} ${Math.round(ratePerSecond)}`);

test.each([
  ["20,000 fridges each report a temperature every 10 seconds.", ["Fridges report a temperature 2000"]],
  ["Design a tracker for 50k buses that send 2 positions every 5 s.", ["Buses that send positions 20000"]],
  ["Each of 600 meters uploads 3 readings per minute.", ["Meters uploads readings 30"]],
  ["900 vans each report every 30 seconds to a server in 2 regions.", ["Vans report 30"]],
  ["Design a shop.\n- 500 searches per second\n- 20 orders per second", ["Searches 500", "Orders 20"]],
  ["Our 300 resorts scan 4,000 passes per second.", ["Our resorts scan passes 4000"]],
  ["Design a link shortener with 8.64 million redirects a day.", ["Redirects 100"]],
  ["Design a link shortener that handles 10,000 requests per second.", ["Read data 9000", "Write data 1000"]],
  ["Design a wiki. The peak is 2k QPS.", ["Read data 1800", "Write data 200"]],
  ["Clients load 500 pages/s and post 600 edits per minute.", ["Clients load pages 500", "Post edits 10"]],
])("a prompt's rates become journeys: %s", (prompt, rates) => {
  expect(ratesIn(prompt)).toEqual(rates);
});

test.each([
  "It stores 5000 TB per day.",
  "The budget is $90,000 per month.",
  "Users send 40 messages per day.",
  "Each driver sends 15 updates per minute.",
  "Allow 100 requests per minute per user.",
  "Keep 2 replicas in a second region.",
  "Drivers report every 4 seconds.",
])("an amount that isn't the system's traffic is ignored: %s", (prompt) => {
  expect(ratesIn(prompt)).toEqual(["Read data 100", "Write data 100"]);
});

test.each([
  ["Pages load within 1.5 seconds.", { latencyTargets: [{ percentile: 99, ms: 1500 }] }],
  ["Keep a p99.9 of 2 s.", { latencyTargets: [{ percentile: 99.9, ms: 2000 }] }],
  ["Aim for 250 ms at p95.", { latencyTargets: [{ percentile: 95, ms: 250 }] }],
  ["It needs 99.99% uptime.", { availabilityTarget: 0.9999 }],
])("an SLO that names no feature applies to all: %s", (prompt, slo) => {
  expect(journeysIn(prompt)).toMatchObject([slo, slo]);
});

test("an availability target goes to the feature that it's about", () => {
  const prompt = bloodBank.replace(/\.$/, ", with 99.95% availability. 90% of orders are urgent.");
  const targets = journeysIn(prompt).map(({ availabilityTarget }) => availabilityTarget);
  expect(targets).toEqual([0.9995, undefined, undefined]);
});

test("a general SLO doesn't replace a feature's own", () => {
  const prompt = bloodBank.replace(/\.$/, ", with 99.95% availability. We need 99.9% uptime.");
  const targets = journeysIn(prompt).map(({ availabilityTarget }) => availabilityTarget);
  expect(targets).toEqual([0.9995, 0.999, 0.999]);
});

const exams =
  "Design an exam platform. On exam morning 600,000 students sit a paper. Students open exam papers at 2,000 per second, and each student's browser autosaves answers every 20 seconds. Markers submit 300 marks per second. We need 99.99% availability during exams.";
const examRates = [
  "Students open exam papers 2000",
  "Student's browser autosaves answers 30000",
  "Markers submit marks 300",
];

test.each([
  [exams, examRates],
  ["We have 8.64M daily active users. Users send 40 messages per day.", ["Users send messages 4000"]],
  ["Design dispatch for 6,000 drivers. Each driver sends 15 updates per minute.", ["Driver sends updates 1500"]],
  ["We have 6,000 drivers. Each rider sends 15 updates per minute.", ["Read data 100", "Write data 100"]],
  ["We have 6,000 drivers. Drivers can wait a minute.", ["Read data 100", "Write data 100"]],
])("one sender's rate is multiplied by the number of those senders: %s", (prompt, rates) => {
  expect(ratesIn(prompt)).toEqual(rates);
});

test("the period in which an SLO applies names no feature", () => {
  const targets = journeysIn(exams).map(({ availabilityTarget }) => availabilityTarget);
  expect(targets).toEqual([0.9999, 0.9999, 0.9999]);
});
