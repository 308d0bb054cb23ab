import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { sketchFrom } from "../../support/sketches.ts";
import { type DesignText, designOf, reportOf } from "../design-reports.ts";
import { oneService, pipeline, serves, spike, timed, twoServices } from "./timeline-designs.ts";

const impactOf = (text: DesignText, ...effects: ScenarioEffect[]) => timed(designOf(text), effects).impact;
/** Within 0.5%, which covers the iteration's tolerance of 0.2% on a difference of rates. */
const expectNear = (actual: number | null, expected: number) => expect(Number(actual) / expected).toBeCloseTo(1, 2);
const blocking = serves(2000, { concurrency: 100, latencyMs: 50, holdsWorkerWhileWaiting: true });

test.each([10, 7200, 86_400])("a backlog reaches (kλ − μ)T and drains at μ − λ: %i s", (seconds) => {
  const impact = impactOf(pipeline(serves(200), { retentionHours: 336 }), spike(8, seconds));
  expect(impact).toMatchObject({ failedRequests: 0, peakBacklog: 600 * seconds, requests: 800 * seconds });
  expectNear(impact.recoveryMs, 6000 * seconds);
});

test("Cloud Tasks keeps the excess over its dispatch rate, and drains at that rate", () => {
  const tasks = { productId: "google-cloud-tasks", ...serves(200) };
  const impact = impactOf(pipeline(serves(2000), tasks), spike(4, 600));
  expect(impact.failedRequests).toBe(0);
  expectNear(impact.peakBacklog, 200 * 600);
  expectNear(impact.recoveryMs, 2000 * 600);
});

test("a spike within capacity changes nothing", () => {
  expect(impactOf(oneService(), spike(1.5, 7200))).toMatchObject({ failedRequests: 0, peakBacklog: 0, recoveryMs: 0 });
});

test("a blocking worker runs at the rate of its dependency, and the backlog stays in the broker", () => {
  const impact = impactOf(pipeline(blocking, {}, serves(200)), spike(8, 7200));
  expectNear(impact.peakBacklog, 600 * 7200);
  expectNear(impact.recoveryMs, 6000 * 7200);
  expect(impact.backlogs[0]).toMatchObject({ node: "worker", broker: "queue" });
  expect(impact.backlogs[1]?.peak).toBeLessThanOrEqual(100);
});

test("messages that a quota rejects are delivered again at the quota's rate", () => {
  const impact = impactOf(
    pipeline(blocking, {}, { rateLimitPerSecond: 200, latencyMs: 5 }, "external-api"),
    spike(4, 7200),
  );
  expectNear(impact.peakBacklog, 200 * 7200);
  expectNear(impact.recoveryMs, 2000 * 7200);
});

test.each([
  [{ queueLimit: 500 }, 500, 500],
  [{}, 60 * 200, 60 * 400],
])("the excess beyond a full request queue fails: %o", (settings, servedLate, queued) => {
  const impact = impactOf(oneService(settings), spike(4, 7200));
  expectNear(impact.failedRequests, 200 * 7200 - servedLate);
  expectNear(impact.peakBacklog, queued);
  expectNear(impact.recoveryMs, 10 * servedLate);
});

test("a service without a queue loses what Erlang B predicts", () => {
  const erlangB = (servers: number, load: number): number =>
    servers === 0 ? 1 : 1 / (1 + servers / (load * erlangB(servers - 1, load)));
  const impact = impactOf(oneService({ queueLimit: 0 }), spike(3, 3600));
  expectNear(impact.failedRequests, 3600 * 300 * (erlangB(10, 15) - erlangB(10, 5)));
});

test.each(["drop", "refuse"])("a full broker can %s the excess", (whenFull) => {
  const impact = impactOf(pipeline(serves(200), { maxMessages: 50_000, whenFull }), spike(4, 3600));
  expectNear(impact.peakBacklog, 50_000);
  expectNear(whenFull === "drop" ? impact.lostMessages : impact.failedRequests, 200 * 3600 - 50_000);
  expect(whenFull === "drop" ? impact.failedRequests : impact.lostMessages).toBe(0);
});

