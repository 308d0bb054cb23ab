import { expect, it } from "vitest";
import { client, type DesignText, reportOf, serves } from "./design-reports.ts";
import { expectNear, simulated } from "./simulation-helpers.ts";

function balanced(balancer: object, ...servers: readonly object[]): DesignText {
  return {
    nodes: [
      client,
      ["lb", "load-balancer", balancer],
      ...servers.map(
        (overrides, index) => [`s${index}`, "web-server", serves(1, 4, { localFileRatio: 1, ...overrides })] as const,
      ),
    ],
    edges: [["client", "lb"], ...servers.map((_, index) => ["lb", `s${index}`] as const)],
    journeys: [{ id: "j", source: "client", ratePerSecond: 100, availabilityTarget: 0.99 }],
  };
}

it.each([
  ["three instances", balanced({}, { instances: 3 }), 1 / 3],
  ["two separate server components", balanced({}, {}, {}), 1 / 2],
  [
    "20% of reads use local files",
    balanced({}, { instances: 2, localFileRatio: 0.2, holdsWorkerWhileWaiting: true }),
    0.9,
  ],
  ["sticky sessions", balanced({ stickySessions: true }, { instances: 3 }, {}), 1],
  ["hash routing", balanced({ policy: "hash" }, { instances: 3 }), 1],
  [
    "writes",
    {
      ...balanced({}, { instances: 3 }),
      journeys: [{ id: "j", source: "client", ratePerSecond: 100, operation: "write" }],
    },
    1,
  ],
] as const)("reads of local files succeed only if they reach the right instance: %s", (_, text, successRate) => {
  const { journey, report } = reportOf(text);
  expectNear(journey().completedPerSecond, 100 * successRate);
  expectNear(1 - simulated(text, 50).journey().errorRate, successRate, 0.08);
  expect(journey().meetsTargets).toBe(successRate === 1);
  const rules = report.risks.map(({ rule }) => rule);
  expect(rules.includes("structure.local-files")).toBe(successRate < 1);
  expect(rules).not.toContain("node.rejects");
});
