import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { previewFix } from "#src/analysis/advice/fix-preview.ts";
import { topActions } from "#src/analysis/advice/top-actions.ts";
import { answerQuestion } from "#src/analysis/advice/what-if/answer-question.ts";
import { failedShareOf } from "#src/analysis/advice/what-if/timed-rows.ts";
import { describeWorsenedAnswers } from "#src/analysis/advice/what-if/worsened-answers.ts";
import { solvedStateOf } from "#src/api/solved-state.ts";
import { applyEdit } from "#src/core/design/commands/apply-edit.ts";
import type { DesignEdit } from "#src/core/design/design-edit.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { indexById, maxBy, runToEnd } from "#src/core/util/collections.ts";
import type { Result } from "#src/core/util/result.ts";
import { realisticDesigns } from "../support/realistic/realistic-designs.ts";
import { sampleOf } from "../support/sample-size.ts";
import { sketchFrom } from "../support/sketches.ts";
import { solve } from "../support/solved-state.ts";
import { present } from "./design-reports.ts";
import { spike, timed } from "./timeline/timeline-designs.ts";

function unwrap<Value>(result: Result<Value, unknown>): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}

const edited = (design: Design, edit: DesignEdit): Design => unwrap(applyEdit(design, { edit, kinds: kindDirectory }));
const answerOf = (design: Design, effect: ScenarioEffect) =>
  unwrap(runToEnd(answerQuestion(solve(design), { type: "failure", effects: [effect] })));
const withSaved = (design: Design, ...effects: ScenarioEffect[]): Design => ({
  ...design,
  scenarios: indexById(effects.map((effect, index) => ({ id: `q${index}`, name: `Q${index}`, effects: [effect] }))),
});
const warningsOf = (design: Design, edit: DesignEdit) =>
  unwrap(runToEnd(previewFix(design, catalog, { edit, load: 1, whatIfEffects: [] }))).warnings;

const file = new URL("../support/realistic/billing-31-before-zone-fixes.plimsoll.json", import.meta.url);
const billing = unwrap(readDesignFile(readFileSync(file, "utf8"), kindDirectory));

test("the fixes for a zone outage keep a gateway scaling in a spike, and a fixed count gets a warning", () => {
  const sale = spike(8, 7200);
  const { fixes } = answerOf(billing, { type: "down", target: "zone:1", forMs: 600_000 });
  expect(fixes.map(({ title, detail }) => title + detail).join()).toContain("API gateway from 2 to at least 3");
  const fixed = fixes.reduce((design, { edit }) => edited(design, edit), billing);
  expect(failedShareOf(timed(fixed, [sale]).impact)).toBeLessThan(0.02);
  const pinned = edited(billing, { nodeSettings: { "api-gateway": { instances: 3 } } });
  expect(runToEnd(describeWorsenedAnswers(solve(withSaved(billing, sale)), pinned))).toEqual([
    "Worsens “Q0”: its error rate rises from 1% to 99.66%.",
  ]);
});

test("a spike's fixes cost a reshard per month, and instances only while the spike lasts", () => {
  const { rows, fixes } = answerOf(sketchFrom("Users 20k/s writes -> API -> Postgres"), spike(8, 7200));
  const monthly = /\$[\d,]+\/month/.exec(present(fixes.find(({ title }) => title.endsWith("shards"))).detail)?.[0];
  const cost = rows.find(({ label }) => label === "Cost of fixes")?.withFixes?.text;
  expect(cost?.split(" + ")).toEqual([expect.stringMatching(/^\$[\d.]+$/), monthly]);
});

test("the total of a spike's fixes is a minimum if a quota increase has no price", () => {
  const sketch = "users 50/s -> api x1 (service, 100/s each) -> vendor (external api, rate limit: 100/s)";
  const { rows } = answerOf(sketchFrom(sketch), spike(3, 3600));
  expect(rows.find(({ label }) => label === "Cost of fixes")?.withFixes?.text).toMatch(/^\$[\d.]+ or more$/);
  expect(rows.map(({ label }) => label)).not.toContain("Extra cost");
});

function spikeLabelOf(sketch: string, id: string): string | undefined {
  return answerOf(sketchFrom(sketch), spike(3, 3600)).marks.find(({ node }) => node === id)?.label;
}

test.each([
  [98, /busy$/],
  [1000, /^Blocked$/],
])("behind a service that handles %i req/s, a worker is blocked only if its quota is reached", (capacity, label) => {
  const sketch = `users 50/s writes -> api x1 (service, ${capacity}/s each)
api ~> jobs (queue): 50%
jobs -> sender x2 (worker, 100/s each) -> vendor (external api, rate limit: 60/s, 150ms latency)`;
  expect(spikeLabelOf(sketch, "sender")).toMatch(label);
});

test("a consumer that falls behind on uneven partitions is a cause, not the next limit", () => {
  const sketch = `cars 5000/s writes -> events x3 (stream, product: kafka, 24 partitions)
events -> archiver x5 (worker, 3000/s each)`;
  expect(spikeLabelOf(sketch, "archiver")).toBe("104% of capacity");
});

