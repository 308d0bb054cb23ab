import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { answerQuestion } from "#src/analysis/advice/what-if/answer-question.ts";
import { planDesignRun, reportDesignRun } from "#src/analysis/metrics/simulation/simulate-design.ts";
import { timedImpact } from "#src/analysis/transient/timed-impact.ts";
import { assessOutage } from "#src/analysis/what-if/assess-outage.ts";
import { computeBaseline } from "#src/analysis/what-if/baseline.ts";
import { applyEdit } from "#src/core/design/commands/apply-edit.ts";
import type { DesignEdit } from "#src/core/design/design-edit.ts";
import type { Design, ScenarioEffect, Settings } from "#src/core/design/document.ts";
import { SimulationRun } from "#src/core/engine/simulation/results/simulation-run.ts";
import type { WhatIfAnswer, WhatIfQuestion } from "#src/core/results/what-if-answer.ts";
import { runToEnd } from "#src/core/util/collections.ts";
import { formatCostDelta } from "#src/core/util/precision.ts";
import { realisticDesigns } from "../support/realistic/realistic-designs.ts";
import { sketchFrom } from "../support/sketches.ts";
import { solve } from "../support/solved-state.ts";

function edited(design: Design, edit: DesignEdit): Design {
  const result = applyEdit(design, { edit, kinds: kindDirectory });
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}

const designOf = (text: string, nodeSettings: Record<string, Settings> = {}): Design =>
  edited(sketchFrom(text), { nodeSettings });
const spike = (amount: number): WhatIfQuestion => ({
  type: "spike",
  effects: [{ type: "traffic", amount, forMs: 7_200_000 }],
});
const failure = (effect: ScenarioEffect): WhatIfQuestion => ({
  type: "failure",
  effects: [{ ...effect, forMs: 1_800_000 }],
});
const titlesOf = ({ fixes }: WhatIfAnswer): string[] => fixes.map(({ title }) => title.replace(/\s/g, " "));

function answer(design: Design, question: WhatIfQuestion): WhatIfAnswer {
  const result = runToEnd(answerQuestion(solve(design), question));
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}

/** Also checks that the fixes, applied in reverse order, give the predicted impact. */
function verified(design: Design, question: WhatIfQuestion): WhatIfAnswer {
  const found = answer(design, question);
  const fixed = found.fixes.reduceRight((changed, { edit }) => edited(changed, edit), design);
  const effects = "effects" in question ? question.effects : (found.combinations?.pairs[0]?.effects ?? []);
  const again = runToEnd(timedImpact({ design: fixed, catalog }, effects, 1));
  expect(again.ok && again.value.impact).toEqual(found.impactWithFixes);
  return found;
}

test("sizes an overload and the one behind it by the utilization law", () => {
  const design = designOf("users 100/s -> a api x2 -> b api x4", {
    "a-api": { capacityPerSecond: 100 },
    "b-api": { capacityPerSecond: 100 },
  });
  const found = verified(design, spike(8));
  // 800 req/s need 8 / 0.7 instances.
  expect(found.fixes.map(({ edit }) => edit.nodeSettings)).toEqual([
    { "a-api": { instances: 12 } },
    { "b-api": { instances: 12 } },
  ]);
  expect(found.impactWithFixes?.failedRequests).toBe(0);
  expect(found.fixes[0]?.detail).toMatch(/^\$\S+ for 2\sh, or \$\S+\/month\.$/);
  const again = answer(
    found.fixes.reduce((changed, { edit }) => edited(changed, edit), design),
    spike(8),
  );
  expect(again.fixes).toEqual([]);
  // Once applied, the fixes are in the normal bill.
  const promised = found.rows.map(({ withFixes }) => withFixes?.text);
  // An answer without slow requests has no row for them.
  const results = found.rows.map(({ label }) => again.rows.find((row) => row.label === label)?.whatIf.text ?? "0%");
  expect(results.slice(0, -1)).toEqual(promised.slice(0, -1));
  const prices = found.fixes.map(({ detail }) => Number.parseFloat(detail.slice(1)));
  expect(Number(promised.at(-1)?.slice(1))).toBeCloseTo(
    prices.reduce((sum, price) => sum + price),
    0,
  );
});

test("raises an autoscaling maximum and starts the instances early", () => {
  const design = designOf("users 100/s -> api x2", {
    api: { capacityPerSecond: 100, maxInstances: 4, targetUtilization: 0.5 },
  });
  expect(titlesOf(verified(design, spike(8)))).toEqual([
    "Raise the autoscaling maximum of API to 16",
    "Scale API from 2 to at least 16 instances ahead of time",
  ]);
});

