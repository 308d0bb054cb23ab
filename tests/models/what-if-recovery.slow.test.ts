import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { simulationReport } from "#src/analysis/compile/simulation/simulation-report.ts";
import { planDesignRun } from "#src/analysis/metrics/simulation/simulate-design.ts";
import { describeConsequence } from "#src/analysis/what-if/format-what-if.ts";
import type { Consequence } from "#src/analysis/what-if/outage-impact-types.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import { SimulationRun } from "#src/core/engine/simulation/results/simulation-run.ts";
import { client, type DesignText, designOf, present, reportOf, serves } from "./design-reports.ts";

const OUTAGE_START_MS = 10_000;
const partition = { type: "partition", target: "shop-stock", forMs: 15_000 };
const retried = { timeoutMs: 700, retries: 3, backoffMs: 0, jitter: false };

/** By default, sends 120 req/s to a stock service with a capacity of 167 req/s. */
function shop(call: object, effect: object = partition, ratePerSecond = 120, stock: object = {}): DesignText {
  return {
    ratePerSecond,
    requirements: { recoveryTimeObjectiveMs: 30_000 },
    nodes: [client, ["shop", "service", serves(4, 4)], ["stock", "service", serves(18, 3, stock)]],
    edges: [
      ["client", "shop"],
      ["shop", "stock", call],
    ],
    scenarios: [{ id: "outage", name: "Outage", effects: [{ ...effect, atMs: OUTAGE_START_MS }] }],
  };
}

function consequenceOf(text: DesignText): Consequence {
  const among = ({ scope }: { readonly scope: string }): boolean => scope === "scenario";
  const [found] = whatIf(reportOf(text).analysis, catalog, { load: 1, among }).consequences;
  if (found === undefined) throw new Error("The scenario wasn't evaluated");
  return found;
}

/**
 * Returns the simulated time from the start of the outage until the stock queue is back to normal, or null if it never
 * is.
 */
function simulatedMs(text: DesignText, outageMs: number, seconds: number): number | null {
  const options = { load: 1, seed: 1, seconds, warmUpSeconds: 0, scenario: "outage" };
  const run = planDesignRun(designOf(text), catalog, options);
  if (!run.ok) throw new Error(JSON.stringify(run.problem));
  const simulation = new SimulationRun(run.value.plan, 1);
  while (!simulation.advance(1e6));
  const { series } = simulationReport(run.value, simulation.result);
  const recovered = series.find(({ second, nodes }) => {
    const waiting = nodes.find(({ id }) => id === "stock")?.queueLength ?? 0;
    return second > (OUTAGE_START_MS + outageMs) / 1000 && waiting < 20;
  });
  return recovered === undefined ? null : 1000 * recovered.second - OUTAGE_START_MS;
}

describe("a 15 s network partition", () => {
  it("never recovers if four attempts per request overload the callee", () => {
    const found = consequenceOf(shop(retried));
    expect(found).toMatchObject({
      verdict: "lost",
      aftermath: { node: "stock", lastsMs: null },
      recoveryMs: null,
      meetsRecoveryTime: false,
    });
    expect(describeConsequence(designOf(shop(retried)), found).join(" ")).toMatch(
      /The repair takes 15\ss on average\. stock doesn't recover automatically: .* every request time out/,
    );
    expect(simulatedMs(shop(retried), 15_000, 70)).toBeNull();
  });

  it.each([
    ["the callee has headroom for all attempts", shop(retried, partition, 35)],
    ["a retry budget limits retries to 10%", shop({ ...retried, retryBudget: 0.1 })],
    ["the callee's queue is short", shop(retried, partition, 120, { queueLimit: 15 })],
    ["there are no retries", shop({ timeoutMs: 700 })],
  ])("recovers if %s", (_, text) => {
    const { recoveryMs, meetsRecoveryTime } = consequenceOf(text);
    expect(meetsRecoveryTime).toBe(true);
    // Allow 3 s, because the simulation is sampled once per second and the queue can be short by chance.
    expect(Math.abs(present(recoveryMs) - present(simulatedMs(text, 15_000, 40)))).toBeLessThanOrEqual(3000);
  });

  it("takes 39 s longer to drain 1,800 queued requests at 47 req/s if there's no timeout", () => {
    const found = consequenceOf(shop({}));
    expect(found.aftermath?.lastsMs).toBeCloseTo((1000 * 1800) / (3000 / 18 - 120), 3);
    expect(found.meetsRecoveryTime).toBe(false);
    expect(describeConsequence(designOf(shop({})), found).at(-1)).toMatch(
      /^stock then takes 38\.6\ss to process its queued requests\. Including the outage, full recovery takes 53\.6\ss, exceeding the 30\ss RTO\.$/,
    );
    // The time until the queue first empties has a standard deviation of 4 s.
    expect(Math.abs(present(found.recoveryMs) - present(simulatedMs(shop({}), 15_000, 90)))).toBeLessThan(10_000);
  });
});

describe("a callee that is 4× slower for 20 s", () => {
  const slow = { type: "slow", target: "stock", amount: 4, forMs: 20_000 };

  it("recovers after its queue, which grew at 78 req/s, drains at 47 req/s", () => {
    const { recoveryMs, meetsRecoveryTime } = consequenceOf(shop({}, slow));
    expect(recoveryMs).toBeCloseTo(20_000 + (20_000 * (120 - 750 / 18)) / (3000 / 18 - 120), 0);
    expect(meetsRecoveryTime).toBe(false);
    expect(Math.abs(present(recoveryMs) - present(simulatedMs(shop({}, slow), 20_000, 90)))).toBeLessThan(10_000);
  });

  it("never recovers with retries", () => {
    expect(consequenceOf(shop(retried, slow)).aftermath).toEqual({ node: "stock", lastsMs: null });
    expect(simulatedMs(shop(retried, slow), 20_000, 60)).toBeNull();
  });
});

it("a callee that is down fails fast and builds no backlog unless its callers have a long backoff", () => {
  const down = { type: "down", target: "stock", forMs: 15_000 };
  expect(consequenceOf(shop(retried, down))).toMatchObject({ aftermath: null, recoveryMs: 15_000 });
  const longBackoff = shop({ ...retried, backoffMs: 1000 }, down);
  expect(consequenceOf(longBackoff).aftermath).toEqual({ node: "stock", lastsMs: null });
  expect(simulatedMs(longBackoff, 15_000, 70)).toBeNull();
});
