import { expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { findById } from "#src/core/util/collections.ts";
import { confirmAllPaths, drawOn, startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { eventsFor, hintOf, outcomesOf, recoveryOf } from "#tests/support/interview/failures.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import { drawSketch } from "#tests/support/interview/sketches.ts";
import { analyzeRequest } from "../evaluation/analyze-request.ts";
import { confirmationsOf, listPlacements } from "../evaluation/confirmations.ts";
import { entitiesOf, placementId } from "../questions/question-entities.ts";
import { specOf } from "../recording/recording.ts";
import { lastDesign } from "../recording/replay.ts";
import { roundOf } from "../round/interview-round.ts";
import { formatRecovery } from "../round/prompt-state.ts";
import { prepareFailure } from "./prepare-curveballs.ts";
import { throwCurveballEvents } from "./throw-curveball.ts";

async function prepare(questionId: string, text: string) {
  const started = await startCurrentRecording(questionId);
  const recording = confirmAllPaths(appendSteps(started, drawSketch(text, started.start)));
  const request = { design: lastDesign(recording), question: started.question, spec: specOf(recording) };
  const events = eventsFor(request);
  const eventOf = (id: string) => events.find(({ curveball }) => curveball.id === id) ?? expect.unreachable(id);
  const fairIds = events.filter(({ isFair }) => isFair).map(({ curveball }) => curveball.id);
  return { recording, request, eventOf, fairIds };
}

const links = await prepare(
  "url-shortener",
  `Browsers -> API Gateway -> Read Service -> Redis, URL DB (cassandra), Click Queue
Click Queue -> Click Worker -> Analytics DB`,
);

test("a surge, a slow store, and the loss of an undrawn instance aren't fair", () => {
  expect(links.fairIds).toEqual(["cache-down", "clicks-down", "any-store"]);
});

test("a surge doesn't blame a component behind a queue for failing requests", () => {
  const surge = links.eventOf("viral");
  const { found, advice } = recoveryOf(links.request, surge);
  expect(advice).toMatch(/^Scale URL DB out,/);
  expect(`${surge.prediction?.text} ${found}`).not.toMatch(/Analytics DB|Click Worker|Read Service/);
});

test("a service scales during a surge that has its own pass criteria", () => {
  const expects = [{ type: "figure", figure: "utilization", parts: ["service"], atMost: 1 }] as const;
  const curveball = { id: "old", phase: "break", says: "Traffic doubles.", expects } as const;
  const effects = [{ type: "traffic", amount: 2 }] as const;
  const { holds, scaledDesign } = recoveryOf(links.request, { curveball, effects, prediction: null });
  const instancesIn = (design?: Design) => Number(design?.nodes.get("read-service")?.settings?.["instances"]);
  expect(holds).toBe(true);
  expect(instancesIn(scaledDesign)).toBeGreaterThan(1.8 * instancesIn(analyzeRequest(links.request)?.design));
});

test("no option but the stall describes a journey whose background work stalls", () => {
  const { answer } = links.eventOf("clicks-down").prediction ?? expect.unreachable();
  expect(answer).toMatchObject({
    right: [2],
    options: { 0: expect.stringContaining("including any background work") },
  });
});

test("a solo failure that the design survives counts at once", () => {
  const { events } = appendSteps(links.recording, ...throwCurveballEvents(links.eventOf("cache-down"), roundOf([])));
  expect([...roundOf(events).curveballs.values()].map(formatRecovery)).toEqual(["already handled by the diagram"]);
});

test("an overloaded coordinator gets no advice to scale out", async () => {
  const text = "Editors -> API Gateway -> Document Service -> Operations DB (cassandra), ZooKeeper";
  const { request, eventOf } = await prepare("collaborative-editor", text);
  expect(recoveryOf(request, eventOf("school-year")).advice).toMatch(/^Send ZooKeeper fewer requests/);
});

const feed = (caches: string): string => `Readers, Other services -> LB -> Server -> ${caches}, Cassandra, Kafka
Kafka -> Worker -> ${caches}`;

test("losing the only copy of an entity fails, until the cache has a replica", async () => {
  const { recording, request: unconfirmed, eventOf } = await prepare("social-feed", feed("Redis"));
  expect(eventOf("cache-down").prediction?.worked).not.toContain("only copy");
  const request = { ...unconfirmed, confirmations: confirmationsOf(recording, unconfirmed.design) };
  const outage = eventsFor(request).find(({ curveball }) => curveball.id === "cache-down") ?? expect.unreachable();
  expect([outcomesOf(outage)[0], outage.isFair]).toEqual(["fails", true]);
  expect(outage.prediction?.worked).toBe(
    "“Open the feed” fails, because the only copy of the feed entries was in Redis.",
  );
  expect(hintOf(request, outage)).toBe(
    "Replicate Redis. Add a new cache named “Redis replica”. Connect Redis to Redis replica.",
  );
  expect(recoveryOf(request, outage, drawOn(request.design, "Redis -> Second Redis")).holds).toBe(true);
  const entity = findById(entitiesOf(request.question), "feed-entries") ?? expect.unreachable();
  const roles = { [placementId(entity)]: ["cassandra"] };
  const confirmations = { journeys: [...request.spec.journeys.keys()], roles, rates: [] };
  expect(recoveryOf({ ...request, confirmations }, outage).holds).toBe(true);
});

const api = "Browsers -> lb -> API -> ";

test.each([
  ["social-feed", "cache-down", feed("Redis x2"), feed("Redis 1, Redis 2")],
  ["url-shortener", "cache-down", `${api}Redis x2, Links DB`, `${api}Redis 1, Redis 2, Links DB`],
  ["url-shortener", "any-store", `${api}Links DB (2 shards)`, `${api}Links shard 1, Links shard 2`],
  [
    "url-shortener",
    "any-store",
    `${api}Redis, Links DB with a standby`,
    `${api}Redis, Links DB\nLinks DB -> Links DB standby`,
  ],
  ["url-shortener", "any-store", `${api}Links DB with a read replica`, `${api}Links DB -> Read replica`],
])("%s, %s: `%s` has the outcome of its separate boxes", async (questionId, id, ...texts) => {
  const [typed, drawn] = await Promise.all(texts.map(async (text) => (await prepare(questionId, text)).eventOf(id)));
  if (!typed || !drawn) expect.unreachable();
  expect([outcomesOf(drawn), drawn.isHandled]).toEqual([outcomesOf(typed), typed.isHandled]);
});

test("lost writes aren't called acceptable if the question doesn't say so", async () => {
  const { eventOf } = await prepare("url-shortener", `${api}Redis, Links DB with 2 read replicas`);
  expect(eventOf("any-store").prediction?.worked).toMatch(
    /loses the last .* of unreplicated writes \(\d+ in total\)\.$/,
  );
});

test("a suggested cache isn't the only copy if its caller also reads the database", async () => {
  const { recording, request } = await prepare(
    "ticket-booking",
    `Fans -> API gateway -> Seat map service, Hold service, Checkout service
Seat map service -> Seat map cache, Booking DB; Hold service -> Booking DB; Checkout service -> Booking DB, Stripe`,
  );
  const confirmed = { ...request, confirmations: confirmationsOf(recording, request.design) };
  const placements = listPlacements(recording, request.design, roundOf(recording.events));
  expect(placements.map(({ holders }) => holders)).toContainEqual(["seat-map-cache"]);
  const outage = prepareFailure({ ...confirmed, nodeId: "seat-map-cache", type: "down" });
  expect(outage?.prediction?.worked).toMatch(/^(?!.*only copy).*View the seat map/);
});

test("a hint queues a charge only if the reference design does", async () => {
  const hintFor = async (questionId: string, client: string, failureId: string) => {
    const { request, eventOf } = await prepare(questionId, `${client} -> LB -> Order service -> Orders DB, Stripe`);
    return hintOf(request, eventOf(failureId));
  };
  expect(await hintFor("food-delivery", "Customers", "payments-down")).toMatch(/^Draw a fallback for Stripe\./);
  const queued = await hintFor("order-saga", "Shoppers", "bank-down");
  expect(queued).toMatch(/^Queue the work for Stripe\./);
  expect(queued?.split(". ")).toHaveLength(4);
});

test("a worker that scales behind a slow provider shows its new count, instead of a utilization", async () => {
  const { request, eventOf } = await prepare(
    "ticket-booking",
    `Fans -> API gateway -> Booking service -> Bookings DB
    Booking service ~> Payment queue -> Payment worker (worker, x60, concurrency: 4) -> Stripe, Bookings DB`,
  );
  const mark = recoveryOf(request, eventOf("slow-providers")).marks?.findLast(({ node }) => node === "payment-worker");
  // 200 payments/s for 5 s each keep 1,000 threads busy, at 4 per instance.
  expect(Number(mark?.label.replace("Scales to ×", ""))).toBeGreaterThan(250);
  expect(mark?.utilization).toBeNull();
});