test("a stopped consumer loses the messages that outlive the retention", () => {
  const impact = impactOf(pipeline(serves(200), { retentionHours: 1 }), {
    type: "down",
    target: "worker",
    forMs: 10_800_000,
  });
  expectNear(impact.peakBacklog, 360_000);
  expectNear(impact.lostMessages, 720_000);
  expectNear(impact.recoveryMs, 3_600_000);
});

test("a consumer that's already behind, or a retry storm, never recovers", () => {
  expect(impactOf(pipeline(serves(80)), spike(2, 600))).toMatchObject({ recoveryMs: null, peakBacklog: 120 * 600 });
  expect(impactOf(oneService({}, { timeoutMs: 1000, retries: 2 }), spike(4, 60)).recoveryMs).toBeNull();
});

test("overlapping effects each keep their own time", () => {
  const outage = { type: "down", target: "backend", atMs: 30_000, forMs: 60_000 } as const;
  const impact = impactOf(twoServices(serves(1000), serves(1000)), spike(2, 60), outage);
  expect(impact).toMatchObject({ durationMs: 90_000, failedRequests: 200 * 30 + 100 * 30 });
});

test("a standby limits the errors to its failover", () => {
  const design = designOf({
    nodes: [
      ["client", "client"],
      ["db", "relational-database", { standbys: 1 }],
    ],
    edges: [["client", "db"]],
  });
  const { impact, failovers } = timed(design, [{ type: "down", target: "db", amount: 1, forMs: 3_600_000 }]);
  expectNear(impact.failedRequests, Number(failovers.get("db")) / 10);
  expect(timed(design, [{ type: "down", target: "db", forMs: 3_600_000 }]).impact.failedRequests).toBe(360_000);
});

test("extra cost is the added usage and instance-hours at the normal bill's prices", () => {
  const { impact, normal } = timed(sketchFrom("users 2000/s -> api -> dynamodb"), [spike(4, 36_000)]);
  const { lines, monthlyByUse, peakFactor } = normal.cost();
  const [{ from = 0, to = 0 } = {}] = impact.scaled;
  const machines = lines.reduce(
    (sum, line) => sum + (line.id === "api" && line.paidFor === "capacity" ? Number(line.monthlyCost) : 0),
    0,
  );
  expect(impact.scaled).toMatchObject([{ node: "api", isAssumed: true, afterMs: 60_000 }]);
  expectNear(impact.extraCost, (10 / 730) * (3 * monthlyByUse * peakFactor + machines * (to / from - 1)));
});

test("an overload sheds the lower priority", () => {
  const journeys = ["high", "low"].map((priority) => ({ id: priority, source: "client", ratePerSecond: 50, priority }));
  const [high, low] = impactOf(
    { ...oneService({ discipline: "priority", queueLimit: 500 }), journeys },
    spike(3, 3600),
  ).journeys;
  expect(high?.failedRequests).toBe(0);
  expectNear(low?.failedRequests ?? 0, 100 * 3600 - 500);
});

test("a fixed number of users queues those that capacity can't cycle (Little's law)", () => {
  const journeys = [{ id: "j", source: "client", users: 100, thinkTimeMs: 1000 }];
  const impact = impactOf({ ...oneService(), journeys }, spike(8, 3600));
  expect(impact.failedRequests).toBe(0);
  expectNear(impact.peakBacklog, 800 - 200 * 1.05);
});

test("at exactly 100% utilization, latency follows a random walk", () => {
  expectNear(impactOf(oneService(), spike(2, 3600)).journeys[0]?.p99Ms ?? 0, 2576 * Math.sqrt((2 * 3600) / 200));
});

test("cancellation ends a retry storm", () => {
  const impact = impactOf(oneService({}, { timeoutMs: 1000, retries: 2, cancelOnTimeout: true }), spike(4, 60));
  expectNear(impact.recoveryMs, 2000);
});