test("a fix for one question names the saved scenario that it worsens, and counts those that it skips", () => {
  const slow = { type: "slow", target: "payments", amount: 10, forMs: 600_000 } as const;
  const design = sketchFrom("Users 10/s -> API -> Payments (external, 200ms)");
  const [call = ""] = [...design.edges.keys()].slice(-1);
  const edit = { edgeSettings: { [call]: { timeoutMs: 1000 } } };
  expect(warningsOf(design, edit)).toEqual([]);
  expect(warningsOf(withSaved(design, spike(1, 60), slow), edit).at(-1)).toMatch(/^Worsens “Q1”: its error rate rises/);
  const many = withSaved(design, ...Array.from({ length: 70 }, () => spike(1, 60)));
  expect(warningsOf(many, {})).toEqual(["Not checked against 4 saved scenarios."]);
});

test("a fallback doesn't worsen an outage by serving the slow requests that failed", () => {
  const outage = { type: "down", target: "payments", forMs: 600_000 } as const;
  const design = withSaved(sketchFrom("Users 10/s -> API\nAPI -> Payments (external, 300ms): 40%"), outage);
  const [fallback] = answerOf(design, outage).fixes;
  const fixed = edited(design, present(fallback).edit);
  const p99Of = (variant: Design): number => Number(timed(variant, [outage]).impact.journeys[0]?.p99Ms);
  expect(p99Of(fixed)).toBeGreaterThan(Math.max(100, 2 * p99Of(design)));
  expect(runToEnd(describeWorsenedAnswers(solve(design), fixed))).toEqual([]);
});

test("an answer leads with the slow requests, and doesn't blame their cause for a quota's rare errors", () => {
  const design = sketchFrom(`Users 200/s -> API x3 (service, 200/s each)
API -> Vendor (external api, 100ms latency, rate limit: 300/s): 40%`);
  const { result, reason, impact } = answerOf(design, spike(3, 3600));
  const scaledOut = timed(edited(design, { nodeSettings: { api: { instances: 6 } } }), [spike(3, 3600)]).impact;
  expect(scaledOut.failedRequests / Number(impact?.failedRequests)).toBeCloseTo(1, 1);
  expect(result).toMatch(/^99\.\d+% of requests are slow$/);
  expect(reason).toMatch(/^because API is overloaded\. About [\d,]+ requests fail/);
});

test("the backlogs say which messages the peak counts once, and a note names the limit that paces them", () => {
  const design = sketchFrom(`Users 100/s writes -> API (service, 1000/s each) ~> Events (stream, 12 partitions)
Events -> Mailer x1 (worker, 150/s each) -> Mail (external api, rate limit: 500/s)
Events -> Indexer x1 (worker, 200/s each)`);
  const { impact, lists, notes } = answerOf(design, spike(3, 600));
  expect(Number(impact?.peakBacklog) / 90_000).toBeCloseTo(1, 2);
  expect(lists.find(({ title }) => title === "Backlogs")?.items.map(({ text }) => text.split(", ")[0])).toEqual([
    "Mailer: up to 90,000 messages in Events",
    "Indexer: up to 60,000 of the same messages in Events",
  ]);
  expect(notes).toContainEqual(expect.stringMatching(/within the rate limit of Mail\.$/));
});

test.each(sampleOf(realisticDesigns, 19))("no fix of $id worsens a saved answer without saying so", ({ open }) => {
  const target = present(maxBy(solve(open()).report.nodes, ({ demandUtilization }) => demandUtilization)).id;
  const saved = [spike(4, 600), { type: "slow", target, amount: 5, forMs: 600_000 } as const];
  const design = withSaved(open(), ...saved);
  const state = solvedStateOf(design, {});
  const riskEdits = state.report.risks.flatMap(({ fix }) => fix?.edit ?? []).slice(0, 2);
  const fixes = [
    ...answerOf(design, spike(4, 600)).fixes.map(({ edit, detail }) => ({ edits: [edit], text: detail })),
    ...topActions(state)
      .slice(0, 1)
      .map(({ edit, note = "" }) => ({ edits: [edit], text: note })),
    ...riskEdits.map((edit) => ({ edits: [edit], text: warningsOf(design, edit).join(" ") })),
  ];
  expect(fixes).not.toEqual([]);
  for (const [index, effect] of saved.entries()) {
    const before = timed(design, [effect]);
    for (const { edits, text } of fixes) {
      const after = timed(edits.reduce(edited, design), [effect]);
      const isWorse =
        failedShareOf(after.impact) > 1.1 * failedShareOf(before.impact) + 1e-4 ||
        after.impact.lostMessages > 1.1 * before.impact.lostMessages + 1 ||
        (after.impact.recoveryMs === null && before.impact.recoveryMs !== null && before.growing.length === 0);
      if (isWorse) expect(text, JSON.stringify(edits)).toContain(`orsens “Q${index}”`);
    }
  }
});
