import { expect, test } from "vitest";
import type { Design, Journey } from "#src/core/design/document.ts";
import { drawOn } from "#tests/support/interview/confirm.ts";
import { withText } from "#tests/support/interview/notes.ts";
import { promptQuestion } from "../questions/prompt-question.ts";
import { loadInitialDesign } from "../questions/question-designs.ts";
import { roundOf } from "../round/interview-round.ts";
import { setFeatureJourney, unansweredJourneys, withFeatureJourneys } from "./own-journeys.ts";

const blank = await loadInitialDesign(promptQuestion("Lockers", "Design parcel lockers."));
const round = roundOf([]);
const names = ({ journeys }: Design) => [...journeys.values()].map(({ name }) => name);
const notes = `Requirements
- Courier deposits a parcel
- Users should be able to find available lockers.
- p99 under 200 ms
Out of scope:
- Returns
Estimates
Deposits: 864k/day * 3`;

test("features become journeys at their estimated rates, but SLOs and non-goals don't", () => {
  expect(unansweredJourneys(withText(blank, notes), round, [])).toMatchObject([
    { name: "Courier deposits a parcel", operation: "write", ratePerSecond: 30 },
    { name: "Find available lockers", operation: "read" },
  ]);
});

test("a feature that the interviewer ruled out isn't added", () => {
  const text = "“Find available lockers” isn't a request.";
  const events = [{ type: "message", text, by: "interviewer", atMs: 0, seq: 1 }] as const;
  expect(names(withFeatureJourneys(withText(blank, notes), round, events))).toEqual(["Courier deposits a parcel"]);
});

test("a design without notes reads and writes, until a feature replaces that", () => {
  const design = withText(withFeatureJourneys(blank, round, []), notes);
  expect(names(design)).toEqual(["Read data", "Write data"]);
  const [journey] = unansweredJourneys(design, round, []);
  const answered = journey && setFeatureJourney(design, { journey, round });
  expect(answered?.ok && names(answered.value)).toEqual(["Courier deposits a parcel"]);
});

const liftNotes = "Requirements\n- Scan a pass at a gate\n- Buy a pass\n- Check lift wait times";
const lifts = `Users -> API gateway -> Wait time service, Purchase service
Lift gates 4000/s -> Scan service -> Pass DB
Scan service -> kafka -> Wait time worker`;
const senders = (journeys: Iterable<Journey>) => [...journeys].map(({ source }) => source);

test("a feature starts at the client whose services are named for it, and replaces that client's typed rate", () => {
  const design = drawOn(withFeatureJourneys(withText(blank, liftNotes), round, []), lifts);
  const journeys = unansweredJourneys(design, round, []);
  expect(senders(journeys)).toEqual(["lift-gates", "users", "users"]);
  const answered = journeys[0] && setFeatureJourney(design, { journey: journeys[0], round });
  expect(answered?.ok && senders(answered.value.journeys.values())).toEqual(["lift-gates", "users", "users"]);
});

test.each([
  ["writes at a peak of 4,000 req/s.", ["lift-gates", "users", "users"]],
  ["writes at a peak of 4,000 req/s from Users.", ["users", "users"]],
])("a client that's drawn after the answer “%s” leaves open: %j", (answer, open) => {
  const design = drawOn(withFeatureJourneys(withText(blank, liftNotes), round, []), lifts);
  const text = `“Scan a pass at a gate” ${answer}`;
  const events = [{ type: "message", text, by: "candidate", atMs: 0, seq: 1 }] as const;
  expect(senders(unansweredJourneys(design, round, events))).toEqual(open);
});

test("a feature takes the rate that the prompt gives for it, unless the notes estimate it", () => {
  const prompt =
    "Design passes for 300 resorts. Gates scan 4,000 passes per second at peak and must open within 300 ms. Skiers buy 200 passes per second and check lift wait times 10k times per second.";
  const rates = (text: string) =>
    unansweredJourneys(withText(blank, text), round, [], prompt).map(({ ratePerSecond }) => ratePerSecond);
  expect(rates(liftNotes)).toEqual([4000, 200, 10_000]);
  expect(rates(`${liftNotes}\nEstimates\nBuys: 50/s`)).toEqual([4000, 50, 10_000]);
});

test("a component without a type becomes a client if it sends a feature's requests", () => {
  const design = drawOn(withText(blank, liftNotes), lifts.replace(" 4000/s", ""));
  expect(design.nodes.get("lift-gates")?.kind).toBe("undecided");
  expect(withFeatureJourneys(design, round, []).nodes.get("lift-gates")?.kind).toBe("client");
});

