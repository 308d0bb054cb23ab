import { describe, expect, it } from "vitest";
import { client, type DesignText, reportOf, serves } from "./design-reports.ts";
import { expectNear, simulated } from "./simulation-helpers.ts";

const failing = (effect: object): DesignText => ({
  nodes: [
    client,
    ["breaker", "circuit-breaker", serves(1e-6, 1, { failuresInRow: 5, openMs: 200 })],
    ["api", "service", serves(1e-6)],
  ],
  edges: [
    ["client", "breaker"],
    ["breaker", "api"],
  ],
  scenarios: [{ id: "s", effects: [{ type: "errors", target: "api", ...effect }] }],
});

describe("a circuit breaker that counts consecutive failures", () => {
  it("stays closed for the 62 calls that five consecutive failures take on average if half of the calls fail", () => {
    // After those 62 calls, the breaker stays open for two periods on average, each with 20 rejected calls and one
    // probe.
    const passed = (100 * (62 + 2)) / (62 + 2 * 21);
    const text = failing({ amount: 0.5 });
    expectNear(reportOf(text, { scenario: "s" }).node("api").arrivalsPerSecond, passed, 1e-3);
    expectNear(simulated(text, 600, { scenario: "s" }).node("api").arrivalsPerSecond, passed, 0.08);
  });

  it("opens after five calls in an outage", () => {
    const { happenings } = simulated(failing({ atMs: 10_000 }), 11, { scenario: "s" }).report;
    expect(happenings.find(({ type }) => type === "breaker-opened")?.atSeconds).toBeLessThan(10.2);
  });
});
