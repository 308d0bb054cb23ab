import { expect, test } from "vitest";
import { diffDesigns } from "#src/core/design/change.ts";
import { startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { withText } from "#tests/support/interview/notes.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import { fetchQuestion } from "../reading/fetch-question.ts";
import type { Recording } from "../recording/recording.ts";
import { lastDesign } from "../recording/replay.ts";
import { roundOf } from "../round/interview-round.ts";
import { assessScope } from "./assess-scope.ts";
import { checkEntities } from "./data-model.ts";
import { pendingDisclosures } from "./disclosures.ts";
import { readValue } from "./read-estimates.ts";
import { reviewNotes } from "./review-notes.ts";
import { withScopeNotes } from "./scope-notes.ts";

const bare = await startCurrentRecording("ride-hailing");
const ride = { ...bare, start: withScopeNotes(bare.start, bare.question) };
const write = (text: string, recording: Recording = ride) =>
  appendSteps(recording, withText(lastDesign(recording), text));
const review = (recording: Recording) => reviewNotes(recording, roundOf(recording.events), lastDesign(recording));
const check = (recording: Recording) => appendSteps(recording, ...review(recording));
const causes = (recording: Recording) =>
  pendingDisclosures(recording, roundOf(recording.events)).map(({ cause }) => cause);
const result = (recording: Recording, id: string) =>
  assessScope(recording, roundOf(recording.events), true).find((item) => item.id === id)?.isMet;

test("untouched notes get no feedback, credit, or miss", () => {
  expect(review(ride)).toEqual([]);
  const scored = assessScope(ride, roundOf([]), true).filter(({ isMet }) => isMet !== null);
  expect(scored.map(({ id }) => id)).toEqual(["topic users", "topic load", "topic consistency"]);
});

test.each([
  ["~250k", "per second", 250_000],
  ["about 250,000 QPS.", "per second", 250_000],
  ["1M drivers / 4 s", "per second", 250_000],
  ["1M drivers every 4 seconds", "per second", 250_000],
  ["1M / 4 = 250k updates/s, so 10 shards", "per second", 250_000],
  ["250k req/s (1M / 4)", "per second", 250_000],
  ["8.64M rides a day x 3", "per second", 300],
  ["3 * (8.64M / 86400)", "per second", 300],
  ["1M * 100 bytes per driver", "bytes", 1e8],
  ["100MB, fits in memory", "bytes", 1e8],
  ["100 MB, fits on 1 node", "bytes", 1e8],
  ["100 MB -> 1 Redis node", "bytes", 1e8],
  ["700 peak, 230 average", "per second", 700],
  ["230 avg, 700 peak", "per second", 700],
  [" 75%", "count", 75],
  ["1000 * 75%", "count", 750],
  ["4-9 TB", "bytes", 6e12],
  ["250 GB to 1 TB", "bytes", 5e11],
  ["between 100k and 400k/s", "per second", 200_000],
  ["1M / 4 = 100–400k updates/s", "per second", 200_000],
  ["900 - 1.6k", "per second", 1200],
  ["700 - 600", "per second", 100],
  ["700-600", "per second", null],
  ["1M /", "per second", null],
] as const)("reads the estimate “%s”", (text, unit, value) => {
  expect(readValue(text, unit)).toBe(value);
});

test.each([
  ["# Estimation\nlocation updates/s = 200k", "number updates", true],
  ["Estimates\n- Peak location updates per second:\n- 1M / 4", "number updates", true],
  ["Estimates\n- Peak location updates per second: 4k", "number updates", false],
  ["Estimates\nRide requests per day: 20M", "number requests", null],
  ["Functional requirements:\n1. riders see a price\n2. book a trip", "features", true],
  ["Requirements\n- Hail a cab", "features", null],
  ["**Entities**\n* Ride - id, fare\n* Driver(id), Rider(id)", "entities keys", true],
  ["Entities: Ride, Driver", "entities keys", null],
  ["Entities: Trip, Driver, Location", "entities listed", true],
  ["Entities\nUser: password, name", "entities listed", false],
  ["API\npost /fare-estimates\nBook: POST /rides\n`updateLocation(lat, lng)`", "api journeys", true],
  ["API\nGET /fare\nPOST /rides", "api journeys", false],
  ["API\nGET /fare\nPOST /rides\na socket for pings", "api journeys", null],
  ["API\nGET /createRide?to=", "api writes", false],
  ["API\nGET /rides/:id\nGET /settings\nPOST /rides", "api writes", true],
  ["POST /rides", "api journeys", undefined],
])("for the note %j, “%s” is %s", (text, id, isMet) => {
  expect(result(write(text), id)).toBe(isMet);
});

test("names the entities that the notes lack, even if another entity's name is a hint for their store", async () => {
  const photos = write("Entities\nUser: password, name", await startCurrentRecording("photo-sharing"));
  expect(checkEntities(lastDesign(photos), photos.question)?.evidence).toContain("Photo and PhotoFile");
});

const [wrong, right] = ["Estimates\nLocation updates: 4k", "Estimates\nLocation updates: 250k"];

test("the first checked estimate counts, and feedback isn't repeated", () => {
  const text = expect.stringContaining("1 million drivers ÷ 4 s");
  expect(review(write(wrong))).toMatchObject([{ type: "number", value: 4000 }, { text }]);
  expect(result(check(write(right, check(write(wrong)))), "number updates")).toBe(false);
  expect(review(check(write(`${wrong}\nAPI\nGET /fare`)))).toEqual([]);
});

test("an unreadable estimate doesn't use up the attempt", () => {
  const unreadable = write("Estimates\nLocation updates: 1M /");
  expect(review(unreadable)).toMatchObject([{ text: expect.stringContaining("can't read") }]);
  expect(result(write(right, check(unreadable)), "number updates")).toBe(true);
});

test("an unreadable estimate is not assessed, and the blank ones are still skipped", () => {
  const recording = write("Estimates\n- Peak location updates per second: a few hundred thousand");
  const estimates = assessScope(recording, roundOf(recording.events), true).filter(({ phase }) => phase === "numbers");
  expect(estimates.map(({ isMet, isSkipped }) => [isMet, isSkipped])).toEqual([
    [null, false],
    [null, true],
    [null, true],
  ]);
});

test.each([
  ["ticket-booking", "GET /shows/:id/seats\nPOST /holds\nPOST /bookings"],
  ["photo-sharing", "POST /photos\nGET /users/{id}/photos\nGET /media/{key}"],
])("matches the REST resources of %s to its journeys", async (id, api) => {
  const bare = await startCurrentRecording(id);
  const question = (await fetchQuestion(id)) ?? bare.question;
  expect(result(write(`API\n${api}`, { ...bare, question }), "api journeys")).toBe(true);
});

test("names the feature that the notes lack, and the endpoint to add", async () => {
  const bare = await startCurrentRecording("photo-sharing");
  const question = (await fetchQuestion("photo-sharing")) ?? bare.question;
  const checkOf = (text: string, id: string) =>
    assessScope(write(text, { ...bare, question }), roundOf([]), true).find((item) => item.id === id);
  expect(checkOf("Requirements\n- Upload a photo\n- Open a profile", "features")).toMatchObject({
    isMet: true,
    title: expect.stringContaining("at least half"),
    evidence: "Your requirements match 2 of the 3 main features, but not “Load a photo”.",
  });
  expect(checkOf("API\nPOST /photos\nGET /users/{id}/photos", "api journeys")?.advice).toBe(
    "Add an endpoint for “Load a photo”. The model answer uses GET /media/{objectKey}/{size}.",
  );
});

test("shows the model API if it can't read the candidate's", async () => {
  const bare = await startCurrentRecording("collaborative-editor");
  const question = (await fetchQuestion("collaborative-editor")) ?? bare.question;
  const notes = write("API\nWS /docs/{docId}\nSEND insert, delete, updateCursor", { ...bare, question });
  const check = assessScope(notes, roundOf(notes.events), true).find(({ id }) => id === "api journeys");
  expect(check).toMatchObject({ isMet: null, evidence: expect.stringContaining("EVENT edit, ") });
});

test("a rate counts only if it was written before the design showed it", () => {
  const rates = { type: "design", label: "", cause: "rates", change: diffDesigns(ride.start, ride.start) } as const;
  expect(causes(check(write(right)))).toEqual([]);
  expect(causes(appendSteps(ride, { type: "phase", phase: "draw" }))).toEqual(["rates"]);
  expect(result(appendSteps(write(right), rates), "number updates")).toBe(true);
  expect(result(check(write(right, appendSteps(ride, rates))), "number updates")).toBeNull();
});

test("a fact adds its SLOs to the design, and no note", () => {
  const recording = appendSteps(bare, { type: "topic", topic: "latency" });
  const design = pendingDisclosures(recording, roundOf(recording.events))[0]?.apply(bare.start);
  expect(design?.journeys.get("location")?.latencyTargets).toEqual([{ percentile: 99, ms: 200 }]);
  expect(design?.annotations.size).toBe(0);
});

test("a key fact must come before a data store is added, unless a person leads", () => {
  const ask = { type: "topic", topic: "load" } as const;
  const drawn = { ...ride.start, nodes: new Map(ride.start.nodes).set("db", { id: "db", kind: "object-storage" }) };
  expect(result(appendSteps(ride, ask, drawn), "topic load")).toBe(true);
  expect(result(appendSteps(ride, drawn, ask), "topic load")).toBe(false);
  expect(result(appendSteps(ride, { type: "lead", isLed: true }), "topic load")).toBeNull();
});

test("answers count from messages and the inspector, and a recording can get its notes in Scope", () => {
  const answered = appendSteps(
    { ...bare, requiresEstimates: true, addsNotes: true },
    { type: "message", item: "number updates", text: "1M / 4" },
    { type: "number", number: "requests", value: 700 },
    {
      ...bare.start,
      entities: new Map([["a", { id: "a", name: "Ride", key: "id" }]]),
      endpoints: new Map([["b", { id: "b", method: "GET", path: "/x", journey: "request" }]]),
    },
  );
  const ids = ["number updates", "number requests", "number memory", "entities keys", "api writes"];
  expect(ids.map((id) => result(answered, id))).toEqual([true, true, false, true, false]);
  expect(causes(answered)).toEqual(["notes"]);
});
