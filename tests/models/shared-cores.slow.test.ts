import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { explainMetric } from "#src/analysis/metrics/definitions/explain-metric.ts";
import { computeInstancePlan } from "#src/analysis/planning/instances/plan-instances.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import { client, type DesignText, designOf, reportOf, serves } from "./design-reports.ts";
import { expectNear, simulated } from "./simulation-helpers.ts";

describe("fractional CPU limit", () => {
  const pod = (settings: object): DesignText => ({
    nodes: [client, ["api", "service", { ...serves(1), latencyMs: 3, ...settings }]],
    edges: [["client", "api"]],
    scenarios: [{ id: "slow", effects: [{ type: "slow", target: "api", amount: 1.5 }] }],
  });

  it("serves 200 req/s of 1 ms at 0.2 CPUs, and leaves the fixed delay unchanged", () => {
    const text = pod({ cpuLimit: 0.2 });
    expectNear(reportOf(text).node("api").capacityPerSecond, 200);
    expectNear(reportOf(text, { load: 0.01 }).journey().latencyMs.mean, 1 / (1 - 0.001) + 2, 1e-4);
    expectNear(simulated(text, 200).journey().latencyMs.mean.value, reportOf(text).journey().latencyMs.mean, 0.1);
    expectNear(reportOf(text, { scenario: "slow" }).node("api").utilization, 0.75);
  });

  it("determines the cost", () => {
    const cost = (settings: object) => reportOf(pod(settings)).node("api").monthlyCost;
    expectNear(cost({ cpuLimit: 0.2 }), cost({ cpusPerInstance: 0.2 }));
  });

  it("doesn't slow a component that stays within the limit", () => {
    expectNear(reportOf(pod({ cpuLimit: 2 })).node("api").capacityPerSecond, 1000);
    expectNear(reportOf(pod({ cpusPerInstance: 0.2, cpuLimit: 0.2 })).node("api").capacityPerSecond, 1000);
  });
});

describe("components that share a machine's cores", () => {
  /**
   * Builds a machine with enough threads that requests queue only for cores. The API uses a core for all of its 2 ms,
   * and the database for half of its 6 ms.
   */
  const machine = (cores: number, ratePerSecond: number, overrides: object = {}, workers = 200): DesignText => ({
    nodes: [
      client,
      ["box", "boundary", { cores }],
      ["team", "boundary", {}, "box"],
      ["api", "service", serves(2, workers, { cpusPerInstance: workers, ...overrides }), "box"],
      ["db", "relational-database", serves(6, workers, { cpusPerInstance: workers / 2 }), "team"],
    ],
    edges: [
      ["client", "api"],
      ["api", "db"],
    ],
    ratePerSecond,
    scenarios: [{ id: "slow", effects: [{ type: "slow", target: "db", amount: 2 }] }],
  });

  it.each([false, true])(
    "slow each other down as processor sharing predicts (blocking I/O: %s)",
    (holdsWorkerWhileWaiting) => {
      const text = machine(1, 100, { holdsWorkerWhileWaiting });
      // On a time-sliced core at utilization ρ, x ms of work takes x / (1 − ρ) ms for any service time distribution.
      const meanMs = 2 / 0.5 + 3 / 0.5 + 3;
      const { node, journey } = reportOf(text);
      expectNear(node("box").utilization, 0.5);
      expectNear(node("api").residenceMs.mean, 4, 0.01);
      expectNear(journey().latencyMs.mean, meanMs, 0.01);
      const run = simulated(text, 200);
      expectNear(run.node("box").utilization, 0.5, 0.04);
      expectNear(run.node("box").arrivalsPerSecond, 200, 0.03);
      expectNear(run.journey().latencyMs.mean.value, meanMs, 0.07);
    },
  );

  it("use more CPU if one of them is slow, in both solvers", () => {
    const text = machine(2, 100);
    expectNear(reportOf(text, { scenario: "slow" }).node("box").utilization, 0.4);
    expectNear(simulated(text, 100, { scenario: "slow" }).node("box").utilization, 0.4, 0.06);
  });

  it("report the machine as the bottleneck and suggest more cores", () => {
    const { report, journey } = reportOf(machine(4, 400));
    expectNear(report.maxLoad, 2, 0.02);
    expect(journey().bottleneck).toBe("box");
    const overloaded = reportOf(machine(4, 1000, {}, 16));
    const risk = overloaded.report.risks.find(
      ({ rule, nodes }) => rule === "structure.saturated" && nodes[0] === "box",
    );
    expect(risk?.prevention).toMatch(/^Move box to \d+ vCPUs/);
    const { consequences } = whatIf(reportOf(machine(4, 400)).analysis, catalog, { load: 1, withSpared: true });
    expect(consequences.find(({ loss }) => loss.target === "db")?.verdict).toBe("lost");
    // The machine is a boundary that never fails, so it has no outage to analyze even though it has cores.
    expect(consequences.filter(({ loss }) => loss.target === "box")).toEqual([]);
  });

  it("get no extra instances from the planner, which suggests more cores instead", () => {
    const plan = computeInstancePlan(designOf(machine(4, 400, {}, 16)), catalog, { load: 1.6 });
    expect(plan).toMatchObject({ ok: true, value: { changes: [] } });
    expect(plan.ok && plan.value.stuck.find(({ node }) => node === "box")?.reason).toContain("Add cores");
  });

  it("explain the machine's utilization in terms of its cores", () => {
    const { analysis, report } = reportOf(machine(4, 400));
    const context = { design: analysis.compiled.resolved.design, report, catalog };
    const explanation = explainMetric(context, { of: "node", id: "box", figure: "utilization" });
    expect(explanation?.substituted).toMatch(/800\/s \/ 1,600\/s.* 1 × 4 \/ 2\.5\sms$/u);
  });
});
