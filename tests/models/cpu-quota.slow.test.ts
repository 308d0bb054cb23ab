import { describe, expect, it } from "vitest";
import { client, type DesignText, reportOf, serves } from "./design-reports.ts";
import { expectNear, simulated } from "./simulation-helpers.ts";

const pod = (ratePerSecond: number, serviceMs: number, cpus: number, cpuLimit: number, more = {}): DesignText => ({
  nodes: [client, ["api", "service", serves(serviceMs, cpus, { cpusPerInstance: cpus, cpuLimit, ...more })]],
  edges: [["client", "api"]],
  ratePerSecond,
});

describe.each([
  ["non-blocking", {}],
  ["blocking", { holdsWorkerWhileWaiting: true }],
])("the CPU quota of a %s service", (_, mode) => {
  it("adds no delay at low load, and reports the fraction of the quota in use", () => {
    const text = pod(50, 1, 1, 0.5, mode);
    const mm1 = 1 / (1 - 0.05);
    const { journey, node } = reportOf(text);
    expectNear(journey().latencyMs.mean, mm1, 1e-3);
    expectNear(node("api").residenceMs.mean, mm1, 1e-3);
    expectNear(node("api").utilization, 0.1);
    const run = simulated(text, 200);
    expectNear(run.journey().latencyMs.mean.value, mm1, 0.05);
    expectNear(run.node("api").utilization, 0.1, 0.06);
  });

  it("caps throughput at the quota divided by the CPU time per request", () => {
    const text = pod(400, 5, 4, 1, { ...mode, queueLimit: 100 });
    expectNear(reportOf(text).report.maxLoad, 0.5, 1e-3);
    expectNear(simulated(text, 50).node("api").completedPerSecond, 200, 0.04);
  });

  it("pauses a request that exceeds one period's quota", () => {
    // 50 ms of work at 20 ms per period. A request that arrives at u < 80 ms ends at 210 ms. A later one takes 130 or
    // 210 ms. Both average 170 ms.
    const text = pod(0.02, 50, 1, 0.2, { ...mode, variability: 0 });
    expectNear(simulated(text, 100_000).journey().latencyMs.mean.value, 170, 0.02);
    expectNear(reportOf(text).journey().latencyMs.mean, 170, 0.07);
  });

  it("lengthens the tail but not the median near the limit", () => {
    const text = pod(160, 5, 4, 1, mode);
    const { p50, p99 } = reportOf(text).journey().latencyMs;
    const run = simulated(text, 200).journey().latencyMs;
    // Without the quota, p50 is 3.5 ms and p99 is 23 ms.
    expect(run.p50.value).toBeLessThan(4.5);
    expect(run.p99.value).toBeGreaterThan(55);
    expectNear(p50, run.p50.value, 0.1);
    expectNear(p99, run.p99.value, 0.2);
  });

  it("resumes after the instance fails while requests are paused", () => {
    const effects = [{ type: "down", target: "api", atMs: 5000, forMs: 1000 }];
    const text = { ...pod(190, 5, 4, 1, mode), scenarios: [{ id: "down", effects }] };
    expectNear(simulated(text, 20, { scenario: "down" }).journey().errorRate, 1 / 20, 0.35);
  });
});
