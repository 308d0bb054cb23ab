import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { answerQuestion } from "#src/analysis/advice/what-if/answer-question.ts";
import { summarizeCompletion } from "#src/analysis/metrics/simulation/completion-rate.ts";
import { describeTotals } from "#src/analysis/metrics/simulation/describe-totals.ts";
import { planDesignRun, reportDesignRun } from "#src/analysis/metrics/simulation/simulate-design.ts";
import { formatLeadWithCaveats } from "#src/analysis/metrics/text/answer-caveats.ts";
import type { Design, ScenarioEffect, Settings } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { SimulationRun } from "#src/core/engine/simulation/results/simulation-run.ts";
import { runToEnd } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { templateDesign } from "../support/io/sample-designs.ts";
import { sketchFrom } from "../support/sketches.ts";
import { solve } from "../support/solved-state.ts";
import { spike, timed } from "./timeline/timeline-designs.ts";

function withSettings(design: Design, id: string, settings: Settings): Design {
  const node = design.nodes.get(id);
  if (node === undefined) throw new Error(`No component ${id}`);
  return { ...design, nodes: new Map(design.nodes).set(id, { ...node, settings: { ...node.settings, ...settings } }) };
}

function simulate(design: Design, seconds: number, effect?: ScenarioEffect, load = 1) {
  const scenarios = new Map(effect && [["s", { id: "s", effects: [{ ...effect, atMs: 1000 }] }]]);
  const options = { load, seed: 1, seconds, warmUpSeconds: effect ? 0 : seconds / 4, scenario: effect ? "s" : null };
  const planned = planDesignRun({ ...design, scenarios }, catalog, options);
  if (!planned.ok) throw new Error(JSON.stringify(planned.problem));
  const run = new SimulationRun(planned.value.plan, 1);
  while (!run.advance(1_000_000));
  return reportDesignRun(planned.value, run.result).report;
}

function answer(design: Design, effect: ScenarioEffect, load = 1) {
  const answered = runToEnd(answerQuestion(solve(design, load), { type: "failure", effects: [effect] }));
  if (!answered.ok) throw new Error(answered.problem.message);
  return answered.value;
}

/** Within 10%, which covers the noise of one short run. */
const expectNear = (actual: number | null | undefined, expected: number | null | undefined) =>
  expect(Math.abs(Number(actual) / Number(expected) - 1), `${actual} against ${expected}`).toBeLessThan(0.1);
const down = (target: string, seconds: number): ScenarioEffect => ({ type: "down", target, forMs: 1000 * seconds });

describe("a consumer that sends 72 calls/s to a quota of 50", () => {
  const queued = sketchFrom("users writes 72/s -> api x2 ~> jobs queue -> worker x4 -> google maps");

  it("builds the same backlog in every engine, and is overloaded", () => {
    const design = sketchFrom("users writes 72/s -> api x2 ~> kafka x3 -> worker x4 -> google maps");
    const { report } = solve(design);
    expect(report.verdict).toMatchObject({ overloaded: true, passed: false });
    expect(itemById(report.nodes, "worker")?.backlog?.deadLettersPerSecond).toBe(0);
    expect(formatLeadWithCaveats(design, report)).toMatch(
      /The backlog for Worker grows by 22\smessages\/s, because Google Maps/,
    );
    expect(solve(design, 0.98 * Number(report.maxLoad)).report.verdict.overloaded).toBe(false);
    const simulated = simulate(design, 160);
    expectNear(itemById(simulated.nodes, "google-maps")?.arrivalsPerSecond, 72);
    expectNear(simulated.totals.peakBacklog?.count, 22 * 200);
    expectNear(timed(design, [spike(1.1, 100)]).impact.peakBacklog, (1.1 * 72 - 50) * 100);
  });

  it.each([
    [{ maxReceives: 5 }, "dead-lettered", "deadLetters"],
    [{ deliveryGuarantee: "at-most-once" }, "lost", "lostMessages"],
  ] as const)("gives up on the excess with %o", (settings, outcome, total) => {
    const design = withSettings(queued, "jobs-queue", settings);
    const { report } = solve(design);
    expect(report.verdict.messages).toEqual([{ node: "worker", outcome, perSecond: expect.closeTo(22, 1) }]);
    const simulated = simulate(design, 120);
    expectNear(simulated.totals[total], 22 * 120);
    const [solved, measured] = [report, simulated].map(({ nodes }) => nodes.at(-1)?.arrivalsPerSecond);
    expectNear(measured, solved);
    expectNear(timed(design, [spike(2, 600)]).impact[total], (144 - 50 - 2 * 22) * 600);
  });
});

