import { describe, expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { offeredFixes, withOfferedFixes } from "#src/analysis/advice/offered-fixes.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { downtimeCauses } from "#src/analysis/metrics/downtime-causes.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { applyFix } from "#src/analysis/risks/apply-fix.ts";
import { predictedImpactChain } from "#src/analysis/risks/impact-chain.ts";
import { isSinglePoint, listedRisks, membersOf } from "#src/analysis/risks/listed-risks.ts";
import { listMetricChanges, riskCountChange } from "#src/analysis/risks/metric-changes.ts";
import { isOverload, openHints, openRisks, openRisksOf } from "#src/analysis/risks/open-risks.ts";
import { failureAfterFix, failureOf, outageOf } from "#src/analysis/risks/risk-failure.ts";
import { summarizeRisk } from "#src/analysis/risks/risk-summary.ts";
import { toleratedCacheOutages } from "#src/analysis/risks/tolerated-cache-outages.ts";
import { failsRequests, formatWhatIfHeadline } from "#src/analysis/what-if/format-what-if.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import { analysisJson } from "#src/api/json/analysis-json.ts";
import { formatFindingLines } from "#src/cli/finding-lines.ts";
import { acceptFinding } from "#src/core/design/commands/decision-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { bySeverity } from "#src/core/results/finding.ts";
import type { Risk } from "#src/core/results/risk.ts";
import type { Result } from "#src/core/util/result.ts";
import { findingAppendix } from "#src/io/report/sections/findings.ts";
import { templates } from "#src/io/templates/templates.ts";
import { openText } from "#src/io/text-syntax/open-text.ts";
import { assessChange } from "#tests/support/assess-change.ts";
import { realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { bySize, sampleOf } from "#tests/support/sample-size.ts";

function unwrap<Value>(result: Result<Value, unknown> | null): Value {
  if (result?.ok !== true) throw new Error(JSON.stringify(result));
  return result.value;
}

function sectionsOf(risks: readonly Risk[]) {
  const rest = risks.filter((risk) => !isOverload(risk));
  return {
    overloads: risks.filter(isOverload),
    singlePoints: rest.filter(isSinglePoint),
    others: rest.filter((risk) => !risk.singlePointOfFailure),
  };
}

function analyze(design: Design) {
  const analysis = unwrap(prepareAnalysis(design, catalog));
  const report = fullReportAt(analysis, catalog, 1);
  const risks = openRisks(report.risks);
  return { design, analysis, report, risks, ...sectionsOf(risks) };
}

const sketch = (text: string) => analyze(unwrap(openText("sketch.line.txt", text)));
const plain = (text: string): string => text.replace(/\s/g, " ");
const titles = (risks: readonly Risk[]): readonly string[] => risks.map(({ title }) => plain(title));

function withFix(before: ReturnType<typeof analyze>, risk: Risk | undefined) {
  if (risk?.fix == null) throw new Error("The risk has no fix.");
  const after = analyze(unwrap(applyFix(before.design, { fix: risk.fix, kinds: kindDirectory })));
  const change = { before: before.report, after: after.report };
  const rows = [...listMetricChanges(before.design, risk, change), ...riskCountChange(change)];
  return { after, risk, fix: risk.fix, outcome: assessChange(before.design, risk, change).outcome, rows };
}

function expectAgreement({ design, analysis, report, risks: open }: ReturnType<typeof analyze>) {
  const risks = listedRisks(report.risks);
  expect(titles(risks.flatMap(membersOf)).toSorted()).toEqual(titles(open).toSorted());
  const rest = risks.filter((risk) => !isOverload(risk)).toSorted(bySeverity);
  expect(risks).toEqual([...risks.filter(isOverload), ...rest]);
  const onCards = [...design.nodes.keys()].flatMap((id) => openRisksOf(report.risks, id));
  expect(onCards.length).toBe(open.filter(({ nodes }) => nodes.length > 0).length);
  for (const risk of open) expect(summarizeRisk(risk)).toMatch(/^(?!.*(–|NaN|undefined)).{10,}$/);

  const printed = formatFindingLines(design, report);
  expect(Number.parseInt(printed.find((line) => /^\d+ risks?\./.test(line)) ?? "", 10) || 0).toBe(risks.length);
  expect(printed.filter((line) => /^(critical|high|medium|low): /.test(line))).toHaveLength(risks.length);
  expect(
    JSON.stringify(findingAppendix({ design, report })).match(/"(Critical|High|Medium|Low): /g) ?? [],
  ).toHaveLength(risks.length);

  const outages = whatIf(analysis, catalog, { load: 1, report, among: ({ isLeast }) => isLeast });
  const failing = outages.consequences.filter(failsRequests);
  expect(outages.singlePoints.toSorted()).toEqual(report.outages.singlePoints.toSorted());
  const all = report.risks.filter((risk) => outageOf(risk)?.journeys.length);
  expect(all.map(({ at }) => at[0]).sort()).toEqual(failing.map(({ loss }) => loss.target).sort());
  for (const { title } of all)
    expect(title).toMatch(
      /^Losing one instance of .* overloads | outage (overloads|takes down|fails all|fails [\d.]+% of) /,
    );

  const minutes = downtimeCauses(report.outages).reduce((sum, { minutesPerYear }) => sum + minutesPerYear, 0);
  expect(Math.abs(minutes - report.outages.downtimeMinutesPerYear)).toBeLessThanOrEqual(0.015 * minutes);
}

const singleInstances = "users 100/s -> nginx x1 -> api x1 -> redis, postgres\napi -> rabbitmq -> worker x1";
const cacheShieldsDatabase = "users reads 40k/s -> api -> redis, postgres";

describe("fixes in the JSON", () => {
  const stateOf = (solved: ReturnType<typeof analyze>) => ({ ...solved, catalog, whatIfEffects: [] });
  const designs = bySize({ small: realisticDesigns.filter(({ id }) => id === "first-sketch"), full: realisticDesigns });

  it.each(designs)("are those that pass the editor's check when applied to $id", ({ open }) => {
    const before = analyze(open());
    const { risks } = analysisJson(stateOf(before), before.report, before.design);
    for (const [index, { fix, hasUncheckedFix, title }] of risks.entries()) {
      const risk = before.report.risks[index];
      const outcome = fix === null ? "rejected" : fix.mitigation === undefined ? "resolves" : "mitigates";
      expect(outcome, title).toBe(risk?.fix && !hasUncheckedFix ? withFix(before, risk).outcome : "rejected");
    }
  });

  it("omit a proposal that doesn't help", () => {
    const state = stateOf(sketch("users 100/s -> api x1"));
    const risks = state.singlePoints.map((risk) => ({ ...risk, fix: { title: "Change nothing", edit: {} } }));
    const [risk] = analysisJson(state, { ...state.report, risks }, state.design).risks;
    expect([risk?.fix, risk?.hasUncheckedFix]).toEqual([null, undefined]);
  });

  it("are marked as unchecked after the budget runs out", () => {
    const state = stateOf(sketch("users 100/s -> nginx x1 -> api x1"));
    const size = state.design.nodes.size + state.design.edges.size;
    const singlePointsWithin = (maxSize: number) =>
      sectionsOf(openRisks(withOfferedFixes(state.report, offeredFixes(state, state.report, maxSize)).risks))
        .singlePoints;
    const [checked, unchecked] = [{ fix: { title: expect.any(String) } }, { fix: null, hasUncheckedFix: true }];
    // One variant verifies the same fix for both components.
    expect(singlePointsWithin(2 * size)).toMatchObject([checked, checked]);
    expect(singlePointsWithin(2 * size - 1)).toMatchObject([unchecked, unchecked]);
  });
});

describe("every view has the same risks, and the single points of failure match the what-if results", () => {
  it.each(sampleOf(templates, 4))("in the $id template", async ({ load }) => {
    expectAgreement(analyze(unwrap(readDesignFile(await load(), kindDirectory))));
  });

  it.each([
    singleInstances,
    cacheShieldsDatabase,
    "users 20k/s -> api x15 -> redis, postgres",
    "users 2500/s -> api x2 -> kafka -> worker -> mongo",
    "users 1k/s -> cdn -> alb -> api -> dynamodb, stripe",
    "users 1k/s -> api x2 -> postgres (8 shards)",
    "users 50k/s -> api -> postgres with 2 read replicas",
    "users 3k/s -> lb -> api a x1, api b x1",
  ])("in the sketch %s", (text) => expectAgreement(sketch(text)));
});

it("lists each required single instance as a high risk unless work only waits, but not a bypassed cache", () => {
  const { singlePoints, report } = sketch(singleInstances);
  expect(titles(singlePoints).toSorted()).toEqual([
    "API outage fails all requests",
    "NGINX outage fails all requests",
    "PostgreSQL outage takes down writes, and fails 28% of requests",
    "RabbitMQ outage takes down writes",
    "Worker outage stops all processing",
  ]);
  expect(singlePoints.filter(({ severity }) => severity !== "high")).toMatchObject([
    { at: ["worker"], severity: "medium" },
  ]);
  expect(toleratedCacheOutages(report, report.risks)).toEqual(["redis"]);
});

it("lists a cache whose outage overloads the database under the other risks, and mitigates it with a replica", () => {
  const before = sketch(cacheShieldsDatabase);
  const { after, risk, fix, outcome } = withFix(before, before.others[0]);
  expect(before.singlePoints.map(({ at }) => at[0])).toEqual(["postgresql"]);
  expect(risk).toMatchObject({ rule: "cache.down", title: "Redis outage overloads PostgreSQL" });
  expect(toleratedCacheOutages(before.report, before.report.risks)).toEqual([]);
  // PostgreSQL serves 32,000 reads/s.
  expect(
    predictedImpactChain(before.design, before.report, risk).map(({ text, value }) => plain(`${text}: ${value}`)),
  ).toEqual([
    "Redis goes down: 0% hit rate",
    "PostgreSQL gets 40,000 req/s: 125% of capacity",
    "Reads: 20% fail, 80% slow",
  ]);
  expect(outcome).toBe("mitigates");
  expect(after.singlePoints.map(({ at }) => at[0])).toEqual(["postgresql"]);
  const failure = failureOf(risk);
  expect(failure).toEqual({ type: "down", target: "redis" });
  expect(failure && failureAfterFix(failure, fix)).toEqual({ type: "down", target: "redis", amount: 1 });
});

it("counts an outage that causes an overload separately in the what-if headline", () => {
  const headlines = [cacheShieldsDatabase, "users 2500/s -> api x2"].map((text) =>
    formatWhatIfHeadline(whatIf(sketch(text).analysis, catalog, { load: 1 })),
  );
  expect(headlines).toEqual([
    "1 single point of failure, and 1 more outage causes failed or slow requests",
    "No single point of failure, but 1 outage causes failed or slow requests",
  ]);
});

it("describes the outages of one cache instance and of the whole cache separately", () => {
  const { others } = sketch("users 80k/s -> api -> memcached x2 90% hit rate, postgres");
  expect(titles(others.filter(({ title }) => /(outage|of Memcached) overloads/.test(title))).toSorted()).toEqual([
    "Losing all of Memcached overloads PostgreSQL",
    "Losing one instance of Memcached overloads PostgreSQL",
  ]);
});

it.each(["google maps", "s3", "postgres", "pricing service x1"])(
  "rates %s medium if only a rare call needs it",
  (name) => {
    const [always, rarely] = ["always", "1%"].map(
      (calls) =>
        sketch(`users reads 50/s 99.95% availability -> api -> ${name}: ${calls}`).report.risks.find(outageOf)
          ?.severity,
    );
    expect(always).toMatch(/critical|high|medium/);
    expect(rarely).toBe("medium");
  },
);

it("uses the same error budget for eight shards as for one database", () => {
  const [whole = 0, sharded] = ["postgres", "postgres (8 shards)"].map(
    (store) => sketch(`users 100/s -> api -> ${store}`).singlePoints[0]?.budgetShare,
  );
  expect(sharded).toBeCloseTo(whole, 6);
});

it("lists an overload in its own section, and previews the utilization and throughput after its fix", () => {
  const before = sketch("users 20k/s -> api x2");
  const { rows, after } = withFix(before, before.overloads[0]);
  expect(rows.slice(0, 2).map((row) => plain(`${row.name}: ${row.before} to ${row.after}`))).toEqual([
    "Utilization: 500% to 67%",
    "Max throughput: 4,000 req/s to 30,000 req/s",
  ]);
  expect(after.overloads).toEqual([]);
});

it("offers to spread the keys of a hot shard, also if its replicas are overloaded", () => {
  const { design } = sketch("users reads 200k/s -> api -> postgres (8 shards)");
  const settings = { hotShardShare: 0.4, replicasPerShard: 2, readFrom: "replicas" };
  const edit = { nodeSettings: { postgresql: settings } };
  const before = analyze(unwrap(applyFix(design, { fix: { title: "Skew", edit }, kinds: kindDirectory })));
  expect(titles(before.overloads)).toEqual(["PostgreSQL replicas are overloaded"]);
  expect(before.overloads[0]?.impact).toMatch(/ is 200,000.req\/s/);
  for (const risk of [before.overloads[0], before.risks.find(({ rule }) => rule === "structure.hot-shard")]) {
    const { fix, outcome, after } = withFix(before, risk);
    expect([fix.title, outcome, after.overloads]).toEqual([
      expect.stringMatching(/^Spread keys evenly/),
      "resolves",
      [],
    ]);
  }
});

it("reports a queue with no consumer first, and adds a worker to fix it", () => {
  const before = sketch("users 1k/s -> api x2 -> queue");
  const { after, risk, outcome } = withFix(before, before.risks[0]);
  expect(risk).toMatchObject({ title: "Queue has no consumer", severity: "high" });
  expect(outcome).toBe("resolves");
  expect(after.overloads).toEqual([]);
});

it("counts neither hints nor accepted risks, and keeps both in the report", () => {
  const { design, report, risks } = sketch(singleInstances);
  const hints = openHints(report.risks);
  expect(hints.map(({ rule }) => rule)).toContain("structure.unjustified-component");
  expect(risks).toHaveLength(report.risks.length - hints.length);
  const { rule = "", at = [], title = "" } = risks[0] ?? {};
  const accepted = analyze(unwrap(acceptFinding(design, { finding: { rule, at }, title, reason: "A prototype." })));
  expect(titles(accepted.risks)).toEqual(titles(risks.slice(1)));
  expect(accepted.report.risks).toHaveLength(report.risks.length);
});

it.each([
  "users 4000/s -> api gateway -> course service, search service\nsearch service -> elasticsearch",
  "users 4000/s -> api x1",
])("shows no p99 latency before a fix that ends an overload: %s", (text) => {
  const before = sketch(text);
  const rows = withFix(before, before.risks.find(isOverload)).rows.filter(({ name }) => name.startsWith("p99"));
  expect(rows[0]).toMatchObject({ before: "Overloaded", after: expect.stringMatching(/ms$/), isBetter: true });
});
