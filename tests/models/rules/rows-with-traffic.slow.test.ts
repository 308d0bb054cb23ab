import { describe, expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { diffFindings, type EvaluatedState } from "#src/analysis/comparison/finding-diff.ts";
import { type PreparedAnalysis, prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { journeySloVerdict } from "#src/analysis/metrics/journey-slo-verdict.ts";
import { splitByService } from "#src/analysis/paths/split-by-service.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { applyFix } from "#src/analysis/risks/apply-fix.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import { findingKey, hasSubjects } from "#src/core/design/accepted-findings.ts";
import { acceptFinding } from "#src/core/design/commands/decision-commands.ts";
import type { Design, Journey } from "#src/core/design/document.ts";
import { journeyIdOf } from "#src/core/design/ids.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { Risk } from "#src/core/results/risk.ts";
import { idsOf, indexById } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { required } from "#src/core/util/required.ts";
import { type Result, valueOrNull } from "#src/core/util/result.ts";
import { realisticDesigns, reviewedDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const unwrap = <Value>(result: Result<Value, unknown>): Value =>
  required(valueOrNull(result) ?? undefined, JSON.stringify(result.ok || result.problem));
const analysisOf = (design: Design): PreparedAnalysis => unwrap(prepareAnalysis(design, catalog));
const reportOf = memoize((design: Design): AnalysisReport => fullReportAt(analysisOf(design), catalog, 1));
const risksOf = (design: Design, rule: string): readonly Risk[] =>
  reportOf(design).risks.filter((risk) => risk.rule === rule);

function summarizeRisks(design: Design): readonly string[] {
  const { risks } = reportOf(design);
  return risks.map(({ rule, severity, nodes }) => `${severity} ${rule} ${nodes.toSorted()}`).sort();
}

function mapJourneys(design: Design, change: (journey: Journey) => Journey): Design {
  return { ...design, journeys: indexById([...design.journeys.values()].map(change)) };
}

describe("a journey without traffic", () => {
  const busy = sketchFrom(`
    patients reads 150/s -> chart -> chart db
    console -> scheduling -> slots db
  `);
  const idle: Journey = {
    id: "idle",
    name: "Book",
    source: "console",
    operation: "write",
    ratePerSecond: 0,
    availabilityTarget: 0.99999,
    latencyTargets: [{ percentile: 99, ms: 1 }],
  };
  const patients = [...busy.journeys.values()].filter(({ source }) => source === "patients");
  const without = { ...busy, journeys: indexById(patients) };
  const design = { ...busy, journeys: indexById([...patients, idle]) };

  test("changes no risk", () => {
    expect(summarizeRisks(design)).toEqual(summarizeRisks(without));
    expect(risksOf(design, "structure.single-point-of-failure").flatMap(({ at }) => at)).not.toContain("slots-db");
  });

  test("adds no downtime, single point of failure, or missed SLO to the design", () => {
    const { outages, verdict } = reportOf(design);
    expect(outages).toEqual(reportOf(without).outages);
    expect(verdict.slos).toEqual([]);
    expect(whatIf(analysisOf(design), catalog, { load: 1 }).singlePoints).toEqual(["chart-db"]);
  });

  test("doesn't meet its latency SLO either", () => {
    expect(reportOf(design).journeys.map(journeySloVerdict)).toEqual(["none", "no traffic"]);
  });

  test("keeps its own single points of failure", () => {
    expect(reportOf(design).journeys.at(-1)?.singlePoints).toContain("slots-db");
  });

  test("has risks if no journey has traffic", () => {
    const unused = mapJourneys(design, (journey) => ({ ...journey, ratePerSecond: 0 }));
    const points = risksOf(unused, "structure.single-point-of-failure").flatMap(({ at }) => at);
    expect(points).toEqual(expect.arrayContaining(["chart-db", "slots-db"]));
  });

  test("masks no risk in a comparison, because nothing fails", () => {
    const stateOf = (each: Design): EvaluatedState => ({ design: each, report: reportOf(each), whatIfEffects: [] });
    const before = mapJourneys(design, (journey) => ({ ...journey, ratePerSecond: 150 }));
    const diff = diffFindings(stateOf(before), stateOf(design), catalog);
    expect(diff?.masked).toEqual([]);
    expect(diff?.went.map(({ risk }) => risk.at[0])).toContain("slots-db");
  });
});

describe.each(["matchmaking", "hotel-booking", "b2b-saas", "shop"])("the rows of %s", (name) => {
  const { open } = required(
    [...realisticDesigns, ...reviewedDesigns].find(({ id }) => id === name),
    name,
  );

  test("have the same risks if each is a named journey", () => {
    const rows = splitByService(open());
    const idOf = (id: string): string => id.replace("/", "-");
    const named = mapJourneys(rows, (row) => ({ ...row, id: idOf(row.id) }));
    const edges = JSON.parse(JSON.stringify([...rows.edges.values()]).replaceAll(/"[\w-]+\/[\w-]+":/g, idOf));
    // An SLO is on the total, which the named journeys don't have.
    const withoutSlos = (design: Design): Design =>
      mapJourneys(design, ({ latencyTargets: _, availabilityTarget: __, ...journey }) => journey);
    expect(rows.journeys.size).toBeGreaterThan(open().journeys.size);
    expect(summarizeRisks(withoutSlos({ ...named, edges: indexById(edges) }))).toEqual(
      summarizeRisks(withoutSlos(open())),
    );
  });

  test("give risks whose keys, outages, and fixes refer to the stored design", () => {
    const design = open();
    const { risks } = reportOf(design);
    expect(new Set(risks.map(findingKey)).size).toBe(risks.length);
    for (const { at, fix, singlePointOfFailure, outageUnderLoad } of risks) {
      const ids = [...at, ...idsOf((singlePointOfFailure ?? outageUnderLoad)?.journeys ?? [])];
      expect(ids.map(journeyIdOf)).toEqual(ids);
      if (fix !== null) unwrap(applyFix(design, { fix, kinds: kindDirectory }));
    }
  });
});

describe("a journey with two rows", () => {
  const shop = sketchFrom(`
    users writes 100/s -> cdn -> waf -> lb -> gateway
    gateway -> orders: 25%
    gateway -> catalog: 75%
    orders -> orders db, stripe
    catalog -> search service -> pricing service
  `);
  const [journey] = shop.journeys.values();
  const id = required(journey, "journey").id;

  test("has an outage that names the row, and lists the journey's total", () => {
    const risk = reportOf(shop).risks.find(
      ({ at, singlePointOfFailure }) => singlePointOfFailure && at[0] === "orders-db",
    );
    expect(risk).toMatchObject({
      title: "Orders DB outage takes down Orders requests",
      severity: "high",
      singlePointOfFailure: { journeys: [{ id, errorRate: expect.closeTo(0.25) }] },
    });
  });

  test("shares its error budget among them", () => {
    const strict = mapJourneys(shop, (each) => ({ ...each, availabilityTarget: 0.999 }));
    const shareOf = (design: Design, node: string): number =>
      Number(
        reportOf(design).risks.find(({ at, singlePointOfFailure }) => singlePointOfFailure && at[0] === node)
          ?.budgetShare,
      );
    expect(shareOf(strict, "orders-db") / shareOf(shop, "orders-db")).toBeCloseTo(0.25);
  });

  test("gets a fix that counts calls by the journey's ID", () => {
    const route = [
      { caller: "orders", calls: [{ edge: "orders-to-orders-db" }, { edge: "orders-to-stripe", calls: 2 }] },
    ];
    const routed = mapJourneys(shop, (each) => ({ ...each, route }));
    const fallbacks = reportOf(routed).risks.flatMap(({ fix }) => fix?.edit.newEdges ?? []);
    expect(splitByService(routed).journeys.size).toBe(2);
    expect(fallbacks.map(({ settings }) => settings?.["calls"])).toContainEqual({ [id]: 2 });
  });

  test("keeps a risk accepted under the journey's ID", () => {
    const finding = { rule: "structure.synchronous-chain", at: [id] };
    const accepted = unwrap(acceptFinding(shop, { finding, title: "Long chain", reason: "Known" }));
    const risks = risksOf(accepted, finding.rule);
    expect(risks.flatMap(({ acknowledged }) => acknowledged ?? [])).toEqual(["Known"]);
    for (const risk of risks) expect(hasSubjects(accepted, { id: "", title: "", accepts: risk })).toBe(true);
  });
});
