import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import { nginxUpstream } from "#src/core/component-api/upstream-settings.ts";
import { client, type DesignText, reportOf, serves } from "./design-reports.ts";
import { simulated } from "./simulation-helpers.ts";

const fast = serves(1, 10);
const down = (target: string) => [{ id: "down", effects: [{ type: "down", target }] }];

/** A caller with three targets, of which the first is down in the scenario. */
function fanOut(kind: string, edges: readonly object[], settings: object = {}): DesignText {
  const targets = ["a", "b", "c"];
  return {
    ratePerSecond: 300,
    operation: "write",
    nodes: [client, ["caller", kind, settings], ...targets.map((id) => [id, "service", fast] as const)],
    edges: [["client", "caller"], ...targets.map((id, index) => ["caller", id, edges[index] ?? {}] as const)],
    scenarios: down("a"),
  };
}

const groups = (names: string, settings: object = {}) =>
  [...names].map((targetGroup) => ({ targetGroup, ...settings }));
const thirds = { calls: 1 / 3 };

it.each([
  ["a gateway's services", fanOut("api-gateway", []), 1 / 3, 100, 100],
  ["a firewall's services", fanOut("firewall", [], { blockedRatio: 0 }), 1 / 3, 100, 100],
  ["a load balancer's copies", fanOut("load-balancer", []), 0, 150, 150],
  ["a DNS name's copies", fanOut("dns", []), 0, 150, 150],
  ["a DNS name's standby", fanOut("dns", [{}, { weight: 0 }, { calls: 0 }]), 0, 300, 0],
  ["a gateway's mixed targets", fanOut("api-gateway", groups("xx")), 0, 200, 100],
  [
    "services, by least connections",
    fanOut("load-balancer", groups("xyz"), { policy: "least-connections" }),
    1 / 3,
    100,
    100,
  ],
  ["services, with next-upstream retries", fanOut("load-balancer", groups("xyz"), nginxUpstream), 1 / 3, 100, 100],
  ["mixed targets, with next-upstream retries", fanOut("api-gateway", groups("xxz"), nginxUpstream), 0, 200, 100],
  ["a reverse proxy's copies", fanOut("reverse-proxy", groups("xxx", thirds), nginxUpstream), 0, 150, 150],
  ["copies that a service calls", fanOut("service", groups("xx", { calls: 0.5 }), fast), 0, 300, 300],
  ["a queue's competing consumers", fanOut("queue", []), 0, 150, 150],
  ["a queue's different consumers", fanOut("queue", groups("xyz")), 0, 100, 100],
])("moves a failed target's traffic only to its copies: %s", (_, design, errorRate, toSecond, toThird) => {
  const analyzed = reportOf(design, { scenario: "down" });
  const run = simulated(design, 10, { scenario: "down" });
  expect(analyzed.journey().errorRate).toBeCloseTo(errorRate, 3);
  expect(run.journey().errorRate).toBeCloseTo(errorRate, 1);
  for (const [id, rate] of [
    ["b", toSecond],
    ["c", toThird],
  ] as const) {
    expect(analyzed.node(id).arrivalsPerSecond).toBeCloseTo(rate, 1);
    // Four standard errors of a Poisson count over 10 s.
    expect(Math.abs(run.node(id).arrivalsPerSecond - rate)).toBeLessThanOrEqual(4 * Math.sqrt(rate / 10));
  }
});

it("removes a component only if its copies alone can serve its traffic", () => {
  const design = fanOut("api-gateway", groups("xx"), serves(0.1, 100));
  const removable = (ratePerSecond: number) =>
    whatIf(reportOf({ ...design, ratePerSecond }).analysis, catalog, { load: 1, withSpared: true })
      .spared.filter(({ isSpared }) => isSpared)
      .map(({ node }) => node);
  expect(removable(300)).toEqual(["a", "b"]);
  // One copy can serve half of this rate, but not two thirds.
  expect(removable(16_000)).toEqual([]);
});

describe.each(["dns", "load-balancer"])("two regions behind a %s", (kind) => {
  const regions = (healthCheck: string, failed: string): DesignText => ({
    ratePerSecond: 300,
    nodes: [
      client,
      ["entry", kind, { healthCheck }],
      ...["us", "eu"].flatMap(
        (region) =>
          [
            [`${region}-lb`, "load-balancer"],
            [`${region}-web1`, "service", fast],
            [`${region}-web2`, "service", fast],
            [`${region}-api`, "service", fast],
            [`${region}-db`, "relational-database"],
          ] as const,
      ),
    ],
    edges: [
      ["client", "entry"],
      ...["us", "eu"].flatMap((region) => [
        ["entry", `${region}-lb`] as const,
        ...[
          ["lb", "web1"],
          ["lb", "web2"],
          ["web1", "api"],
          ["web2", "api"],
          ["api", "db"],
        ].map(([from, to]) => [`${region}-${from}`, `${region}-${to}`] as const),
      ]),
    ],
    scenarios: down(failed),
  });

  it.each([
    ["request", "us-db", 0.5, 150],
    ["end-to-end", "us-db", 0, 300],
    ["end-to-end", "us-api", 0, 300],
    ["end-to-end", "us-web1", 0, 150],
  ])("with the %s check and %s down, has an error rate of %d", (check, failed, errorRate, toEurope) => {
    const analyzed = reportOf(regions(check, failed), { scenario: "down" });
    expect(analyzed.journey().errorRate).toBeCloseTo(errorRate, 3);
    expect(analyzed.node("eu-db").arrivalsPerSecond).toBeCloseTo(toEurope, 1);
    expect(simulated(regions(check, failed), 6, { scenario: "down" }).journey().errorRate).toBeCloseTo(errorRate, 1);
  });
});

it("counts only copies as redundancy in availability", () => {
  const downtime = (names: string): number =>
    1 - reportOf(fanOut("api-gateway", groups(names), { mttrMinutes: 0 })).journey().availability;
  expect(downtime("xxx")).toBeLessThan(downtime("xxz") / 2);
  expect(downtime("xxz")).toBeLessThan(downtime("xyz") / 2);
});
