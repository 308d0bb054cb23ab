import { describe, expect, it } from "vitest";
import { reportAt } from "#src/analysis/compile/analyze.ts";
import { formatLoadLimit } from "#src/analysis/metrics/text/format-verdict.ts";
import { client, type DesignText, reportOf, serves, type TestReport } from "./design-reports.ts";

/** A single-server service with a capacity of 100 req/s. */
function service(ratePerSecond: number, journey: object = {}, edge: object = {}): DesignText {
  return {
    nodes: [client, ["api", "service", serves(10, 1, { instances: 1 })]],
    edges: [["client", "api", edge]],
    journeys: [{ id: "j", source: "client", ratePerSecond, ...journey }],
  };
}

const p99 = (ms: number): object => ({ latencyTargets: [{ percentile: 99, ms }] });
const printed = ({ analysis, report }: TestReport): string =>
  formatLoadLimit(analysis.compiled.resolved.design, report);

describe("load limit", () => {
  it("is where the latency SLO is first missed, rounded down", () => {
    // p99 latency = ln 100 / (capacity − load), so 200 ms allows 76.97 req/s, or 1.5395× the peak.
    const answers = reportOf(service(50, p99(200)));
    expect(answers.report.loadLimit?.load).toBeCloseTo((100 - Math.log(100) / 0.2) / 50, 3);
    expect(answers.report.maxLoad).toBe(2);
    expect(printed(answers)).toBe("Max throughput: 76.9\u00a0req/s (1.53× peak), set by the latency SLO of “j”.");
  });

  it.each([
    ["a loose latency SLO", p99(1e7)],
    ["no SLO", {}],
  ])("prints a round saturation point as the tile does, and keeps the JSON value below it, with %s", (_, journey) => {
    const answers = reportOf(service(50, journey));
    expect(printed(answers)).toBe("Max throughput: 100\u00a0req/s (2× peak), set by saturation of api.");
    expect(answers.report.loadLimit?.load).toBeLessThan(2);
    expect(reportAt(answers.analysis, 1.99).verdict.passed).toBe(true);
    expect(reportAt(answers.analysis, 2).verdict.passed).toBe(false);
  });

  it("is the onset of a retry storm if that comes first", () => {
    const answers = reportOf(service(85, {}, { timeoutMs: 50, retries: 2 }));
    const { loadLimit, maxLoad, retryStableUpToLoad, verdict } = answers.report;
    // Even without queueing, a fraction e^−5 of the attempts time out and are retried.
    expect(maxLoad).toBeCloseTo(((100 / 85) * (1 - Math.exp(-5))) / (1 - Math.exp(-15)), 9);
    expect(verdict.passed).toBe(false);
    expect(loadLimit?.load).toBeLessThan(retryStableUpToLoad ?? 0);
    expect(reportAt(answers.analysis, 1.01 * (loadLimit?.load ?? 0)).verdict.collapse?.node).toBe("api");
    expect(printed(answers)).toMatch(
      /^Max throughput: [\d.]+\sreq\/s \(0\.\d+× peak\), set by a retry storm at api\.$/,
    );
    expect(reportAt(answers.analysis, loadLimit?.load ?? 1).verdict.passed).toBe(true);
  });

  it("names the journey whose SLO is missed first", () => {
    const journeys = [500, 100, 300].map((ms) => ({ id: `j${ms}`, source: "client", ratePerSecond: 10, ...p99(ms) }));
    expect(reportOf({ ...service(0), journeys }).report.loadLimit).toMatchObject({ cause: "latency", journey: "j100" });
  });

  it("is 0 if an idle design misses a latency SLO", () => {
    expect(printed(reportOf(service(50, p99(1))))).toBe("No load meets the latency SLO of “j”.");
  });

  it.each([
    ["no latency SLO", {}],
    ["a latency SLO that allows more failures", p99(1e5)],
  ])("is where rejections break the availability SLO, with %s", (_, journey) => {
    const api = serves(10, 1, { instances: 1, queueLimit: 10 });
    const answers = reportOf({
      ...service(30, { ...journey, availabilityTarget: 0.995 }),
      nodes: [client, ["api", "service", api]],
    });
    const load = answers.report.loadLimit?.load ?? 0;
    expect(printed(answers)).toMatch(/set by the availability SLO of “j”\.$/);
    expect(reportAt(answers.analysis, load).verdict.passed).toBe(true);
    expect(reportAt(answers.analysis, 1.001 * load).verdict.passed).toBe(false);
    expect(answers.report.maxLoadWithinTargets).toBeGreaterThan(1.01 * load);
  });

  it("doesn't depend on outages or the budget", () => {
    const { report } = reportOf({ ...service(50), requirements: { availabilityTarget: 1, monthlyBudget: 1 } });
    expect(report.verdict.passed).toBe(false);
    expect(report.loadLimit).toEqual(reportOf(service(50)).report.loadLimit);
  });

  it("is null if no journey reaches a capacity", () => {
    expect(reportOf({ ...service(50, p99(200)), edges: [] }).report.loadLimit).toBeNull();
  });
});
