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
