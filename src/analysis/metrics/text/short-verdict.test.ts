import { expect, test } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { shortVerdict } from "./short-verdict.ts";

const noTraffic = emptyDesign();
const withTraffic = {
  ...noTraffic,
  journeys: new Map([["read", { id: "read", name: "Read", source: "client", ratePerSecond: 100 }]]),
};
const reportWith = (maxLoad: number | null, passed = true) =>
  ({
    maxLoad,
    loadLimit: maxLoad === null ? null : { load: 0.99 * maxLoad },
    verdict: { passed, coverage: { isPartial: false }, slos: [{ met: passed }] },
    nodes: [],
    breakingLoads: [],
    load: 1,
    journeys: [{ offeredPerSecond: 100, closed: null }],
  }) as unknown as AnalysisReport;

test.each([
  [1.843, true, "Max throughput: 180\u00a0req/s", "plain"],
  [1.16, true, "Max throughput: 110\u00a0req/s", "near"],
  [0.93, true, "Max throughput: 92\u00a0req/s", "near"],
  [3, false, "Misses its SLO", "over"],
  [null, true, "Max throughput: unlimited", "plain"],
])("summarizes a design that saturates at %s with passed=%s", (maxLoad, passed, text, tone) => {
  expect(shortVerdict(withTraffic, reportWith(maxLoad, passed))).toEqual({ text, tone });
});

test("shows no max throughput without traffic, and returns null without a report", () => {
  expect(shortVerdict(noTraffic, reportWith(2))?.text).toBe("No traffic set");
  expect(shortVerdict(withTraffic, null)).toBeNull();
});
