import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { refinedReport } from "#src/analysis/report/refined-report.ts";
import { named, present, reportOf } from "../design-reports.ts";
import { ejectingProxyDesign } from "./proxy-designs.ts";

test("reports a wide interval that excludes the analytic error rate, and lowers max throughput", () => {
  const { analysis, report: analytic } = reportOf(ejectingProxyDesign(29, 2000));
  const report = refinedReport({ analysis, catalog, report: analytic });
  const { errorRate, exactness } = named(report.journeys, "j");
  expect(named(analytic.journeys, "j").errorRate).toBeLessThan(0.01);
  expect(errorRate).toBeGreaterThan(0.02);
  expect(exactness.halfWidth95Percent).toBeGreaterThan(25);
  expect(report.loadLimit).toMatchObject({ cause: "ejection", node: "api", isUpperBound: true });
  expect(present(report.loadLimit).load).toBeLessThan(1);
  // The proxy has no queue. The ejection risk explains its errors.
  expect(report.risks.map(({ rule }) => rule)).not.toContain("node.rejects");
});
