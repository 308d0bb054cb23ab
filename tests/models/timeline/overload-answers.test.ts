import { expect, test } from "vitest";
import { answerQuestion } from "#src/analysis/advice/what-if/answer-question.ts";
import { describeDifferences, expectedRun } from "#src/analysis/metrics/simulation/expected-run.ts";
import { schedulePlayback } from "#src/analysis/metrics/simulation/playback-schedule.ts";
import { describeOutageImpact } from "#src/analysis/what-if/describe-journey-impact.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { runToEnd } from "#src/core/util/collections.ts";
import { NO_VALUE } from "#src/core/util/format.ts";
import { solve } from "../../support/solved-state.ts";
import { type DesignText, designOf, present } from "../design-reports.ts";
import { oneService, pipeline, serves, spike, timed } from "./timeline-designs.ts";

function answerOf(text: DesignText, effect: ScenarioEffect) {
  const answer = runToEnd(answerQuestion(solve(designOf(text)), { type: "failure", effects: [effect] }));
  if (!answer.ok) throw new Error(answer.problem.message);
  return answer.value;
}

/** A fifth of the reads call a search service with a timeout. The other journey is independent. */
const withSearch = (capacity: number): DesignText => ({
  nodes: [
    ["client", "client"],
    ["editor", "client"],
    ["api", "service", serves(5000)],
    ["search", "service", serves(capacity)],
    ["drafts", "service", serves(500)],
  ],
  edges: [
    ["client", "api"],
    ["api", "search", { calls: 0.2, timeoutMs: 5000 }],
    ["editor", "drafts"],
  ],
  journeys: [
    { id: "browse", name: "Browse", source: "client", ratePerSecond: 100 },
    { id: "save", name: "Save", source: "editor", ratePerSecond: 100 },
  ],
});

test("the p99 row shows the journey whose slow requests time out, although its successes get faster", () => {
  expect(answerOf(withSearch(40), spike(3, 36_000)).rows[0]).toMatchObject({
    subject: "Browse",
    whatIf: { text: expect.stringMatching(/% fail/), change: "worse" },
  });
});

test("a spike that multiplies the usual failures reports an unchanged error rate", () => {
  // Every search times out: 20 of the 200 req/s.
  const { result, reason, outcome, rows } = answerOf(withSearch(10), spike(2, 3600));
  expect(result).toMatch(/^The error rate stays at 10%/);
  expect(reason).toMatch(/^because search is already overloaded\. In total, about 140,000 requests fail/);
  expect(outcome).toBe("bad");
  expect(rows.slice(1, 4).map(({ now, whatIf }) => [now.text, whatIf.text])).toEqual([
    ["10%", "10%"],
    ["Growing", "Growing"],
    [NO_VALUE, "Still overloaded"],
  ]);
});

test("the p99 row doesn't improve during a spike if the slowest requests already fail", () => {
  const design = withSearch(10);
  const { rows } = answerOf({ ...design, journeys: design.journeys?.slice(0, 1) ?? [] }, spike(2, 3600));
  expect(rows[0]).toMatchObject({ now: { text: "20% fail" }, whatIf: { text: "20% fail" } });
});

const throttled = pipeline(serves(1000), {}, { rateLimitPerSecond: 14, latencyMs: 1 }, "external-api");

test("a small spike counts a backlog that already grows, and blames the consumer's dependency", () => {
  const { impact, notes, reason } = answerOf(throttled, spike(1.01, 3600));
  expect(Number(impact?.peakBacklog) / ((101 - 14) * 3600)).toBeCloseTo(1, 2);
  expect(impact?.recoveryMs).toBeNull();
  expect(reason).toBe("because backend is overloaded.");
  expect(notes).toContain("Normal traffic already overloads backend.");
});

test("a spike marks a quota with its demand, and names the backlog that never drains", () => {
  const { marks, result } = answerOf(throttled, spike(1.4, 3600));
  expect(marks.at(-1)?.label).toMatch(/^1,?000% of quota/);
  expect(result).toContain("the backlog for worker never drains");
});

test("a backlog that starts only after the event has no size of 0", () => {
  const { nodes, edges, ...rest } = pipeline(serves(200));
  const chained: DesignText = {
    ...rest,
    nodes: [...nodes, ["outbox", "queue"], ["mailer", "worker", serves(50)]],
    edges: [...edges, ["worker", "outbox"], ["outbox", "mailer"]],
  };
  const { lists } = answerOf(chained, { type: "slow", target: "worker", amount: 100, forMs: 60_000 });
  const backlogs = lists.find(({ title }) => title === "Backlogs")?.items;
  expect(backlogs).toContainEqual({ text: "mailer: builds up in outbox afterward, never drains" });
});

test.each([
  [120_000, /^About 10,000 requests wait over 10\ss because.* In a longer outage, 20% of requests fail/],
  [360_000, /^Once queues are full, 20% of requests fail/],
])("a queue absorbs the start of a %d ms outage, which is the cause of the overload", (forMs, lead) => {
  const text = oneService(serves(40, { instances: 3 }));
  const { result, reason } = answerOf(text, { type: "down", target: "api", amount: 1, forMs });
  expect(`${result} ${reason}`).toMatch(lead);
  expect(reason).toContain("because 1 instance of api is down, which overloads the rest.");
});

