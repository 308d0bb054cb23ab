import { expect, it, vi } from "vitest";
import { catalog } from "#library/catalog.ts";
import { manualActions } from "#src/analysis/advice/manual-action.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { hasZones } from "#src/analysis/what-if/format-what-if.ts";
import { evaluateVariant } from "#src/analysis/what-if/variant.ts";
import { assessOutages, whatIf } from "#src/analysis/what-if/what-if.ts";
import { runToEnd } from "#src/core/util/collections.ts";
import { WorkBudget } from "#src/core/util/work-budget.ts";
import { sketchFrom } from "../support/sketches.ts";
import { present } from "./design-reports.ts";

const design = sketchFrom(`design (3 zones)
riders 10 reads/s 99.99% availability -> cloudfront -> web x3
scooters 4k writes/s -> nlb -> ingest service (go, 3 x c7g.large) -> kinesis (8 shards): 1.5 KB records
staff 1/s -> admin api x3 -> postgres x1, bedrock`);
const { analysis } = present(evaluateVariant({ design, catalog }));
const report = fullReportAt(analysis, catalog, 1);
const riskOf = (id: string) => present(report.risks.find(({ rule }) => rule === id));

it("blames a missed availability SLO on a component of that journey", () => {
  expect(manualActions({ design, catalog, analysis, report, whatIfEffects: [] }, report)[0]?.title).toMatch(
    /Riders.* an outage of CloudFront$/,
  );
});

it("names the component that fails the most requests in a zone outage", () => {
  const { title, nodes } = riskOf("structure.zone-outage");
  expect(title).toBe("A zone outage overloads Ingest service");
  expect(nodes).toHaveLength(2);
});

it("reports the same utilization after an instance failure in the risk and the what-if analysis", () => {
  const { nodes, evidence } = riskOf("structure.survivors-overloaded");
  const { consequences } = whatIf(analysis, catalog, {
    load: 1,
    report,
    among: ({ target, isLeast }) => isLeast && target === nodes[0],
  });
  expect(evidence["utilizationOfSurvivors"]).toBeCloseTo(present(consequences[0]?.saturated[0]).utilization, 9);
});

it("analyzes the zones if the work limit allows only three outages", () => {
  const search = assessOutages(analysis, catalog, { load: 1, report });
  for (let done = 0; done <= 3; done++) search.next();
  const exhausted = vi.spyOn(WorkBudget.prototype, "run").mockReturnValue(undefined);
  const { consequences } = runToEnd(search);
  exhausted.mockRestore();
  expect(consequences.map(({ loss }) => loss.target)).toEqual(["zone:1", "zone:2", "zone:3"]);
});

it("asks for a zone count only if the design has none", () => {
  expect([design, sketchFrom("api (2 zones)"), sketchFrom("api")].map(hasZones)).toEqual([true, true, false]);
});

it("counts the same components in a zone outage's title and list", () => {
  const zoned = sketchFrom(`design (3 zones)
users 10 writes/s -> api x3 -> a service x1, b service x1, c service x1, d service x1
api ~> sqs -> worker x1`);
  const { risks } = fullReportAt(present(evaluateVariant({ design: zoned, catalog })).analysis, catalog, 1);
  expect(JSON.stringify(risks.find(({ rule }) => rule === "structure.zone-outage"))).toMatch(
    /takes down 5 components.*and 2 more/,
  );
});
