import { expect, it } from "vitest";
import { client, type DesignText, reportOf, serves } from "../design-reports.ts";
import { neverFails, twoNines } from "../rules/structure-designs.ts";

/**
 * There's no queueing: a request takes 1 ms in the gateway, 4 ms in the authentication service, and 10 ms in the API.
 */
function authenticatedApi(toAuth: object = {}, toApi: object = {}): DesignText {
  return {
    nodes: [
      client,
      ["gateway", "api-gateway", serves(1, 200, neverFails)],
      ["api", "service", serves(10, 200, neverFails)],
      ["auth", "authentication-service", serves(4, 200, twoNines)],
    ],
    edges: [
      ["client", "gateway"],
      ["gateway", "api", toApi],
      ["gateway", "auth", toAuth],
    ],
    journeys: [
      { id: "j", source: "client", ratePerSecond: 800 },
      { id: "login", source: "client", ratePerSecond: 10 },
    ],
    scenarios: ["auth", "api"].map((target) => ({ id: target, effects: [{ type: "down", target }] })),
  };
}

it.each([
  ["is called for every request", {}, {}, 810, 810],
  ["is called for a fraction of requests if results are cached", { calls: 0.1 }, {}, 81, 810],
  ["is called before targets that list their journeys", {}, { calls: { j: 1, login: 1 } }, 810, 810],
  ["terminates the journey that its connection lists", { calls: { login: 1 } }, {}, 10, 800],
  ["terminates the journey that no other target serves", {}, { calls: { j: 1 } }, 10, 800],
  ["terminates one journey and authenticates another", { calls: { j: 1, login: 1 } }, { calls: { j: 1 } }, 810, 800],
  ["gets traffic in proportion to its weight", { weight: 1 }, { weight: 9 }, 81, 729],
])("an authentication service behind a gateway %s", (_what, toAuth, toApi, atAuth, atApi) => {
  const { node } = reportOf(authenticatedApi(toAuth, toApi));
  expect(node("auth").arrivalsPerSecond).toBeCloseTo(atAuth, 9);
  expect(node("api").arrivalsPerSecond).toBeCloseTo(atApi, 9);
});

it("an authentication service adds its latency and downtime to every request, and a risk reports it", () => {
  const { journey, report } = reportOf(authenticatedApi());
  expect(journey().latencyMs.mean).toBeCloseTo(15, 6);
  expect(journey().availability).toBeCloseTo(0.99, 9);
  expect(report.risks.find(({ rule }) => rule === "gateway.auth-down")?.nodes).toEqual(["gateway", "auth"]);
});

it.each(["auth", "api"])(
  "the gateway doesn't fail over between the authentication service and the API if %s is down",
  (scenario) => {
    expect(reportOf(authenticatedApi(), { scenario }).journey().completedPerSecond).toBe(0);
  },
);

it.each([
  ["rate-limiter", "cache"],
  ["api-gateway", "key-value-store"],
])("a %s calls and depends on both its counters in a %s and its authentication service", (entryKind, counters) => {
  const text: DesignText = {
    nodes: [
      client,
      ["door", entryKind, { rateLimitPerSecond: 1e6 }],
      ["counters", counters],
      ["auth", "authentication-service"],
      ["api", "service"],
    ],
    edges: [["client", "door"], ...["counters", "auth", "api"].map((id) => ["door", id] as const)],
    scenarios: [{ id: "lost", effects: [{ type: "down", target: "counters" }] }],
  };
  const { node, report } = reportOf(text);
  for (const id of ["counters", "auth", "api"]) expect(node(id).arrivalsPerSecond).toBeCloseTo(100, 6);
  expect(report.data.journeys[0]?.offered).toBe("strong");
  expect(reportOf(text, { scenario: "lost" }).journey().completedPerSecond).toBe(0);
});
