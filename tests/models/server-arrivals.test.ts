import { test } from "vitest";
import { client, type DesignText, reportOf, serves } from "./design-reports.ts";
import { expectNear, simulated } from "./simulation-helpers.ts";

test.each([
  ["dns", { cachedRatio: 0.95 }, 50],
  ["client-side-cache", {}, 1000],
  ["cdn", {}, 1000],
])("both solvers count the requests that reach the servers of a %s", (kind, settings, perSecond) => {
  const text: DesignText = {
    nodes: [client, ["it", kind, settings], ["api", "service", serves(1, 8)]],
    edges: [
      ["client", "it"],
      ["it", "api"],
    ],
    ratePerSecond: 1000,
  };
  const { node, report } = simulated(text, 20);
  const points = report.series.map(({ nodes }) => Number(nodes[1]?.arrivalsPerSecond));
  expectNear(reportOf(text).node("it").arrivalsPerSecond, perSecond);
  // 1,000 arrivals have a standard error of 3%.
  expectNear(node("it").arrivalsPerSecond, perSecond, 0.1);
  expectNear(points.reduce((sum, rate) => sum + rate) / points.length, perSecond, 0.1);
});