test("adds replicas to a database only if its largest machine is too small", () => {
  const design = designOf("users reads 5000/s -> api x2000 -> postgres", { postgresql: { cpusPerInstance: 8 } });
  expect(titlesOf(verified(design, spike(10)))).toEqual([expect.stringMatching(/^Move PostgreSQL to \d+ vCPUs/)]);
  expect(titlesOf(verified(design, spike(150)))).toEqual([
    "Move PostgreSQL to 96 vCPUs",
    "Run 2 read replicas of PostgreSQL",
  ]);
});

test.each(realisticDesigns.filter(({ id }) => ["food", "crypto-exchange"].includes(id)))(
  "removes nearly all errors of a spike on $id",
  ({ open }) => {
    const { impact, impactWithFixes } = verified(open(), spike(8));
    expect(impactWithFixes?.failedRequests).toBeLessThan(0.02 * (impact?.failedRequests ?? 0));
  },
);

test("offers a standby for a failed instance, but not if every instance is down", () => {
  const design = designOf("users 100/s -> api -> postgres", { postgresql: { standbys: 0 } });
  const { fixes } = verified(design, failure({ type: "down", target: "postgresql", amount: 1 }));
  expect(fixes.map(({ edit }) => edit)).toEqual([{ nodeSettings: { postgresql: { standbys: 1 } } }]);
  const whole = answer(design, failure({ type: "down", target: "postgresql" }));
  expect(whole.fixes).toEqual([]);
  expect(whole.notes[0]).toMatch(/^No setting helps/);
});

test("offers an optional publish for a broker's outage, unless publishing is all that a request does", () => {
  const text = "users writes 40/s -> api x2 ~> jobs (cloud tasks) -> worker x2";
  const outage = failure({ type: "down", target: "jobs" });
  const found = verified(designOf(`${text}\napi -> postgres`), outage);
  expect(titlesOf(found)).toEqual(["Make publishing to Jobs optional"]);
  expect(found.fixes[0]?.detail).toMatch(/loses 40\smessages\/s, unless .* outbox/);
  expect(found.impactWithFixes).toMatchObject({ failedRequests: 0, lostMessages: 40 * 1800 });
  expect(found.rows.map(({ label }) => label)).toContain("Lost messages");
  const ingest = answer(designOf(text), outage);
  expect(ingest.fixes).toEqual([]);
  expect(ingest.notes[0]).toContain("outbox");
});

test.each([
  ["optional", 40],
  ["optional, 2 retries", 40],
  ["optional, 25%", 10],
])("the timeline and the outage table lose the same messages if a publish is %s", (settings, perSecond) => {
  const design = designOf(`users writes 40/s -> api x2 -> postgres
api ~> jobs (cloud tasks): ${settings}
jobs -> worker x2`);
  const effects = [{ type: "down", target: "jobs" }] as const;
  const { analysis, report } = solve(design);
  const outage = { scope: "part", target: "jobs", effects, isLeast: true, repairMs: null } as const;
  expect(assessOutage(computeBaseline(analysis, catalog, 1, report), outage)).toMatchObject({
    dropped: [{ node: "jobs", callsPerSecond: expect.closeTo(perSecond) }],
    goneWithout: [],
  });
  expect(answer(design, failure(effects[0])).impact?.lostMessages).toBe(perSecond * 1800);
});

test("spreads a component over zones if its only zone fails", () => {
  const found = verified(
    designOf("users 100/s -> api x3", { api: { zones: 1 } }),
    failure({ type: "down", target: "zone:1" }),
  );
  expect(found.impactWithFixes?.failedRequests).toBe(0);
});

test("a fix for a zone outage gives every zone the same number of instances", () => {
  const api = { capacityPerSecond: 100, concurrency: 4, latencyMs: 40, zones: 3 };
  const outage = failure({ type: "down", target: "zone:2" });
  // Seven instances would move traffic from Zone 2 to Zone 1, and leave four if Zone 1 fails.
  expect(answer(designOf("users 340/s -> load balancer -> api x6", { api }), outage).fixes).toEqual([]);
  const overloaded = designOf("users 410/s -> load balancer -> api x6", { api });
  expect(answer(overloaded, outage).fixes).toMatchObject([{ edit: { nodeSettings: { api: { instances: 9 } } } }]);
});

test("adds a fallback with a timeout for a slow vendor", () => {
  const found = verified(
    designOf("users 20/s -> api -> stripe"),
    failure({ type: "slow", target: "stripe", amount: 50 }),
  );
  expect(titlesOf(found)).toEqual([expect.stringMatching(/fallback provider.*circuit breaker/)]);
});