test("a growing backlog isn't shown as 0 if the question doesn't add to it", () => {
  const { rows, outcome } = answerOf(throttled, spike(1, 3600));
  expect(rows.find(({ label }) => label === "Peak backlog")?.whatIf.text).toBe("Growing");
  expect(outcome).toBe("warning");
});

test.each([
  ["has spare capacity", 40, undefined],
  ["is overloaded", 20, expect.stringMatching(/overloads api\. .*enough capacity per instance for 70%/)],
])("an outage's lead quotes the outage table, and its rows only count, if the design %s", (_, capacity, note) => {
  const text = oneService(serves(capacity, { instances: 3 }));
  const { design, analysis, catalog } = solve(designOf(text));
  const [row] = whatIf(analysis, catalog, { load: 1, among: ({ scope }) => scope === "instance" }).consequences;
  const { result, rows, premise, impact } = answerOf(text, {
    type: "down",
    target: "api",
    amount: 1,
    forMs: 7_200_000,
  });
  expect(result.toLowerCase()).toBe(describeOutageImpact(design, present(row)));
  expect(JSON.stringify(rows)).not.toContain("%");
  expect(premise).toEqual(note);
  expect(impact?.before.okPerSecond).toBe(100);
});

test("a spike on an overloaded design gives totals before and after", () => {
  const { result, reason, lists } = answerOf({ ...oneService(), ratePerSecond: 250 }, spike(2, 7200));
  expect(result).toBe("60% of requests fail and 40% are slow");
  expect(reason).toContain("Normally, 20% of requests fail and 80% are slow.");
  // (500 - 200) req/s for two hours.
  expect(lists[0]?.items[0]?.text).toMatch(/: 2\.2M \(60% fail/);
});

test("a card behind an overloaded consumer shows only the traffic that gets through", () => {
  const { marks } = answerOf(
    pipeline(serves(200, { holdsWorkerWhileWaiting: false }), {}, serves(1000)),
    spike(8, 600),
  );
  expect(marks.at(-1)).toMatchObject({ node: "backend", label: "20% busy" });
});

test.each([
  ["stream", 6000],
  ["queue", 3000 + 3000],
])("a %s with two stopped consumers holds each message once", (kind, messages) => {
  const design = designOf({
    operation: "write",
    nodes: [
      ["client", "client"],
      ["broker", kind],
      ["a", "worker", serves(500)],
      ["b", "worker", serves(500)],
    ],
    edges: [
      ["client", "broker"],
      ["broker", "a"],
      ["broker", "b"],
    ],
  });
  const { impact, brokerPeaks } = timed(
    design,
    ["a", "b"].map((target) => ({ type: "down", target, forMs: 60_000 })),
  );
  expect(impact.peakBacklog).toBe(messages);
  expect(brokerPeaks.get("broker")).toBeCloseTo(messages, 0);
});

test.each([
  [30, []],
  [600, ["Recovery takes 60 min. This run stops after the first 5 min of it."]],
])(
  "the simulation of a %d s spike charts its backlog, and shows the recovery or says that it doesn't",
  (seconds, notes) => {
    const text = pipeline(serves(200));
    const [journey = ""] = designOf(text).journeys.keys();
    const effects = [{ ...spike(8, seconds), journey }];
    const expected = expectedRun(effects, timed(designOf(text), effects).impact);
    expect(expected).toMatchObject({ journey, backlogNode: "worker" });
    const differences = describeDifferences(
      expected,
      schedulePlayback(effects, 300, { recoveryMs: present(expected.recoveryMs) }),
    );
    expect(differences.map((each) => each.replaceAll("\u00a0", " "))).toEqual(notes);
  },
);

test("the simulation of a long spike ends once the design has settled, and says so", () => {
  const effects = [spike(3, 3600)];
  const expectedOf = (settings: object) => expectedRun(effects, timed(designOf(oneService(settings)), effects).impact);
  expect(expectedOf({}).settledMs, "the overload lasts as long as the spike").toBeUndefined();
  const expected = expectedOf({ instances: 4 });
  const schedule = schedulePlayback(effects, 300, { settledMs: expected.settledMs });
  expect(describeDifferences(expected, schedule).join().replaceAll("\u00a0", " ")).toBe(
    "This run shows the first 50 s of 60 min.",
  );
});

test.each([
  [15, /^No requests fail, but the p99 .* rises to 7\.\d\ss/],
  [60, /^About 1[56],000 requests wait over 10\ss$/],
])("a %d s spike leads with its long waits if it has any", (seconds, lead) => {
  // At 300 req/s against 200, the wait grows by 0.5 s per second, so it passes 10 s after 20 s and peaks at 30 s.
  // Then it falls by 0.5 s per second at 100 req/s: 40 s × 300 + 40 s × 100, within one time step.
  expect(answerOf(oneService(), spike(3, seconds)).result).toMatch(lead);
});
