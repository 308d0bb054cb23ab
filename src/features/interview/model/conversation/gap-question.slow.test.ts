import { expect, test } from "vitest";
import { idsOf } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import { drawSketch } from "#tests/support/interview/sketches.ts";
import { evaluateDesign } from "../evaluation/evaluate-design.ts";
import { rankGaps } from "../evaluation/rank-gaps.ts";
import { type Recording, specOf } from "../recording/recording.ts";
import { roundOf } from "../round/interview-round.ts";
import { replyTo } from "../steps/match-topics.ts";
import { checkGap, openGaps } from "./gap-question.ts";
import { transcriptOf } from "./transcript.ts";

const links = await startCurrentRecording("url-shortener");
const tickets = await startCurrentRecording("ticket-booking");
/** Like an own prompt, it has only the general checks. */
const shop = { ...tickets, level: "mid", question: { ...tickets.question, expects: [], entities: [] } } as const;

function evaluate(recording: Recording, sketch: string) {
  const spec = specOf(recording);
  return evaluateDesign({ design: drawSketch(sketch, spec), question: recording.question, spec });
}

/** Asks about the sketch's worst gap. `check` gives the verdict on a new sketch. */
function raiseGap(recording: Recording, sketch: string) {
  const evaluation = evaluate(recording, sketch);
  const asked = required(openGaps(evaluation, recording, roundOf([]))[0], "gap");
  const raised = appendSteps(recording, { type: "asked", asked });
  const check = (changed: string) => checkGap(evaluate(recording, changed), asked, raised, roundOf(raised.events));
  return { evaluation, asked, check };
}

const overloaded = raiseGap(links, "Browsers -> Link server -> Links Postgres");

test("an overload is the worst gap, and one root cause is one gap", () => {
  const { evaluation, asked } = overloaded;
  expect(asked.text).toMatch(/^At peak load, Link server needs [\d.]+× its capacity.* What would you change\?$/);
  expect(asked.about).toContain("link-server");
  const outages = evaluation.conditions.filter(({ result }) => result.cause === "outage link-server");
  expect(outages.length).toBeGreaterThan(1);
  expect(rankGaps(evaluation, "senior").filter(({ cause }) => cause === "outage link-server")).toHaveLength(1);
});

test("no question names the component that would fix its gap", () => {
  const questions = openGaps(overloaded.evaluation, links, roundOf([]));
  expect(questions.map(({ idea }) => idea).join()).toContain("has no partitioned database");
  expect(questions.map(({ text }) => text).join()).not.toMatch(/partition|shard|cache|replica|worker|balancer/i);
});

test("a gap closes only if its requirement is met and nothing worse opens", () => {
  const { check } = overloaded;
  expect(check("Browsers -> load balancer -> Link server -> Links Postgres")).toEqual({
    isClosed: false,
    text: expect.stringMatching(/^Not yet\. At peak load, Links Postgres needs/),
  });
  expect(check("Browsers -> load balancer -> Link server")).toEqual({
    isClosed: false,
    text: expect.stringMatching(/^That leaves a bigger problem/),
  });
  expect(check("Browsers -> load balancer -> Link server -> Links DynamoDB").isClosed).toBe(true);
});

test("a risk follows the requirements, and a change to the diagram closes it", () => {
  const front =
    "Fans -> load balancer -> Seat service, Payment service\nSeat service, Payment service -> Seats DynamoDB\n";
  const { evaluation, asked, check } = raiseGap(shop, `${front}Payment service -> Stripe`);
  expect(asked.text).toBe("Payment service can charge a customer and then fail. What would you change?");
  expect(rankGaps(evaluation, "mid").filter(({ title }) => /timeout|quota/.test(title))).toEqual([]);
  const queued = `${front}Payment service ~> Payment queue -> Payment worker -> Stripe, Seats DynamoDB`;
  expect(check(queued).isClosed).toBe(true);
  expect(asked.worked).toMatch(/To fix it, .* behind a queue\.$/);
  expect(check(`${front}Payment service -> Stripe`).text).toBe("Describe your fix, or draw it.");
  const replyAfter = (value: string) =>
    transcriptOf(appendSteps(shop, { type: "asked", asked }, { type: "answered", asked: asked.id, value })).at(-1);
  expect(replyAfter("Reconcile pending orders.")?.text).toBe(asked.worked);
  expect(replyAfter("")?.text).toBe(asked.text);
});

test("a journey without a route is the worst gap", async () => {
  const rides = await startCurrentRecording("ride-hailing");
  const sketch = "Riders -> load balancer -> API -> DynamoDB";
  const { asked, check } = raiseGap(rides, sketch);
  expect(asked.text).toMatch(/^“Update driver location” isn't connected/);
  expect(check(sketch).text).toBe("Answer by changing the diagram.");
  expect(check(`${sketch}\nDrivers -> load balancer`).isClosed).toBe(true);
});

test("a dual write is closed by an outbox, or by feeding one store from the other", () => {
  const front = "Fans -> load balancer -> Booking service -> Seats Cassandra\nKafka -> Mail worker -> SES\n";
  const hasDualWrite = (sketch: string) =>
    idsOf(evaluate(shop, front + sketch).risks).includes("risk structure.dual-write");
  expect(hasDualWrite("Booking service ~> Kafka")).toBe(true);
  const fixes = [
    "Booking service ~> Kafka: outbox",
    "Booking service -> Outbox table ~> Kafka",
    "Seats Cassandra ~> Kafka",
  ];
  expect(fixes.filter(hasDualWrite)).toEqual([]);
});

test("a question that matches no fact isn't left to the candidate", () => {
  const recording = appendSteps(tickets, replyTo("Do you like zebras?", tickets));
  expect(transcriptOf(recording).at(-1)?.text).toMatch(/^I found no fact .* pick a topic\.$/);
});