test("picks a timeout that leaves time for the fallback within the SLO", () => {
  const design = designOf("users 20/s -> api -> partner api", { "partner-api": { latencyMs: 200 } });
  const journeys = new Map(
    [...design.journeys].map(([id, each]) => [id, { ...each, latencyTargets: [{ percentile: 99, ms: 2000 }] }]),
  );
  const found = verified({ ...design, journeys }, failure({ type: "slow", target: "partner-api", amount: 10 }));
  expect(found.impactWithFixes?.journeys[0]?.p99Ms).toBeLessThan(2000);
});

test("drops extra capacity if skipping a slow dependency is enough", () => {
  const [boutique] = realisticDesigns.filter(({ id }) => id === "boutique-microservices");
  const found =
    boutique && verified(boutique.open(), failure({ type: "slow", target: "recommendation-service", amount: 100 }));
  expect(found?.fixes).toMatchObject([{ title: expect.stringContaining("optional") }]);
});

test("enlarges a connection pool that a spike exhausts", () => {
  const design = designOf("users 100/s -> api x2 -> b api x20");
  const edge = [...design.edges.keys()].at(-1) ?? "";
  const found = verified(edited(design, { edgeSettings: { [edge]: { connectionPool: 3 } } }), spike(8));
  expect(titlesOf(found)).toEqual([expect.stringMatching(/^Raise the pool/)]);
  expect(found.impactWithFixes?.failedRequests).toBe(0);
});

test("fixes the most likely pair, and links to its question", () => {
  const design = designOf("users 150/s -> api x3", { api: { capacityPerSecond: 100 } });
  const found = verified(design, { type: "combinations" });
  expect(found.result).toMatch(/^Losing 2 instances of API saturates the rest/);
  expect(found.impactWithFixes?.failedRequests).toBe(0);
  expect(answer(design, found.lists[0]?.items[0]?.question ?? spike(1)).rows).toEqual(found.rows);
});

test("the p99 row shows a slowdown's failures, and the SLO that its fix still misses", () => {
  const design = designOf("users writes 40/s p99 < 2s -> api x2 -> stripe: timeout 3s");
  const [p99] = answer(design, failure({ type: "slow", target: "stripe", amount: 5 })).rows;
  expect(p99?.whatIf.text).toMatch(/^3\ss \(excludes errors\)$/);
  expect(p99?.whatIf.change).toBe("worse");
  expect(p99?.withFixes?.text).toMatch(/\(misses 2\ss SLO\)$/);
});

// Round robin sends each of 4 instances a quarter of the requests, and health checks take 30 s.
test.each([
  [{}, 1, 0],
  [{ retries: 0 }, 1, 1 / 4],
  [{ retries: 1 }, 2, (2 / 4) * (1 / 3)],
  [{ retries: 1, retryOn: "any" }, 2, (2 / 4) * (1 / 3)],
  [{ retryTarget: "same" }, 1, 1 / 4],
  [{ retryTarget: "same", policy: "least-connections" }, 1, 0],
])("Kong with %j and %d failed instances fails a request only if every attempt reaches one", (kong, amount, rate) => {
  const design = designOf("users 100/s -> kong x2 -> api x4", { kong });
  const { impact } = answer(design, failure({ type: "down", target: "api", amount }));
  expect(Number(impact?.failedRequests) / (100 * 30)).toBeCloseTo(rate, 2);
});

// Sampling adds up to 0.02 (four standard errors of 12,000 requests), and using mean loads adds 0.01. A retry sees the
// same loads as the attempt before it, but the model treats them as independent, which adds up to 0.08.
test.each(
  ["power-of-two", "least-connections"].flatMap((policy) =>
    [0, 2].flatMap((retries) => [10, 100, 1000].map((rate) => ({ policy, retries, rate }))),
  ),
)("matches the simulated errors of $policy with $retries retries at $rate req/s", ({ policy, retries, rate }) => {
  const design = designOf(`users ${rate}/s -> gateway x2 -> api x4`, {
    gateway: { policy, retries, retryTarget: "other", failedChecks: 100, healthCheckIntervalMs: 60_000 },
    api: { capacityPerSecond: 2000, latencyMs: 20, concurrency: 40 },
  });
  const seconds = 12_000 / rate;
  const effects: ScenarioEffect[] = [{ type: "down", target: "api", amount: 2, atMs: 0, forMs: 1000 * seconds }];
  const scenarios = new Map([["outage", { id: "outage", effects }]]);
  const options = { load: 1, seed: 1, seconds, warmUpSeconds: 0, scenario: "outage", tracedRequests: 0 };
  const planned = planDesignRun({ ...design, scenarios }, catalog, options);
  const timed = runToEnd(timedImpact({ design, catalog }, effects, 1));
  if (!planned.ok || !timed.ok) throw new Error("The outage is invalid.");
  const run = new SimulationRun(planned.value.plan, 1);
  while (!run.advance(1_000_000));
  const simulated = Number(reportDesignRun(planned.value, run.result).report.journeys[0]?.errorRate);
  const predicted = Number(timed.value.impact.failedRequests) / 12_000;
  expect(Math.abs(predicted - simulated)).toBeLessThan(retries === 0 ? 0.03 : 0.11);
});

