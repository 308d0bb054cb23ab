import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import type { ComparisonCell, OptionComparison } from "#src/analysis/comparison/option-comparison.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { sizedFor } from "#src/analysis/compile/sizing-load.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { headlineTiles } from "#src/analysis/metrics/headline-tiles.ts";
import { swapProduct } from "#src/analysis/planning/swap/swap-product.ts";
import { applyProposal, withoutProposals } from "#src/analysis/proposals/apply-proposal.ts";
import { saveProposal } from "#src/analysis/proposals/proposal-commands.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { refinedReport } from "#src/analysis/report/refined-report.ts";
import { riskListNote } from "#src/analysis/risks/risk-notes.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import type { Design, Scenario } from "#src/core/design/document.ts";
import { indexById, runToEnd, sumBy } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { required } from "#src/core/util/required.ts";
import { type Result, valueOrNull } from "#src/core/util/result.ts";
import { reviewedDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { leadFixes } from "../lead-fixes.ts";
import { applyLeadFix } from "../recommended-fix.ts";
import { answerQuestion } from "../what-if/answer-question.ts";
import { compareProposals } from "./compare-proposals.ts";

const unwrap = <Value>(result: Result<Value, unknown>): Value => required(valueOrNull(result), JSON.stringify(result));
const compare = (stored: Design, load = 1): OptionComparison => runToEnd(compareProposals(stored, catalog, { load }));
const textsOf = (cells: readonly ComparisonCell[]) => cells.map(({ text }) => text.replace(/\s/g, " "));

function cellsOf({ rows }: OptionComparison, label: string): readonly ComparisonCell[] {
  return required(
    rows.find((row) => row.label === label),
    label,
  ).cells;
}

function openAlone(drawn: Design, load: number) {
  const design = sizedFor(drawn, load);
  const analysis = unwrap(prepareAnalysis(design, catalog));
  return { design, catalog, analysis, whatIfEffects: [], report: fullReportAt(analysis, catalog, load) };
}

function withSwap(id: string): Design {
  const design = { ...required(itemById(reviewedDesigns, id), id).open(), scenarios: new Map() };
  const target = [...design.nodes.values()].find(({ kind }) => kind === "relational-database")?.id ?? "";
  const proposed = finishEdit(design, unwrap(swapProduct(design, { target, to: "DynamoDB" })));
  return unwrap(saveProposal(design, { id: "swap", name: "DynamoDB", proposed }));
}

const dollarsOf = (text: string): number => Number(text.replace(/[$,]/g, ""));

test.each([
  ["parcel-final", 1],
  ["parcel-final", 5],
  ["shop", 0.5],
  ["shop", 20],
])("each column of %s at %d× has the numbers of its design alone", (id, load) => {
  const stored = withSwap(id);
  const comparison = compare(stored, load);
  const proposed = applyProposal(stored, required(stored.proposals.get("swap"), "proposal")).design;
  const [before, after] = [withoutProposals(stored), proposed].map((design, column) => {
    const report = refinedReport(openAlone(design, load));
    const tiles = headlineTiles(design, report, null);
    const shown = comparison.rows.map(({ cells }) => cells[column]);
    for (const tile of [tiles.throughput, tiles.latency, tiles.availability]) {
      if (tile.label === "Saturates at") continue;
      const cell = shown.find((each) => JSON.stringify(each?.metric) === JSON.stringify(tile.metric));
      const text =
        tile.metric?.figure === "failedFraction" ? cellsOf(comparison, tile.label)[column]?.text : cell?.text;
      expect(text, tile.label).toContain(tile.value);
    }
    // The comparison can show more digits of a cost than its tile does.
    const cost = dollarsOf(cellsOf(comparison, "Monthly cost")[column]?.text ?? "");
    const exact = report.cost.monthlyTotal ?? 0;
    expect(Math.abs(cost - exact)).toBeLessThanOrEqual(Math.abs(dollarsOf(tiles.cost.value) - exact));
    return cost;
  });
  const { changes, risks } = required(comparison.options[0], "option");
  const changeCost = sumBy(changes, ({ monthlyCost }) => monthlyCost ?? 0);
  expect(roundToDigits(changeCost, 2)).toBe(roundToDigits(Number(after) - Number(before), 2));
  // Parcels DB shares no journey with the search index, and doesn't decide the keys of the stream.
  expect(JSON.stringify(risks)).not.toMatch(/Address index|hot key/i);
});

const overloaded = `users reads 4k/s -> api -> orders postgres (capacityPerSecond=2000)
proposal "Add cache" { api -> redis }`;

test("leads with the load that a proposal handles, and shows no latency for an overload", () => {
  const comparison = compare(sketchFrom(overloaded));
  const { headline, risks } = required(comparison.options[0], "option");
  expect(headline.summary).toMatch(/^Add cache handles 4,000\sreq\/s, for \$[\d,]+ (more|less) per month$/);
  expect(headline.detail).toMatch(/^The current design reaches 2,000\sreq\/s\.$/);
  expect(cellsOf(comparison, "p99 latency")).toMatchObject([{ text: "Overloaded", status: "bad" }, { status: "good" }]);
  expect(risks?.resolved.map(({ title }) => title)).toContain("Orders Postgres is overloaded");
});

test("prices the instances that a change saves elsewhere on a line of their own", () => {
  const sketch =
    'users reads 20k/s -> edge cdn (hitRatio=0.1) -> api\nproposal "Cache more" { edge cdn (hitRatio=0.9) }';
  const [own, indirect] = compare(sketchFrom(sketch)).options[0]?.changes ?? [];
  expect(own?.text).toMatch(/^Edge CDN: /);
  expect(indirect?.text).toMatch(/^As a result, API: \d+ → \d+ instances$/);
  expect(indirect?.monthlyCost).toBeLessThan(0);
});

test("prices each change by itself, however the totals round", () => {
  const sketch = `users 9/s -> api x900 on m7g.4xlarge, mailer x4 on m7g.xlarge, admin app x5 on m7g.large
proposal "Resize" { mailer x21\nadmin app x2 }`;
  // An m7g.large costs $0.0816 an hour, or $59.57 a month, and an m7g.xlarge twice that.
  const changes = compare(sketchFrom(sketch)).options[0]?.changes ?? [];
  expect(changes.map(({ monthlyCost }) => monthlyCost)).toEqual([2025, -179]);
});

test("never hides a row that got worse", () => {
  const names = ["a", "b", "c", "d"];
  const chains = names.map((name) => `${name} users 9/s -> ${name} api x2 (service, 10ms latency)`);
  const edits = [500, 100, 20, 5].map((ms, index) => `${names[index]} api (${ms}ms latency)`);
  const { rows } = compare(sketchFrom(`${chains.join("\n")}\nproposal "Mixed" {\n${edits.join("\n")}\n}`));
  const latencies = rows.filter(({ label }) => label === "p99 latency");
  expect(latencies.map(({ cells, isSecondary }) => [cells[1]?.change, isSecondary])).toEqual([
    ["worse", false],
    ["worse", false],
    ["worse", false],
    ["better", true],
  ]);
});

test("gives no credit to a proposal that only lowers the traffic", () => {
  const design = withoutProposals(sketchFrom(overloaded));
  const journeys = indexById([...design.journeys.values()].map((journey) => ({ ...journey, ratePerSecond: 500 })));
  const comparison = compare(
    unwrap(saveProposal(design, { id: "a", name: "Less", proposed: { ...design, journeys } })),
  );
  expect(comparison.loadLabel).toBe("At peak load");
  expect(textsOf(cellsOf(comparison, "Traffic"))).toEqual(["4,000 req/s", "500 req/s"]);
  expect(comparison.options[0]?.headline.detail).toMatch(/^The traffic differs/);
  expect(comparison.rows.filter(({ cells }) => cells[1]?.status === "good" || cells[1]?.change)).toEqual([]);
});

test("quotes each saved scenario's own answer, or says why it doesn't apply", () => {
  const sketch = sketchFrom("users reads 500/s -> api -> redis, orders postgres");
  const question = {
    type: "failure",
    effects: [{ type: "errors", target: "redis", amount: 0.5, forMs: 60_000 }],
  } as const;
  const scenarios: readonly Scenario[] = [
    { id: "errors", name: "Errors", effects: [{ ...question.effects[0], target: "api" }] },
    { id: "cache", name: "Cache errors", effects: question.effects },
    { id: "growth", name: "Growth", question: { type: "growth", multiple: 2 } },
  ];
  const design = { ...sketch, scenarios: indexById(scenarios) };
  const proposed = finishEdit(design, unwrap(removeItems(design, { ids: ["redis"] })));
  const comparison = compare(unwrap(saveProposal(design, { id: "a", name: "No cache", proposed })));
  const effects = scenarios[0]?.effects ?? [];
  const { rows } = unwrap(runToEnd(answerQuestion(openAlone(design, 1), { type: "failure", effects })));
  const failed = rows.find(({ label }) => label === "Failed requests")?.whatIf.text;
  expect(cellsOf(comparison, "Errors")[0]).toMatchObject({ text: `${failed} fail`, status: "bad" });
  expect(cellsOf(comparison, "Cache errors")[1]).toMatchObject({
    text: "Doesn't apply",
    note: "Its target is removed",
  });
  expect(textsOf(cellsOf(comparison, "Growth"))).toEqual(["Handles it", "Handles it"]);
});

test("shows a saved spike's slow requests and missed SLO, with the outcome of its own answer", () => {
  const sketch = sketchFrom(`users -> api (service, 1 instance, 400/s each)
api -> vendor (external api, 100ms latency, rate limit: 300/s): 40%
journey Browse: from users, reads, 200/s, p99 < 1s
proposal "Scale out" { api x3 (200/s each) }
proposal "Scale out more" { api x6 }`);
  const effects = [{ type: "traffic", amount: 3, forMs: 3_600_000 }] as const;
  const stored = { ...sketch, scenarios: indexById([{ id: "spike", name: "Spike", effects }]) };
  const proposed = [...stored.proposals.values()].map((proposal) => applyProposal(stored, proposal).design);
  const outcomes = [withoutProposals(stored), ...proposed].map(
    (design) => unwrap(runToEnd(answerQuestion(openAlone(design, 1), { type: "spike", effects }))).outcome,
  );
  const cells = cellsOf(compare(stored), "Spike");
  expect(cells.map(({ status }) => status)).toEqual(outcomes);
  expect(cells[1]).toMatchObject({ text: expect.stringMatching(/^99\.\d+% slow$/), note: "Misses a p99 SLO" });
});

test("words a call's percentage as the canvas does, and an indirect cost as a sentence", () => {
  const sketch = `users 2k/s writes -> api
api -> orders (key-value store, product: dynamodb): 40%
proposal "Write less" { api -> orders: 20% }`;
  const texts = compare(sketchFrom(sketch)).options[0]?.changes.map(({ text }) => text);
  expect(texts).toEqual(["API to Orders: 40% → 20% of requests", "As a result, Orders costs less"]);
});

const bookings = `fans 2000/s -> api gateway -> booking service -> bookings db (capacityPerSecond=1000)
booking service -> payment service -> stripe
promoters 50/s -> admin api -> bookings db`;

test("a kept swap lists its lost guarantees, and a risk that remains only once", () => {
  const design = sketchFrom(bookings);
  const proposed = finishEdit(design, unwrap(swapProduct(design, { target: "bookings-db", to: "DynamoDB" })));
  const comparison = compare(unwrap(saveProposal(design, { id: "a", name: "DynamoDB", proposed })));
  const { headline, lostGuarantees, risks, changes } = required(comparison.options[0], "option");
  expect(lostGuarantees.map(({ title }) => title)).toContain("SQL joins");
  expect(headline.detail).toMatch(/Bookings DB loses unrestricted transactions, SQL joins/);
  expect(changes[0]?.text).toMatch(/now uses DynamoDB$/);
  const title = expect.stringMatching(/^Bookings DB outage/);
  expect(risks?.changed).toMatchObject([{ title, previousSeverity: "high", severity: "medium" }]);
  expect(JSON.stringify([risks?.resolved, risks?.added])).not.toContain("Bookings DB outage");

  const { latency } = headlineTiles(proposed, refinedReport(openAlone(proposed, 1)), null);
  const first = comparison.rows.find(({ label }) => label === "p99 latency");
  expect(first).toMatchObject({ isSecondary: false, cells: [{}, { metric: latency.metric }] });
});

test("a replaced store loses guarantees, but a resized or cached one doesn't", () => {
  const design = sketchFrom("users reads 1k/s -> api -> postgres");
  const proposed = sketchFrom("users reads 1k/s -> api -> dynamodb");
  const [replaced] = compare(unwrap(saveProposal(design, { id: "a", name: "A", proposed }))).options;
  expect(replaced?.headline.detail).toMatch(/Postgre\w+ loses .*SQL joins/);
  const [cached] = compare(sketchFrom(overloaded.replace("api -> redis", "api -> redis\norders postgres x2"))).options;
  expect(cached?.lostGuarantees).toEqual([]);
  expect(cached?.changes.map(({ text }) => text)).toContain("API to Orders Postgres: now called only on cache miss");
});

test("a swap doesn't resolve a database that services still share", () => {
  const design = sketchFrom("users writes 100/s -> gateway -> order service, cart service -> orders db");
  expect(openAlone(design, 1).report.risks.map(({ rule }) => rule)).toContain("structure.shared-database");
  const proposed = finishEdit(design, unwrap(swapProduct(design, { target: "orders-db", to: "DynamoDB" })));
  const [option] = compare(unwrap(saveProposal(design, { id: "a", name: "A", proposed }))).options;
  expect(JSON.stringify(option?.risks?.resolved)).not.toContain("share");
});

test("names the peak, the overloaded components, and what every cost excludes", () => {
  const comparison = compare(sketchFrom(`${bookings}\nproposal "Grow" { admin api x3 }`), 2);
  expect(comparison.notes.join(" ")).toMatch(/The peak load is 2,050\sreq.*The costs exclude .*Stripe/);
  expect(cellsOf(comparison, "Overloaded components")[0]?.note).toContain("Bookings DB");
});

test("counts the overloaded components as the risk list's note does", () => {
  const design = sketchFrom(`users 800/s -> front (service) x1 100 rps each -> back (service) x1 200 rps each
devices writes 30k/s -> ingest -> db (postgres) with 1 read replica
proposal "Grow" { front x20 }`);
  const [current] = cellsOf(compare(design), "Overloaded components");
  expect(current?.text).toBe("2");
  expect(riskListNote(design, openAlone(design, 1).report)).toContain("already overloads Front and Database.");
});

test("the headline names an added provider that has no price, even if it gets no traffic", () => {
  const design = sketchFrom(`users 100/s -> api x2 -> stripe
proposal "Fallback" { api -> backup (external api): fallback }`);
  expect(compare(design).options[0]?.headline.summary).toMatch(/\(Backup not priced\)$/);
});

test("lists a resolved fan-out beside its overload, and no new risk for a cache that was already one", () => {
  const design = sketchFrom(`users -> api x40 -> cache x2 80% hit rate (cache)
api -> orders db: on miss of cache
agents -> portal x9 -> orders db ~> indexer x4 -> search x9 (elasticsearch)
orders db (4 shards, workload: heavy) holds Order by user_id
cache holds Order
search holds Order
journey View: from users, reads Order by user_id 4000/s
journey Buy: from users, writes Order 80/s
journey Find: reads Order by email 1200/s { agents -> portal -> orders db }`);
  const state = openAlone(design, 1);
  const fix = required(
    leadFixes(state).find(({ title }) => title.startsWith("Read from Search")),
    "fix",
  );
  const proposed = finishEdit(design, unwrap(applyLeadFix(design, { fix, load: 1 })));
  expect(openAlone(proposed, 1).report.risks.map(({ rule }) => rule)).toContain("structure.cold-origin");
  const risks = compare(unwrap(saveProposal(design, { id: "a", name: "A", proposed }))).options[0]?.risks;
  const resolved = risks?.resolved.map(({ title }) => title);
  expect(resolved).toEqual(expect.arrayContaining(["Orders DB is overloaded", "“Find” asks every shard"]));
  expect(JSON.stringify(risks?.added)).not.toContain("is empty");
});

test("never hides the journey that separates two proposals", () => {
  const { rows } = compare(
    sketchFrom(`a users 9/s -> a api x2 (service, 900ms latency)
b users 9/s -> b api x2 (service, 200ms latency)
c users 9/s -> c api x2 (service, 40ms latency)
proposal "One" { b api (5ms latency)\nc api (30ms latency) }
proposal "Two" { b api (5ms latency)\nc api (15ms latency) }`),
  );
  const latencies = rows.filter(({ label }) => label === "p99 latency");
  expect(latencies.map(({ isSecondary }) => isSecondary)).toEqual([false, false, false]);
});

test("lists two connections with the same change on separate lines", () => {
  const sketch = `users 100/s -> api
api -> orders (service): 40%
api -> search (service): 40%
proposal "Call less" {
  api -> orders: 20%
  api -> search: 20%
}`;
  const texts = compare(sketchFrom(sketch)).options[0]?.changes.map(({ text }) => text);
  expect(texts).toEqual(["API to Orders: 40% → 20% of requests", "API to Search: 40% → 20% of requests"]);
});

test("a spike that fails under 0.001% of each journey is survived, in its answer and in the comparison", () => {
  const sketch = sketchFrom(`users 50/s -> api x2 (service, 300/s each) -> vendor (external api, rate limit: 300/s)
proposal "Scale out" { api x3 }`);
  const effects = [{ type: "traffic", amount: 3, forMs: 3_600_000 }] as const;
  const answer = unwrap(runToEnd(answerQuestion(openAlone(withoutProposals(sketch), 1), { type: "spike", effects })));
  expect(answer).toMatchObject({ outcome: "good", result: "Almost no requests fail" });
  expect(answer.rows.filter(({ whatIf }) => whatIf.change === "worse")).toEqual([]);
  const stored = { ...sketch, scenarios: indexById([{ id: "spike", name: "Spike", effects }]) };
  expect(cellsOf(compare(stored), "Spike")[0]?.text).toBe("Survives");
});
