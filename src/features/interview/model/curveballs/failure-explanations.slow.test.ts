import { expect, test } from "vitest";
import { confirmAllPaths, drawOn, startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { eventsFor, hintOf, outcomesOf, recoveryOf } from "#tests/support/interview/failures.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import { drawSketch } from "#tests/support/interview/sketches.ts";
import { impacts } from "../questions/curveball-schema.ts";
import type { Curveball } from "../questions/question.ts";
import { specOf } from "../recording/recording.ts";
import { lastDesign } from "../recording/replay.ts";
import { roundOf } from "../round/interview-round.ts";
import { assessFailure } from "../rubric/assess-failure.ts";
import { genericFailure } from "./generic-failures.ts";
import { predictionId, throwCurveballEvents } from "./throw-curveball.ts";

async function prepare(questionId: string, text: string, id: string, ...extra: Curveball[]) {
  const started = await startCurrentRecording(questionId);
  const recording = confirmAllPaths(appendSteps(started, drawSketch(text, started.start)));
  const curveBalls = [...extra, ...started.question.curveBalls];
  const request = {
    design: lastDesign(recording),
    question: { ...started.question, curveBalls },
    spec: specOf(recording),
  };
  const event = eventsFor(request).find(({ curveball }) => curveball.id === id) ?? expect.unreachable();
  const after = (edit: string) => recoveryOf(request, event, drawOn(request.design, edit));
  return { recording, request, event, after, result: recoveryOf(request, event) };
}

const feed = `Readers -> Load balancer -> API gateway -> Feed service -> Feed cache, Posts DB
Other services -> API gateway -> Profile service -> Profile cache, Users DB`;
const delivery = `Customers -> API gateway -> Order service -> Orders DB, Stripe
Order service ~> Kafka ~> Dispatch worker -> Geo Redis
Couriers -> Courier LB -> Location service -> Geo Redis
Location service ~> Location stream ~> Tracking service -> WebSocket gateway
Customers -> WebSocket gateway`;

const tickets = "Fans -> Server -> Seats DB, Stripe\nSeats DB => Seats replica";

test("an async replica fails requests until its failover, and loses writes that can't be lost", async () => {
  const { event, request, result, after } = await prepare("ticket-booking", tickets, "holds-down");
  expect([outcomesOf(event), result.holds]).toEqual([["loses-data", "failover"], false]);
  expect(result.found).toMatch(
    /^“Hold seats” gets 60,000 errors during the 1\smin failover.*\(4 in total\).*can't be lost/,
  );
  expect(hintOf(request, event)).toContain("Label the connection from Seats DB to Seats replica “synchronous”.");
  expect(after("Seats DB with a standby")).toMatchObject({ holds: true, found: expect.stringContaining("60,000") });
});

test("a queued payment is a repair only if its result gets back", async () => {
  const { event, request } = await prepare("ticket-booking", tickets, "slow-providers");
  const queued = (text: string) =>
    recoveryOf(request, event, drawSketch(`Fans -> Server -> Seats DB, Payment queue\n${text}`, request.spec));
  expect(queued("Payment queue -> Stripe")).toMatchObject({
    holds: false,
    found: expect.stringContaining("never gets back"),
  });
  expect(queued("Payment queue -> Payment worker -> Stripe, Seats DB").holds).toBe(true);
});

test("a second bucket is a repair only if it gets the photos", async () => {
  const text = "Users -> Load balancer -> Backend -> Cassandra, S3\nUsers -> CDN -> S3";
  const { after } = await prepare("photo-sharing", text, "slow-storage");
  expect(after("CDN -> Empty bucket")).toMatchObject({
    holds: false,
    found: expect.stringContaining("Empty bucket can't take over, because it doesn't get the data of S3"),
  });
  expect(after("CDN -> Cassandra: fallback").holds).toBe(false);
  expect(after("CDN, S3 -> Second bucket").holds).toBe(true);
});

test("a failure that its journey survives names the other journeys that it takes down", async () => {
  const text = "Users -> Load balancer -> Backend -> Redis, Postgres, S3\nUsers -> CDN -> S3";
  const { result } = await prepare("photo-sharing", text, "shard-gone");
  expect(result).toMatchObject({ holds: true, scope: "for “Load a photo”, but “Share a photo” is down" });
});

test("a cache's misses fail while its database is down, but the event can accept that", async () => {
  const { event, result } = await prepare("social-feed", feed, "profiles-down");
  expect([outcomesOf(event), result.holds]).toEqual([["fails", "nothing"], true]);
  expect(result.found).toMatch(/^\d+% of “Open a profile” requests fail.*only its cache misses/);
});

test("a gateway outage covers every instance, and following its advice repairs it", async () => {
  const { event, request, result, after } = await prepare("food-delivery", delivery, "tracking-down");
  expect(event.curveball.says).toContain("every instance, in every zone");
  expect(outcomesOf(event)).toEqual(["stalls", "fails"]);
  expect(result.found).toContain("This work can't wait");
  expect(after("WebSocket gateway x20").holds).toBe(false);
  expect(hintOf(request, event)).toContain("Connect Tracking service and Customers to Backup WebSocket gateway.");
  expect(after("Customers, Tracking service -> Backup WebSocket gateway").holds).toBe(true);
});

test("the next step for a wrong prediction states the outcome and why it passes", async () => {
  const ball = "dispatch-down";
  const { event, recording } = await prepare("food-delivery", delivery, ball);
  const answered = appendSteps(
    recording,
    ...throwCurveballEvents(event, roundOf([])),
    { type: "recovered", ball, sinceMs: 0 },
    { type: "answered", asked: predictionId(ball), value: [impacts.indexOf("fails")] },
  );
  const round = roundOf(answered.events);
  const { isMet, advice, evidence } = assessFailure(
    answered,
    round,
    round.curveballs.get(ball) ?? expect.unreachable(),
  );
  expect(isMet).toBe(false);
  expect(advice).toMatch(/backlog for Dispatch worker reaches [\d,]+ messages.*This work can wait/);
  expect(evidence).not.toContain("This work can wait");
  expect(evidence).toMatch(/ for “[^”]+”\.$/);
});

test("a failure counts as repaired only if the design survived it after a change", async () => {
  const id = "dispatch-down";
  const { event, recording } = await prepare("food-delivery", delivery, id);
  const answered = appendSteps(recording, ...throwCurveballEvents(event, roundOf([])), {
    type: "answered",
    asked: predictionId(id),
    value: [impacts.indexOf("fails")],
  });
  const round = roundOf(answered.events);
  const thrown = round.curveballs.get(id) ?? expect.unreachable();
  const isRepairedAfter = (delayMs: number) =>
    assessFailure(answered, round, { ...thrown, recoveredAtMs: thrown.atMs + delayMs }).isRepaired;
  expect([isRepairedAfter(0), isRepairedAfter(24_000)]).toEqual([false, true]);
});

test("an overload isn't presented as normal", async () => {
  const surge = genericFailure("surge", { type: "traffic", amount: 7 }, "");
  const { event } = await prepare("url-shortener", "Browsers -> load balancer -> API -> Postgres", surge.id, surge);
  expect(event.prediction?.text).toContain("Postgres is already overloaded.");
});

test("a write survives a cache outage because it skips the cache", async () => {
  const outage = { ...genericFailure("skip", { type: "down", parts: ["cache"] }, ""), journey: "post" };
  const text = "Readers -> load balancer -> API -> Cache, Cassandra";
  const { result } = await prepare("social-feed", text, outage.id, outage);
  expect(result.found).toBe("“Publish a post” keeps working");
});

test("a database shows the load that a cache outage adds, even if it has headroom", async () => {
  const outage = genericFailure("cache", { type: "down", parts: ["cache"] }, "");
  const text = "Browsers -> load balancer -> API -> Cache, Cassandra x60";
  const { result } = await prepare("url-shortener", text, outage.id, outage);
  expect(result.marks).toContainEqual(expect.objectContaining({ node: "cassandra", role: null }));
});

test("a surge shows its load on the components of every journey", async () => {
  const surge = genericFailure("surge", { type: "traffic", amount: 3 }, "");
  const { result } = await prepare("food-delivery", delivery, surge.id, surge);
  expect(result.marks?.map(({ node }) => node)).toEqual(expect.arrayContaining(["order-service", "location-service"]));
  expect(result.marks).toContainEqual(expect.objectContaining({ node: "couriers", label: "More traffic" }));
});

test.each([
  ["API -> Cache, Postgres", false, "is overloaded"],
  ["API -> Cache\nAPI -> Postgres: always", false, "is down"],
  ["API -> Cache, Cassandra x60", true, "keeps working"],
])("a database covers a cache outage only if it can serve the misses: %s", async (text, holds, reason) => {
  const outage = genericFailure("cache", { type: "down", parts: ["cache"] }, "");
  const { result } = await prepare("url-shortener", `Browsers -> lb -> API\n${text}`, outage.id, outage);
  expect(result).toMatchObject({ holds, found: expect.stringContaining(reason) });
});
