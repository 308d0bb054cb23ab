import { expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { topActions } from "#src/analysis/advice/top-actions.ts";
import { diffFindings } from "#src/analysis/comparison/finding-diff.ts";
import { fullReportAt, reportForRules } from "#src/analysis/report/full-report.ts";
import { listedRisks } from "#src/analysis/risks/listed-risks.ts";
import { isOverload, openRisks } from "#src/analysis/risks/open-risks.ts";
import { failureOf, outageOf } from "#src/analysis/risks/risk-failure.ts";
import { riskListNote } from "#src/analysis/risks/risk-notes.ts";
import { describeOutageImpact } from "#src/analysis/what-if/describe-journey-impact.ts";
import { evaluateVariant } from "#src/analysis/what-if/variant.ts";
import { assessEffects } from "#src/analysis/what-if/what-if.ts";
import { formatFindingLines } from "#src/cli/finding-lines.ts";
import type { Design } from "#src/core/design/document.ts";
import { sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import { withReplicaLoads } from "#src/core/results/loads-report.ts";
import { formatRateOf, formatUtilization } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { once } from "#src/core/util/once.ts";
import { required } from "#src/core/util/required.ts";
import { reviewedDesigns } from "../../support/realistic/realistic-designs.ts";
import { sketchFrom } from "../../support/sketches.ts";
import { variantOf } from "../result-properties/subject.ts";

function solve(design: Design, load = 1) {
  const { analysis } = variantOf(design, load);
  const report = fullReportAt(analysis, catalog, load, { mayBePending: true, pathsOf: [] });
  const riskOf = (id: string) =>
    required(
      report.risks.find(({ rule }) => rule === id),
      id,
    );
  return { design, analysis, report, riskOf, whatIfEffects: [] };
}

const open = (id: string): Design => required(itemById(reviewedDesigns, id), id).open();
const parcel = once(() => solve(open("parcel-final")));

it("quotes the card of a database with replicas", () => {
  const { report, riskOf } = solve(
    sketchFrom("users reads 90k/s writes 500/s -> api -> postgres with 2 read replicas"),
  );
  const card = required(itemById(withReplicaLoads(report.nodes), "postgresql"), "card");
  const { impact } = riskOf("structure.saturated");
  expect(impact).toContain(formatRateOf(90_500));
  expect(impact).toContain(
    `${formatUtilization(card.demandUtilization)} of the ${formatRateOf(card.capacityPerSecond)}`,
  );
});

it("blames a quota, without its redeliveries, and not the blocked worker", () => {
  const { report, riskOf } = solve(sketchFrom("apps writes 150/s -> api x2 ~> kafka x3 -> worker x20 -> twilio"));
  expect(report.risks.filter(isOverload).map(({ nodes }) => nodes)).toEqual([["twilio"]]);
  expect(riskOf("external.rate-limited").evidence["refusedPerSecond"]).toBeCloseTo(50, 0);
  expect(riskOf("queue.consumer-lag")).toMatchObject({ nodes: ["kafka", "worker", "twilio"], fix: null });
});

it("keeps an outage risk in an overload, with a fix that works on the real design", () => {
  const { design, report, riskOf } = solve(sketchFrom("users 9k/s -> alb -> api x2"));
  expect(report.risks[0]?.title).toBe("API is overloaded");
  const { rule, impact, fix } = riskOf("structure.survivors-overloaded");
  expect(impact).toMatch(/ This assumes that the overload of API is fixed\./);
  expect(riskListNote(design, report)).toMatch(
    /overloads API\. Other risks assume enough capacity per instance for 70%/,
  );
  const fixed = required(evaluateVariant({ design, catalog }, { edits: [required(fix, "fix").edit] }), "variant");
  const { risks } = reportForRules(fixed.analysis, catalog, 1, new Set([rule]));
  expect(risks.filter((risk) => risk.rule === rule || isOverload(risk))).toEqual([]);
});

it("lists an overload without the component's lack of a spare, and calls neither resolved", () => {
  const design = sketchFrom("users 700/s -> alb -> api x2 500/s each");
  const before = solve(design);
  const after = solve(design, 5);
  const rulesOf = ({ report }: typeof before) => openRisks(report.risks).map(({ rule }) => rule);
  expect(rulesOf(before)).toContain("structure.survivors-overloaded");
  expect(rulesOf(after)).not.toContain("structure.survivors-overloaded");
  const [first] = listedRisks(after.report.risks);
  expect(first?.title).toBe("API is overloaded");
  expect(first?.members).toBeUndefined();
  const went = diffFindings(before, after, catalog)?.went.map(({ risk }) => risk.rule);
  expect(went).not.toContain("structure.survivors-overloaded");
});

const checkIn = once(() =>
  solve(
    sketchFrom(`Kiosks (client)
      Desk x3 (service, 200/s each)
      Seats x2 (service, 500/s each, 8ms latency)
      Passports (external api, 300ms latency)
      Kiosks -> Desk
      Desk -> Passports: 40%, timeout 2s
      Desk -> Seats
      journey Check in: from Kiosks, writes, 1000/s, p99 < 1500ms`),
  ),
);

it("counts a component at exactly its capacity as full, despite a rare timeout before its call", () => {
  const { report } = checkIn();
  expect(itemById(report.nodes, "seats")).toMatchObject({ demandUtilization: 1, isNextLimit: true });
  expect(report.risks.map(({ rule }) => rule)).not.toContain("target.latency-missed");
});

it("doesn't call a next limit overloaded in the note", () => {
  const { design, report } = checkIn();
  expect(riskListNote(design, report)).toContain("already overloads Desk.");
});

it("doesn't call an unchecked list empty", () => {
  const report = { ...parcel().report, risks: [], isUnsolved: true } as const;
  expect(formatFindingLines(parcel().design, report)).toEqual(["", "Risks can't be checked at this load."]);
});

it("blames a zone outage on survivors at exactly their capacity, not on a harmless cache", () => {
  const { title, nodes } = parcel().riskOf("structure.zone-outage");
  expect(title).toBe("A zone outage overloads Address index");
  expect(nodes.filter((id) => parcel().design.nodes.get(id)?.kind === "cache")).toEqual([]);
});

it("resolves no risk if an edit only overloads a consumer", () => {
  const { design } = parcel();
  const worker = required(
    [...design.nodes.values()].find(({ name }) => name === "Status worker"),
    "worker",
  );
  const edits = [{ nodeSettings: { [worker.id]: { latencyMs: 30 } } }];
  const after = solve(required(evaluateVariant({ design, catalog }, { edits }), "variant").design);
  expect(after.report.risks[0]?.title).toBe("Status worker is overloaded");
  expect(diffFindings(parcel(), after, catalog)?.went.map(({ risk }) => risk.title)).toEqual([]);
});

it("keeps the outage risks at twice the load, and says that the bottleneck is overloaded", () => {
  const { report } = solve(parcel().design, 2);
  const titlesOf = (risks: typeof report.risks) => risks.filter(outageOf).map(({ title }) => title);
  expect(titlesOf(parcel().report.risks)).toContain("Losing one instance of Address index overloads the rest");
  expect(titlesOf(report.risks)).toEqual(expect.arrayContaining(titlesOf(parcel().report.risks)));
  expect(report.risks.filter(isOverload).map(({ title }) => title)).toContain("Address index is overloaded");
});

it("offers a fallback only for the providers that the failing journey calls", () => {
  const [first] = topActions({ ...parcel(), catalog });
  expect(first?.title).toBe("Add a fallback provider for Payments and Customs");
});

it.each(["shop", "parcel-final"])("agrees with the outage table of %s at twice its load", (id) => {
  const { design, analysis, report } = solve(open(id), 2);
  const outages = report.risks.filter((risk) => risk.singlePointOfFailure ?? risk.outageUnderLoad);
  expect(outages.length).toBeGreaterThan(2);
  for (const risk of outages) {
    const row = required(assessEffects(analysis, catalog, [required(failureOf(risk), "failure")], 2), "row");
    if (risk.outageUnderLoad) expect.soft(risk.impact).toContain(describeOutageImpact(design, row));
    for (const journey of risk.singlePointOfFailure?.journeys ?? []) {
      const { after } = required(itemById(row.journeys, journey.id), journey.id);
      expect.soft(sharesOf(after).failed, risk.title).toBeCloseTo(journey.errorRate, 2);
    }
  }
});
