import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { headlineTiles } from "#src/analysis/metrics/headline-tiles.ts";
import { describeRefinement } from "#src/analysis/metrics/text/describe-refinement.ts";
import { formatLoadLimit } from "#src/analysis/metrics/text/format-verdict.ts";
import { refinedReport } from "#src/analysis/report/refined-report.ts";
import { designOf, named, reportOf } from "../design-reports.ts";
import { ejectingProxyDesign, poolerDesign } from "./proxy-designs.ts";

test("names ejection as the limit, and reports no retry storm, if every instance can be ejected", () => {
  const design = ejectingProxyDesign(26, 800);
  const { report } = reportOf(design);
  expect(formatLoadLimit(designOf(design), report)).toMatch(/set by passive ejection of api instances\.$/);
  expect(report.verdict.collapse).toBeUndefined();
  expect(report.risks.map(({ rule }) => rule)).toContain("load-balancer.ejection-cascade");
  expect(report.risks.map(({ rule }) => rule)).not.toContain("structure.retry-storm");
  expect(report.warnings.join()).not.toContain("brief stall");
});

test("reports a retry storm if most instances can't be ejected", () => {
  const { report } = reportOf(ejectingProxyDesign(26, 800, { maxEjectedRatio: 0.1 }));
  expect(report.loadLimit).toMatchObject({ cause: "retry-storm", node: "api" });
  expect(report.verdict.collapse?.node).toBe("api");
});

test("labels the overload behind an undersized session pool as an estimate", () => {
  const design = { ...poolerDesign("session"), ratePerSecond: 37 };
  const { analysis, report: analytic } = reportOf(design);
  const report = refinedReport({ analysis, catalog, report: analytic });
  expect(report.verdict.overloaded).toBe(true);
  expect(describeRefinement(designOf(design), report)).toEqual([
    "The result for “j” is an estimate, because idle client connections keep the server connections of pooler. Run a simulation to check it.",
  ]);
  expect(headlineTiles(designOf(design), report, null).latency.description).toContain("is an estimate");
});

test("reports partial failures and the risk if only an uneven split of a session pool starves an instance", () => {
  const { report, journey } = reportOf(poolerDesign("session"));
  // PgBouncer measured 10.3% ± 5.5%.
  expect(Math.abs((journey().errorRate ?? 1) - 0.103)).toBeLessThan(0.055);
  expect(report.verdict.overloaded).toBe(false);
  expect(report.risks.map(({ rule }) => rule)).toContain("pooler.session-pool-exceeded");
});

test("takes a pooler's headroom from its server pool, and reports a busy pool once", () => {
  const { report } = reportOf(poolerDesign("transaction", null));
  expect(named(report.nodes, "pooler").headroom).toBeCloseTo(5 / 0.12 / 32, 2);
  expect(report.risks.map(({ rule }) => rule).filter((rule) => rule.endsWith("above-safe-line"))).toEqual([
    "edge.connections-above-safe-line",
  ]);
});