test("only an answer moves a stored journey to another client", () => {
  const design = drawOn(withFeatureJourneys(withText(blank, liftNotes), round, []), lifts.replace(" 4000/s", ""));
  expect(senders(withFeatureJourneys(design, round, []).journeys.values())).toEqual(["users", "users", "users"]);
});

const bloodBank =
  "Design a blood bank. Hospitals make 3,000 inventory lookups per second and 50 orders per second. Donors book 200 appointments per second. Inventory lookups must return within 200 ms at p95.";

test("without listed features, the prompt's rates become journeys, and an answer keeps the others", () => {
  const design = withFeatureJourneys(blank, round, [], bloodBank);
  const journeys = [...design.journeys.values()];
  expect(journeys).toMatchObject([
    { name: "Hospitals make inventory lookups", operation: "read", ratePerSecond: 3000 },
    { name: "Orders", operation: "write", ratePerSecond: 50 },
    { name: "Donors book appointments", operation: "write", ratePerSecond: 200 },
  ]);
  const answered = journeys[0] && setFeatureJourney(design, { journey: journeys[0], round, prompt: bloodBank });
  expect(answered?.ok && names(answered.value)).toEqual(names(design));
});

test.each([
  [bloodBank, "", ["p95 200", "", ""]],
  [
    "Gates scan 4,000 passes per second and must open within 300 ms. Skiers buy passes.",
    liftNotes,
    ["p99 300", "", ""],
  ],
  ["Design ski passes. Keep p99 under 80 ms.", liftNotes, ["p99 80", "p99 80", "p99 80"]],
  ["Design ski passes. The motor takes 900 ms.", liftNotes, ["", "", ""]],
])("a latency target goes to the feature that it's about: %s", (prompt, text, slos) => {
  const journeys = unansweredJourneys(text ? withText(blank, text) : blank, round, [], prompt);
  expect(
    journeys.map(({ latencyTargets = [] }) =>
      latencyTargets.map(({ percentile, ms }) => `p${percentile} ${ms}`).join(),
    ),
  ).toEqual(slos);
});

const ratesIn = (prompt: string, design = blank) =>
  unansweredJourneys(design, round, [], prompt).map(
    ({ name, ratePerSecond = 0 }) => `${name} ${Math.round(ratePerSecond)}`,
  );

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

test("a single rate goes to the feature that it names, or else is split between all", () => {
  const design = withText(blank, "Requirements\n- Request a ride\n- Track a driver");
  expect(ratesIn("Design a ride app that serves 1,000 requests per second.", design)).toEqual([
    "Request a ride 100",
    "Track a driver 900",
  ]);
  expect(ratesIn("Tracking takes 5,000 requests per second.", design)).toEqual([
    "Request a ride 100",
    "Track a driver 5000",
  ]);
});

test.each([
  ["Pages load within 1.5 seconds.", { latencyTargets: [{ percentile: 99, ms: 1500 }] }],
  ["Keep a p99.9 of 2 s.", { latencyTargets: [{ percentile: 99.9, ms: 2000 }] }],
  ["Aim for 250 ms at p95.", { latencyTargets: [{ percentile: 95, ms: 250 }] }],
  ["It needs 99.99% uptime.", { availabilityTarget: 0.9999 }],
])("an SLO that names no feature applies to all: %s", (prompt, slo) => {
  expect(unansweredJourneys(blank, round, [], prompt)).toMatchObject([slo, slo]);
});

test("an availability target goes to the feature that it's about", () => {
  const prompt = bloodBank.replace(/\.$/, ", with 99.95% availability. 90% of orders are urgent.");
  const targets = unansweredJourneys(blank, round, [], prompt).map(({ availabilityTarget }) => availabilityTarget);
  expect(targets).toEqual([0.9995, undefined, undefined]);
});

test("a general SLO doesn't replace a feature's own", () => {
  const prompt = bloodBank.replace(/\.$/, ", with 99.95% availability. We need 99.9% uptime.");
  const targets = unansweredJourneys(blank, round, [], prompt).map(({ availabilityTarget }) => availabilityTarget);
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
  const targets = unansweredJourneys(blank, round, [], exams).map(({ availabilityTarget }) => availabilityTarget);
  expect(targets).toEqual([0.9999, 0.9999, 0.9999]);
});

test("a listed feature has its own rate, and adds to the prompt's features", () => {
  const design = withText(blank, "Requirements\n- Students appeal a grade, 70/s");
  expect(ratesIn(exams, design)).toEqual(["Students appeal a grade 70", ...examRates]);
});

test("a note that rewords a stored journey doesn't add its traffic again", () => {
  const stored = withFeatureJourneys(blank, round, [], exams);
  const design = withText(stored, "Requirements\n- Open a paper\n- Submit marks");
  expect(names(withFeatureJourneys(design, round, [], exams))).toEqual(names(stored));
});