test("an async call without a broker is lost while its target is down", () => {
  const design = twoServices(serves(1000), serves(1000), { mode: "asynchronous" });
  expect(impactOf(design, { type: "down", target: "backend", forMs: 60_000 })).toMatchObject({
    failedRequests: 0,
    lostMessages: 6000,
  });
});

test("the messages that need a failed dependency pile up, even if the consumer has spare capacity", () => {
  const edges = [
    ["client", "queue"],
    ["queue", "worker"],
    ["worker", "backend", { calls: 0.05 }],
  ] as const;
  const design = { ...pipeline(blocking, {}, serves(1000)), edges };
  expectNear(impactOf(design, { type: "down", target: "backend", forMs: 3_600_000 }).peakBacklog, 5 * 3600);
});

const batching = (call: object, delivery: object = {}, kind = "service"): DesignText => ({
  ...pipeline(blocking, {}, serves(30, { mttrMinutes: 60 }), kind),
  edges: [
    ["client", "queue"],
    ["queue", "worker", delivery],
    ["worker", "backend", { batch: 10, ...call }],
  ],
});

test.each([
  [{}, {}],
  [{ retries: 2 }, {}],
  [{ connectionPool: 50 }, { connectionPool: 500 }],
])("a consumer's failed batches stay in the broker, and drain at the target's spare capacity: %o", (call, delivery) => {
  const design = batching(call, delivery);
  const impact = impactOf(design, { type: "down", target: "backend", forMs: 3_600_000 });
  const outage = whatIf(reportOf(design).analysis, catalog, { load: 1 }).consequences.find(
    ({ loss }) => loss.scope === "part" && loss.target === "backend",
  );
  expect([impact.lostMessages, outage?.dropped]).toEqual([0, []]);
  for (const messages of [impact.peakBacklog, outage?.backlogs[0]?.messages]) expectNear(messages ?? 0, 360_000);
  for (const ms of [impact.backlogs[0]?.recoveryMs, outage?.backlogs[0]?.drainMs])
    expectNear(ms ?? 0, (1000 * 360_000) / (300 - 100));
});

test("a failed batch is lost if no broker has its messages", () => {
  const design = { ...twoServices(serves(1000), serves(1000), { batch: 10 }), operation: "write" } as const;
  expect(impactOf(design, { type: "down", target: "backend", forMs: 60_000 }).lostMessages).toBe(6000);
});

test("a primary's outage counts each write in a batch", () => {
  const { risks } = reportOf(batching({}, {}, "relational-database")).report;
  expectNear(Number(risks.find(({ rule }) => rule === "database.primary-down")?.evidence["failedWrites"]), 360_000);
});

test("a draining consumer leaves other callers their part of a quota", () => {
  const { nodes, edges } = pipeline(blocking, {}, { rateLimitPerSecond: 400, latencyMs: 5 }, "external-api");
  const design = { operation: "write", nodes, edges: [...edges, ["client", "backend"]] } as const;
  const impact = impactOf(design, { type: "down", target: "worker", forMs: 3_600_000 });
  expect(impact.failedRequests).toBe(0);
  expectNear(impact.recoveryMs, (1000 * 360_000) / (400 - 200));
});

test("two consumers share the spare capacity of the target of their batches", () => {
  const { nodes, edges } = batching({});
  const design: DesignText = {
    operation: "write",
    nodes: [...nodes, ["queue-2", "queue"], ["worker-2", "worker", blocking]],
    edges: [...edges, ["client", "queue-2"], ["queue-2", "worker-2"], ["worker-2", "backend", { batch: 10 }]],
  };
  const impact = impactOf(design, { type: "down", target: "backend", forMs: 3_600_000 });
  expectNear(impact.peakBacklog, 720_000);
  expectNear(impact.recoveryMs, (1000 * 720_000) / (300 - 200));
});
