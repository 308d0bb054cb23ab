import { expect, test } from "vitest";
import { edgesTo } from "#src/core/design/queries.ts";
import { appendDrawing, confirmAllPaths, startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { questionOf } from "#tests/support/interview/questions.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import { drawSketch, scoreDesign } from "#tests/support/interview/sketches.ts";
import type { Question } from "../../questions/question.ts";
import { loadSpec } from "../../questions/question-designs.ts";
import { placementId } from "../../questions/question-entities.ts";
import { readQuestion } from "../../reading/read-question.ts";
import type { Recording } from "../../recording/recording.ts";
import { lastDesign } from "../../recording/replay.ts";
import { eventsOf } from "../../round/events.ts";
import { roundOf } from "../../round/interview-round.ts";
import { joinRoute } from "../../routes/correct-route.ts";
import { listPlacements } from "../confirmations.ts";

async function judge(given: string | Question, text: string) {
  const question = typeof given === "string" ? await questionOf(given) : given;
  const spec = await loadSpec(question);
  const { conditions, details } = scoreDesign(drawSketch(text, spec), question, spec);
  return { details, result: (id: string) => conditions.find((condition) => condition.id === id)?.result };
}

const sale = `Fans -> API gateway -> Seat map service, Booking service
  Booking service -> Seats DB, Email queue; Email queue -> Ticket mailer -> SendGrid`;
const wrongStore = `${sale}; Booking service -> Stripe
  Ticket mailer -> Email templates (redis): read template
  Seat map service -> Email templates`;

test("fails a read of a store that holds other data, and says that the placement is a suggestion", async () => {
  const { result, details } = await judge("ticket-booking", wrongStore);
  expect(result("answered-browse")).toMatchObject({
    holds: false,
    found: "“View the seat map” reads only Email templates, and the seat statuses are in Seats DB",
  });
  expect(details).toContain("The bookings live in: Seats DB (suggested)");
});

test("takes a line with holds as the answer, but still needs a write to that store", async () => {
  const text = `${sale}; Booking service -> Stripe; Seat map service -> Falcon (redis)\nFalcon holds ShowSeat`;
  const unfilled = await judge("ticket-booking", text);
  expect(unfilled.details).toContain("The seat statuses live in: Falcon\n");
  expect(unfilled.result("answered-browse")?.found).toContain("reads Falcon, and nothing sends it the seat statuses");
  const filled = await judge("ticket-booking", `${text}\nBooking service -> Falcon`);
  expect(filled.result("answered-browse")?.holds).toBe(true);
});

test.each([
  ["Payment queue -> Stripe", false],
  ["Payment queue -> Payment worker -> Stripe, Seats DB", true],
  ["Payment queue -> Stripe ~> Webhook handler -> Seats DB", true],
])("decides whether a queued payment's result is stored with %s: %s", async (line, holds) => {
  const text = `${sale}; Seat map service -> Seats DB; Booking service -> Payment queue\n${line}`;
  expect((await judge("ticket-booking", text)).result("answered-pay")?.holds).toBe(holds);
});

test("names the cache and the store behind it as a read's source, not the CDN", async () => {
  const text = `Fans -> cdn -> api gateway -> Seat map service, Booking service
    Seat map service -> Seat map cache, Bookings postgres; Booking service -> Bookings postgres, Stripe`;
  const { result } = await judge("ticket-booking", text);
  expect(result("answered-browse")?.found).toBe(
    "The seat statuses come from Seat map cache, and from Bookings Postgres on a miss",
  );
  expect(result("map-offloaded")?.found).toMatch(/only some requests reach Bookings Postgres \([\d,]+.req\/s\)$/);
});

test("fails a delivery that nothing triggers", async () => {
  const text = "Fans -> lb -> Booking service -> Seats DB, Stripe; Ticket mailer (service) -> SendGrid";
  const { result } = await judge("ticket-booking", text);
  expect(result("answered-pay")?.found).toBe("Nothing delivers the bookings to SendGrid");
});

test("fails an unsuitable store, which still serves its data", async () => {
  const { result } = await judge("url-shortener", "Browsers -> lb -> api -> redis");
  expect(result("suitable-stores")).toMatchObject({ holds: false, found: expect.stringContaining("only in Redis") });
  expect(result("answered-redirect")).toMatchObject({ holds: true, found: "The links come from Redis" });
});

test("names the stage that doesn't write to the store, and not the unrelated stores that it uses", async () => {
  const text = `"Other teams", "Support" -> lb -> API -> delivery log cassandra
API -> queue -> Sender worker -> Prefs cache, twilio`;
  expect((await judge("notifications", text)).details).toContain(
    "and nothing sends it the delivery statuses from Sender worker",
  );
});

test("judges a question file that has `data` instead of `entities`", async () => {
  const { entities: _, ...question } = await questionOf("url-shortener");
  const data = [{ id: "link", name: "links", producedBy: ["shorten"], neededBy: ["redirect"], role: "link-store" }];
  const read = readQuestion(JSON.stringify({ ...question, data }));
  if (!read.ok) throw new Error(read.problem[0]?.message);
  const text = "Browsers -> lb -> shorten service -> cassandra; lb -> redirect service -> redis";
  expect((await judge(read.value, text)).result("answered-redirect")?.holds).toBe(false);
  const fixed = await judge(read.value, `${text}, cassandra`);
  expect(fixed.result("answered-redirect")?.holds).toBe(true);
});

test("keeps the candidate's choice of store until another store is drawn", async () => {
  const holdersOf = (recording: Recording) =>
    listPlacements(recording, lastDesign(recording), roundOf(recording.events)).map(({ holders }) => holders);
  const started = await startCurrentRecording("url-shortener");
  const drawn = confirmAllPaths(appendDrawing(started, "Browsers -> api -> redis, cassandra"));
  const among = [...lastDesign(drawn).nodes.keys()];
  const chosen = appendSteps(drawn, { type: "role", role: "link-store", nodes: ["redis"], among });
  expect([holdersOf(drawn), holdersOf(chosen)]).toEqual([[["cassandra"]], [["redis"]]]);
  expect(holdersOf(appendDrawing(chosen, "api -> memcached"))).toEqual([["cassandra"]]);
});

const keyedLinks = `Browsers -> lb -> Create service, Redirect service; Redirect service -> Cassandra
Create service -> Archive (postgres), Spare codes (postgres)
Archive holds Link`;

test.each([
  ["Code maker (worker) -> Spare codes, Cassandra", false],
  ["Copier (worker) -> Archive, Cassandra", true],
  ["Relay (worker) -> Spare codes, Kafka; Kafka -> Loader (worker) -> Cassandra", true],
])("decides whether a job copies the links to the reader's database with %s: %s", async (line, holds) => {
  const { result } = await judge("url-shortener", `${keyedLinks}\n${line}`);
  expect(result("answered-redirect")?.holds).toBe(holds);
});

test.each([
  ["Kafka -> Receiver (websocket gateway)", true],
  ["Kafka -> Push worker -> APNs", false],
])("decides whether a message reaches another connection server with %s: %s", async (line, holds) => {
  const text = `"Mobile and desktop apps" -> Sender (websocket gateway) -> Cassandra, Kafka\n${line}`;
  expect((await judge("chat", text)).result("delivered-across")?.holds).toBe(holds);
});

test("accepts a suggested store of a type that the candidate could have chosen", async () => {
  const { result } = await judge("chat", `"Mobile and desktop apps" -> lb -> websocket gateway -> DynamoDB`);
  expect(result("suitable-stores")?.holds).toBe(true);
});

test("lets a fleet scale the service behind it, and fill that service's cache", async () => {
  const text = "Users -> Web servers -> Cassandra, S3, Profile service; Profile service -> Profile cache";
  const { result } = await judge("photo-sharing", `${text}; Users -> CDN -> S3`);
  expect(result("any-one-profile")?.holds).toBe(true);
  expect(result("no-loose-ends")?.holds).toBe(true);
});

test("routes a read to the service that has its data, and keeps small writes out of a bucket", async () => {
  const text = `Editors -> API gateway -> Document list service -> Titles (postgres)
Editors -> Sockets (websocket gateway) -> Document service -> Operations (cassandra), S3`;
  const { result, details } = await judge("collaborative-editor", text);
  expect(result("answered-open")?.holds).toBe(true);
  expect(details).toContain("“Edit a document”: Editors, Sockets, Document service, Operations\n");
});

test("routes a real-time journey by a component's type if its name fits only other journeys", async () => {
  const text = `Editors -> lb -> Document service (websocket gateway), Sharing service
Document service -> Operations (cassandra); Sharing service -> Postgres`;
  expect((await judge("collaborative-editor", text)).result("cursors-in-memory")?.holds).toBe(true);
});

const nearbySearch = `Users -> LB -> Search service, Business service; Business service -> Business DB
  Search service -> Geo index (search-index); Business DB -> CDC indexer (worker) -> Geo index`;

test("lets an index that a change stream fills serve several derived entities", async () => {
  const { result, details } = await judge("nearby-places", nearbySearch);
  expect(result("answered-search")?.holds, details).toBe(true);
});

test("keeps each entity in its store if another store gets a replica", async () => {
  const { details } = await judge("nearby-places", `${nearbySearch}; Geo index -> Geo index replica (search-index)`);
  expect(details).toContain("The reviews live in: Business DB (suggested)");
});

const ranking = `Viewers -> LB -> View ingest (service), Top-K API (service); View ingest -> Queue -> Worker
  Worker -> Cache, Counts DB; Top-K API -> Cache, Counts DB`;

test.each([false, true])(
  "a read replica that takes over the reads moves no entity, if chosen: %s",
  async (isChosen) => {
    const drawn = confirmAllPaths(appendDrawing(await startCurrentRecording("top-k"), ranking));
    const placementOf = (recording: Recording) =>
      listPlacements(recording, lastDesign(recording), roundOf(recording.events)).at(-1) ?? expect.unreachable();
    const among = [...lastDesign(drawn).nodes.keys()];
    const choice = { type: "role", role: placementId(placementOf(drawn).entity), nodes: ["counts-db"], among } as const;
    const replicated = appendDrawing(isChosen ? appendSteps(drawn, choice) : drawn, "Counts DB -> Read replica");
    expect(placementOf(replicated)).toMatchObject({ holders: ["counts-db"], isAnswered: isChosen });
  },
);

test("a confirmed suggestion survives a rename, and moves if a new store joins a route", async () => {
  const holdersOf = (recording: Recording) =>
    listPlacements(recording, lastDesign(recording), roundOf(recording.events))[0]?.holders;
  const started = await startCurrentRecording("url-shortener");
  const confirmed = confirmAllPaths(appendDrawing(started, "Browsers -> api -> Main (cassandra), Other (postgres)"));
  const design = lastDesign(confirmed);
  const other = { ...(design.nodes.get("other") ?? expect.unreachable()), name: "Links archive" };
  const renamed = appendSteps(confirmed, { ...design, nodes: new Map(design.nodes).set("other", other) });
  expect([confirmed, renamed].map(holdersOf)).toEqual([["main"], ["main"]]);

  const extended = appendDrawing(confirmed, "api -> Links DB (postgres)");
  const edgeId = edgesTo(lastDesign(extended), "links-db")[0]?.id ?? "";
  const joined = joinRoute(lastDesign(extended), { journeyId: "shorten", edgeId });
  expect(holdersOf(extended)).toEqual(["main"]);
  expect(joined.ok && holdersOf(appendSteps(extended, joined.value))).toEqual(["links-db"]);
});

test("confirming the routes doesn't store a suggestion that doesn't suit its entity", async () => {
  const drawn = appendDrawing(await startCurrentRecording("url-shortener"), "Browsers -> api -> redis");
  expect(eventsOf(confirmAllPaths(drawn).events, "role")).toEqual([]);
});