describe("a 3-minute job on SQS", () => {
  const design = sketchFrom("users writes 1/s -> api x2 ~> jobs (sqs) -> runners x100 3 min");

  it.each([
    [{}, 0.45],
    [{ visibilityTimeoutMs: 100_000 }, 0.9],
    [{ visibilityTimeoutMs: 30_000 }, 1],
  ])("has the same utilization in both solvers with %o", (settings, utilization) => {
    const changed = withSettings(design, "jobs", settings);
    const { report } = solve(changed);
    expect(report.verdict.overloaded).toBe(utilization === 1);
    expect(report.verdict.messages).toBeUndefined();
    for (const { nodes } of [report, simulate(changed, 3000)]) expectNear(nodes.at(-1)?.utilization, utilization);
  });

  it("is dead-lettered if it outlasts every attempt", () => {
    const changed = withSettings(design, "jobs", { visibilityTimeoutMs: 50_000, maxReceives: 2 });
    expectNear(solve(changed).report.verdict.messages?.[0]?.perSecond, 1);
    expectNear(simulate(changed, 2000).totals.deadLetters, 2000);
  });
});

describe("an outage of a consumer's dependency", () => {
  it("dead-letters the invoices of a billing design, and the answer leads with that", () => {
    const file = readDesignFile(
      readFileSync("tests/support/realistic/billing-10.plimsoll.json", "utf8"),
      kindDirectory,
    );
    const { outcome, result, rows } = answer(file.ok ? file.value : expect.unreachable(), down("external-api", 600));
    expect(outcome).toBe("bad");
    expect(result).toMatch(/^No requests fail, but about 24,000 messages are dead-lettered/);
    expect(rows.find(({ label }) => label === "Dead-lettered messages")?.whatIf.text).toBe("24,000");
  });

  const partial = sketchFrom("users writes 50/s -> api x2 ~> jobs (sqs) -> worker x4\nworker -> stripe 40%");

  it("dead-letters the messages that make the failed call, once their attempts end", () => {
    const design = withSettings(partial, "jobs", { maxReceives: 3 });
    expect(timed(design, [down("stripe", 50)]).impact).toMatchObject({ deadLetters: 0, recoveryMs: 30_000 });
    expectNear(timed(design, [down("stripe", 160)]).impact.deadLetters, 20 * (160 - 60));
    const simulated = simulate(design, 200, down("stripe", 160));
    expectNear(simulated.totals.deadLetters, 20 * (160 - 60));
    expect(summarizeCompletion(design, simulated)).toMatch(/^[\d,]+ messages were dead-lettered\./);
    expect(describeTotals(design, simulated).run.map(([label]) => label)).toContain("Dead-lettered messages");
  });

  it("uses no attempts if the consumer itself is down", () => {
    const { impact } = timed(withSettings(partial, "jobs", { maxReceives: 3 }), [down("worker", 600)]);
    expect(impact).toMatchObject({ deadLetters: 0, peakBacklog: 50 * 600 });
  });

  it("loses the same async calls in the timeline and the simulator if no broker keeps them", () => {
    const design = sketchFrom("users writes 50/s -> api x2 ~> audit service x2");
    const effect = down("audit-service", 30);
    expectNear(simulate(design, 40, effect).totals.lostMessages, timed(design, [effect]).impact.lostMessages);
  });
});

it("recovers from a long spike at the same time in the timeline and the simulator", () => {
  const design = sketchFrom("users reads 50/s -> alb -> api x1 100 rps each");
  const { impact } = timed(design, [spike(3, 600)]);
  const { totals } = simulate(design, 900, spike(3, 600));
  expectNear(1000 * (Number(totals.recoveredAtSeconds) - 601), impact.recoveryMs);
  expectNear(totals.failedRequests, impact.failedRequests);
});

it("warns of a collapse only if a busy component is behind a timeout and a circuit breaker", async () => {
  const design = await templateDesign("rpc-services");
  const busy = answer(design, down("answers", 10), 0.37);
  expect(busy).toMatchObject({ outcome: "warning", impact: { mayCollapse: ["prices"] } });
  expect(busy.result).toMatch(/Price service may collapse/);
  expect(answer(design, down("answers", 10), 0.1).impact?.mayCollapse).toEqual([]);
});

it("counts the errors of a failed instance among the running ones, and not the autoscaling maximum", async () => {
  const template = await templateDesign("auto-scaling");
  const journeys = [...template.journeys].map(([id, { arrivals, ...steady }]) => [id, steady] as const);
  const design = { ...template, journeys: new Map(journeys) };
  const effect = { ...down("group", 5), amount: 1 };
  expectNear(
    answer(design, effect, 0.6).impact?.failedRequests,
    simulate(design, 7, effect, 0.6).totals.failedRequests,
  );
});
