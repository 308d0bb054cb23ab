import { describe, expect, it } from "vitest";
import { client, type DesignText, reportOf, serves } from "./design-reports.ts";
import { expectNear, simulated } from "./simulation-helpers.ts";

/** The target's latency is exponential with a mean of 100 ms, so P(latency > t) = exp(−t / 100 ms). */
const behind = (kind: string, edge: object = {}): DesignText => ({
  nodes: [
    client,
    ["gateway", kind, { longestAnswerMs: 100 }],
    ["api", "service", serves(100, 100, { variability: 1 })],
  ],
  edges: [
    ["client", "gateway"],
    ["gateway", "api", edge],
  ],
});

describe.each(["api-gateway", "load-balancer", "reverse-proxy"])("response timeout of %s", (kind) => {
  it("fails slower calls in both solvers", () => {
    expectNear(reportOf(behind(kind)).journey().errorRate, Math.exp(-1), 1e-3);
    expectNear(simulated(behind(kind), 50).journey().errorRate, Math.exp(-1), 0.075);
  });

  it("is reported once, with the fraction of calls that time out", () => {
    const timeoutRules = ["gateway.answer-limit", "gateway.aggressive-timeout"];
    const risks = reportOf(behind(kind)).report.risks.filter(({ rule }) => timeoutRules.includes(rule));
    expect(risks).toMatchObject([
      { rule: "gateway.answer-limit", evidence: { share: expect.closeTo(Math.exp(-1), 3) } },
    ]);
  });
});

it.each([
  [{ timeoutMs: 50 }, Math.exp(-0.5)],
  [{ timeoutMs: 500 }, Math.exp(-1)],
  [{ mode: "asynchronous" }, 0],
])("applies the shorter timeout, and only to sync calls, if the connection has %o", (edge, errorRate) => {
  expect(reportOf(behind("api-gateway", edge)).journey().errorRate).toBeCloseTo(errorRate, 3);
});