test("blames the backlog of a short zone outage on health checks, and not on a failed replica", () => {
  const design = designOf(`design (3 zones)
users 100 writes/s -> kong x3 -> api x6 -> kafka x3 with 24 partitions -> worker x6
api -> postgres with 1 failover replica`);
  const { reason } = answer(design, { type: "failure", effects: [{ type: "down", target: "zone:2", forMs: 20_000 }] });
  expect(reason).toMatch(/^because health checks take/);
});

test.each(["hooks", "notifier"])("drains every message owed behind a partial connection after %s is down", (target) => {
  const design = edited(
    designOf("users 100 writes/s -> events (kafka) -> notifier (worker) x4 -> hooks (rabbitmq) -> sender (worker) x1", {
      sender: { capacityPerSecond: 50 },
    }),
    { edgeSettings: { "notifier-to-hooks": { calls: 0.3 } } },
  );
  const effects = [{ type: "down", target, forMs: 300_000 }] as const;
  // 30 messages/s are owed for 300 s, and the sender has 20/s to spare.
  const expectedMs = (1000 * 30 * 300) / 20;
  expect(Number(answer(design, { type: "failure", effects }).impact?.recoveryMs) / expectedMs).toBeCloseTo(1, 1);
  const { analysis, report } = solve(design);
  const outage = { scope: "part", target, effects, isLeast: true, repairMs: 300_000 } as const;
  const { aftermath } = assessOutage(computeBaseline(analysis, catalog, 1, report), outage) ?? {};
  expect(aftermath?.node).toBe("sender");
  expect(Number(aftermath?.lastsMs) / expectedMs).toBeCloseTo(1, 2);
});

test("replicates the messages of a broker that a zone outage stops", () => {
  const design = designOf("design (3 zones)\nusers 100 writes/s -> api x6 -> rabbitmq x1 -> worker x6");
  const { fixes, impactWithFixes } = verified(design, failure({ type: "down", target: "zone:1" }));
  expect(fixes[0]?.edit.nodeSettings?.["rabbitmq"]).toEqual({
    instances: 3,
    messageCopies: 3,
    productId: "rabbitmq-quorum-queue",
  });
  expect(impactWithFixes?.failedRequests).toBeLessThan(100 * 60);
});

test.each([
  [{ target: "zone:1", forMs: 600_000 }, true, "Make Orders fail over to Spare automatically"],
  [{ target: "orders", amount: 1, forMs: 3_600_000 }, true, "Make Orders fail over to Spare automatically"],
  [{ target: "zone:1", forMs: 600_000 }, false, "Add a standby to Orders"],
])("avoids a manual promotion in the outage %j, if failover-only is %s", (outage, failoverOnly, title) => {
  const design = designOf(
    "design (3 zones)\nusers 100 writes/s -> api x6 -> orders (postgres) x1\norders -> spare (read replica) x1",
    {
      orders: { manualPromotionMinutes: 15 },
      spare: { failoverOnly },
    },
  );
  const found = verified(design, { type: "failure", effects: [{ type: "down", ...outage }] });
  expect(titlesOf(found)).toEqual([title]);
  expect(found.impactWithFixes?.failedRequests).toBeCloseTo(100 * 60, -2);
});

test("offers one priced split if two consumers need more partitions", () => {
  const design = designOf(
    "users writes 1k/s -> api x9 -> kafka (6 partitions) -> indexer x6 300/s each, loader x6 250/s each",
  );
  const { fixes } = verified(design, spike(4));
  expect(fixes.map(({ title }) => title)).toEqual([expect.stringMatching(/^Split Kafka .* of Loader and Indexer$/)]);
  const costOf = (priced: Design): number => Number(solve(priced).report.cost.monthlyTotal);
  const added = costOf(edited(design, fixes[0]?.edit ?? {})) - costOf(design);
  expect(fixes[0]?.detail).toContain(`${formatCostDelta(added)}/month`);
});
