import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { simulationReport } from "#src/analysis/compile/simulation/simulation-report.ts";
import { planDesignRun } from "#src/analysis/metrics/simulation/simulate-design.ts";
import { dataHeadline } from "#src/analysis/metrics/text/data-headline.ts";
import { describeRecovery } from "#src/analysis/what-if/drill/describe-recovery.ts";
import { outageFacts } from "#src/analysis/what-if/drill/outage-facts.ts";
import { describeConsequence } from "#src/analysis/what-if/format-what-if.ts";
import type { Consequence } from "#src/analysis/what-if/outage-impact-types.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import { SimulationRun } from "#src/core/engine/simulation/results/simulation-run.ts";
import { type DesignText, designOf, present, reportOf } from "./design-reports.ts";
import { behindBreaker, behindQueue } from "./rules/slow-recovery-designs.ts";

const OUTAGE_START_MS = 15_000;

function consequenceOf(text: DesignText, scope: string, target: string): Consequence {
  const [found] = whatIf(reportOf(text).analysis, catalog, {
    load: 1,
    among: (loss) => loss.scope === scope && loss.target === target,
  }).consequences;
  if (found === undefined) throw new Error("The failure wasn't evaluated");
  return found;
}

const withOutage = (text: DesignText, target: string, forMs: number): DesignText => ({
  ...text,
  scenarios: [{ id: "outage", name: "Outage", effects: [{ type: "down", target, atMs: OUTAGE_START_MS, forMs }] }],
});

/** Returns the simulated time from the start of the outage until the database serves requests again. */
function simulatedMs(text: DesignText, outageMs: number, seconds: number): number {
  const run = planDesignRun(designOf(text), catalog, {
    load: 1,
    seed: 1,
    seconds,
    warmUpSeconds: 0,
    scenario: "outage",
  });
  if (!run.ok) throw new Error(JSON.stringify(run.problem));
  const simulation = new SimulationRun(run.value.plan, 1);
  while (!simulation.advance(1e6));
  const { series } = simulationReport(run.value, simulation.result);
  const recovered = series.find(
    ({ second, nodes }) =>
      second > (OUTAGE_START_MS + outageMs) / 1000 &&
      nodes.some(({ id, utilization }) => id === "stock" && utilization > 0),
  );
  return 1000 * present(recovered?.second ?? null) - OUTAGE_START_MS;
}

describe("a circuit breaker", () => {
  it("rejects calls for at most the reported time, and nearly that long if its last probe just failed", () => {
    const spareMs = [22, 26, 30, 34, 38].map((seconds) => {
      const text = withOutage(behindBreaker(20_000), "stock", 1000 * seconds);
      const { recoveryMs, aftermath } = consequenceOf(text, "scenario", "outage");
      expect(aftermath).toEqual({ node: "stock", by: "breaker", lastsMs: 20_000 });
      return present(recoveryMs) - simulatedMs(text, 1000 * seconds, 80);
    });
    // The simulation is sampled once per second, and the outage durations differ by 4 s.
    expect(Math.min(...spareMs)).toBeGreaterThanOrEqual(-1000);
    expect(Math.min(...spareMs)).toBeLessThanOrEqual(4000);
  });

  it("adds no recovery time if too few calls fail to open it", () => {
    const rare = { ...behindBreaker(45_000), ratePerSecond: 0.1 };
    expect(consequenceOf(rare, "instance", "stock")).toMatchObject({ aftermath: null, recoveryMs: 30_000 });
  });
});

describe("a message backlog", () => {
  it("drains in λT / (μ − λ): 30 s of 60 messages/s at a net 40 messages/s", () => {
    const text = withOutage(behindQueue(60), "worker", 30_000);
    const { recoveryMs, meetsRecoveryTime } = consequenceOf(text, "scenario", "outage");
    expect(recoveryMs).toBeCloseTo(30_000 + 45_000, 3);
    expect(meetsRecoveryTime).toBe(false);
  });

  it("keeps growing while an open circuit breaker blocks the worker's database calls", () => {
    const { recoveryMs } = consequenceOf(behindQueue(80, { circuitBreaker: { openMs: 10_000 } }), "instance", "stock");
    expect(recoveryMs).toBeCloseTo(40_000 + (40_000 * 80) / 20, 3);
  });
});

describe.each([
  ["a circuit breaker", behindBreaker(45_000), 75_000, /(full recovery takes|fully recovered after) 1\.25\smin/],
  ["a queue", behindQueue(80), 150_000, /(full recovery takes|fully recovered after) 2\.5\smin/],
])("a 30 s failover behind %s", (_, text, expectedMs, pattern) => {
  const consequence = consequenceOf(text, "instance", "stock");
  const { report } = reportOf(text);
  const design = designOf(text);

  it("has the same recovery time in the what-if result, the risk, and the data store's row", () => {
    const finding = report.risks.find(({ rule }) => rule === "structure.late-return");
    const row = report.data.stores.find(({ node }) => node === "stock")?.oneLost;
    expect(consequence.recoveryMs).toBeCloseTo(expectedMs, 3);
    expect([finding?.evidence["recoveryMs"], row?.recoveryMs]).toEqual([
      consequence.recoveryMs,
      consequence.recoveryMs,
    ]);
    expect([consequence.meetsRecoveryTime, row?.meetsTime]).toEqual([false, false]);
  });

  it("is described with the same recovery time in all three and in the failure drill", () => {
    const facts = outageFacts({ design, catalog, report }, consequence);
    const { summary, details } = dataHeadline(design, report.data);
    for (const description of [
      describeConsequence(design, consequence).join(" "),
      facts === null ? "" : describeRecovery(facts),
      report.risks.find(({ rule }) => rule === "structure.late-return")?.impact,
      [summary, ...details].join(" "),
    ])
      expect(description).toMatch(pattern);
  });
});

it("a failover that alone exceeds the RTO is reported once, including the circuit breaker's delay", () => {
  const { risks } = reportOf(behindBreaker(10_000, 20_000)).report;
  const late = risks.filter(({ evidence }) => "recoveryTimeObjectiveMs" in evidence);
  expect(late.map(({ rule, evidence }) => [rule, evidence["recoveryMs"]])).toEqual([["structure.late-return", 40_000]]);
});
