import { expect, test } from "vitest";
import { required } from "#src/core/util/required.ts";
import { startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { drawSketch } from "#tests/support/interview/sketches.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { specOf } from "../recording/recording.ts";
import { analyzeRequest } from "./analyze-request.ts";
import { analyzeForEvaluation } from "./analyzed-design.ts";
import { checkMetric } from "./check-metric.ts";
import { checkOutage } from "./check-outage.ts";
import { evaluateConditions } from "./conditions.ts";
import { hasStandby } from "./failures/find-targets.ts";

const started = await startCurrentRecording("payment-on-ramp");

test.each([
  ["postgres, dynamodb", false, /PostgreSQL fails, .* is unavailable$/],
  ["postgres, session cache x3", false, /PostgreSQL fails, .* is unavailable$/],
  ["postgres, ledger db with a standby", null, /^The diagram doesn't show a standby for PostgreSQL$/],
  ["postgres x1, ledger db with a standby", false, /PostgreSQL fails, .* is unavailable$/],
  ["postgres with a standby", true, /a replica$/],
])("the condition and the failure agree on whether a database has a standby: %s", (stores, holds, expected) => {
  const spec = specOf(started);
  const client = [...spec.nodes.values()][0]?.name;
  const design = drawSketch(`"${client}" -> api gateway -> payment service -> ${stores}`, spec);
  const { question } = started;
  const analyzed = analyzeRequest({ design, question, spec });
  const conditions = evaluateConditions(analyzed, question, spec, "senior");
  expect(conditions.find(({ id }) => id === "any-one-pay")?.result).toMatchObject({
    holds,
    found: expect.stringMatching(expected),
  });
  expect(hasStandby(required(analyzed, "analysis"), "postgresql")).toBe(holds === true);
});

test.each([
  [500, true],
  [2000, false],
  [2010, false],
  [40_000, false],
])("at %d of 2,000 req/s, the availability and outage conditions are met: %s", (rate, holds) => {
  const design = sketchFrom(`users reads ${rate}/s -> api x4 500/s each`);
  const [journey = ""] = design.journeys.keys();
  const analyzed = required(analyzeForEvaluation(design, [journey]), "analysis");
  const results = [
    checkMetric({ type: "figure", figure: "availability", journey, atLeast: 0.99 }, analyzed),
    checkMetric({ type: "figure", figure: "answered", journey, atLeast: 0.99 }, analyzed),
    checkOutage({ type: "loss", extent: "one", parts: ["any"], journey, atWorst: "degraded" }, analyzed),
  ];
  expect(results.map((result) => result.holds)).toEqual([holds, holds, holds]);
});

test("a journey doesn't survive an outage that overloads the remaining instances", () => {
  const design = sketchFrom("users reads 1600/s -> api x4 500/s each");
  const [journey = ""] = design.journeys.keys();
  const analyzed = required(analyzeForEvaluation(design, [journey]), "analysis");
  const result = checkOutage({ type: "loss", extent: "one", parts: ["any"], journey, atWorst: "degraded" }, analyzed);
  expect(result).toMatchObject({
    holds: false,
    found: expect.stringMatching(/^If one instance of API fails.* are slow$/),
  });
});

test("a partly failed journey's miss starts with the journeys that the outage takes down", async () => {
  const tickets = await startCurrentRecording("ticket-booking");
  const { question } = tickets;
  const spec = specOf(tickets);
  const text = `Fans -> API gateway -> Seat map service, Booking service
    Seat map service -> Seat cache, Bookings DB; Booking service -> Bookings DB, Stripe`;
  const analyzed = required(analyzeRequest({ design: drawSketch(text, spec), question, spec }), "analysis");
  const { found } = checkOutage(
    { type: "loss", extent: "one", parts: ["own"], journey: "browse", atWorst: "degraded" },
    analyzed,
  );
  expect(found).toMatch(/^If Bookings DB fails, “Hold seats” and “Pay for held seats” are unavailable\. Also, \d+% of/);
});

test("a condition that holds says why: the requests that still succeed, or the shards", async () => {
  const recording = await startCurrentRecording("photo-sharing");
  const { question } = recording;
  const spec = specOf(recording);
  const design = drawSketch("Users -> lb -> api -> redis, photos db (4 shards), s3\nUsers -> cdn -> s3", spec);
  const conditions = evaluateConditions(analyzeRequest({ design, question, spec }), question, spec, "mid");
  const foundBy = (id: string) => conditions.find((condition) => condition.id === id)?.result.found;
  expect(foundBy("one-machine-database-fails")).toMatch(/fails, 95% of “Open a profile” requests still succeed$/);
  expect(foundBy("every-shard-half-its")).toMatch(/, with 4 shards$/);
});
