import { expect, test } from "vitest";
import { serviceTimeMs } from "#src/core/component-api/serving-settings.ts";
import { client, type DesignText, serves } from "#tests/models/design-reports.ts";
import { proxyRuleCases, timeoutRuleCase } from "#tests/models/rules/proxy-rule-cases.ts";
import { expectRuleCase, testRules } from "#tests/models/rules/test-rules.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import loadBalancer from "./definition.ts";

test("routes each request to one target by its policy", () => {
  expect(recordVisit(loadBalancer, {})).toBe("serve(route round-robin)");
  expect(recordVisit(loadBalancer, { policy: "power-of-two" }, { operation: "write" })).toBe(
    "serve(route power-of-two)",
  );
});

test("has a 67 µs service time with 4 cores at 60,000 req/s", () => {
  const serving = loadBalancer.serving({});
  expect(serving === null ? 0 : serviceTimeMs(serving)).toBeCloseTo(0.0667, 4);
});

test("applies its policy to downstream instances, and treats least response time as least connections", () => {
  expect(loadBalancer.routing({})).toBe("round-robin");
  expect(loadBalancer.routing({ policy: "least-response-time" })).toBe("least-connections");
});

test("meets the 99.99% SLA as a managed service (MTBF 9,999 h, MTTR 1 h)", () => {
  const { mtbfHours, mttrMinutes } = loadBalancer.reliability({ billing: "managed" });
  expect(mtbfHours / (mtbfHours + mttrMinutes / 60)).toBeCloseTo(0.9999, 10);
});

test("routes at random at layer 4 because connections are pinned, unless the policy is hash", () => {
  expect(recordVisit(loadBalancer, { layer: "layer-4", policy: "least-connections" })).toBe("serve(route random)");
  expect(loadBalancer.routing({ layer: "layer-4" })).toBe("random");
  expect(recordVisit(loadBalancer, { layer: "layer-4", policy: "hash" })).toBe("serve(route hash)");
});

test("routes at random with sticky sessions, unless the policy is hash", () => {
  expect(recordVisit(loadBalancer, { stickySessions: true })).toBe("serve(route random)");
  expect(loadBalancer.routing({ stickySessions: true, policy: "least-connections" })).toBe("random");
  expect(recordVisit(loadBalancer, { stickySessions: true, policy: "hash" })).toBe("serve(route hash)");
});

/** A self-hosted load balancer with 99% availability per instance. */
const selfHostedDesign = (instances: number): DesignText => ({
  nodes: [
    client,
    ["lb", "load-balancer", { instances, mtbfHours: 99, mttrMinutes: 60 }],
    ["a", "service", { instances: 2 }],
    ["b", "service", { instances: 2 }],
  ],
  // A quarter of the requests bypass the load balancer.
  edges: [
    ["client", "lb", { calls: { j: 1 } }],
    ["lb", "a"],
    ["client", "b", { calls: { k: 1 } }],
  ],
  journeys: [
    { id: "j", source: "client", ratePerSecond: 30 },
    { id: "k", source: "client", ratePerSecond: 10 },
  ],
});

const neverFails = { mtbfHours: 1e9, mttrMinutes: 0 };

/** Two identical targets with a capacity of 100 req/s each. */
const twoTargetDesign = (settings: object, weight = 1, ratePerSecond = 100): DesignText => ({
  nodes: [
    client,
    ["lb", "load-balancer", settings],
    ["a", "service", serves(10, 1, neverFails)],
    ["b", "service", serves(10, 1, neverFails)],
  ],
  edges: [
    ["client", "lb"],
    ["lb", "a", { weight }],
    ["lb", "b"],
  ],
  ratePerSecond,
});

/** A request takes 1 ms in the load balancer and 1 ms in one of two instances, with no queueing. */
const latencySloDesign = (policy: string, more: object = {}): DesignText => ({
  nodes: [
    client,
    ["lb", "load-balancer", serves(1, 1, { ...neverFails, variability: 0, policy, ...more })],
    ["a", "service", serves(1, 1, { ...neverFails, variability: 0, instances: 2 })],
  ],
  edges: [
    ["client", "lb"],
    ["lb", "a"],
  ],
  journeys: [{ id: "j", source: "client", ratePerSecond: 1e-9, latencyTargets: [{ percentile: 99, ms: 5 }] }],
});

const tlsDesign = (ratePerSecond: number): DesignText =>
  twoTargetDesign({ ...serves(0.1, 1), newConnectionRatio: 0.5, handshakeMs: 2 }, 1, ratePerSecond);

testRules("load-balancer", {
  "gateway.answer-limit": timeoutRuleCase("load-balancer"),
  "load-balancer.down": {
    fires: selfHostedDesign(1),
    evidence: { availability: 0.99, journeysLost: 1 },
    silent: selfHostedDesign(2),
  },
  "load-balancer.shallow-health-check": {
    // Half of the 100 req/s goes to the hung target until two health checks, 30 s apart, fail.
    fires: twoTargetDesign({ healthCheck: "connection" }),
    evidence: { requestsToHangingTargetPerSecond: 50, ejectionMs: 60_000, requestsLostWithRequestChecks: 3000 },
    silent: twoTargetDesign({ healthCheck: "request" }),
  },
  ...proxyRuleCases("load-balancer"),
  "load-balancer.uneven": {
    fires: twoTargetDesign({}, 3),
    evidence: { busiestOverMean: 1.5, hottestUtilization: 0.75, meanUtilization: 0.5 },
    silent: twoTargetDesign({}, 1.4),
  },
  "load-balancer.sticky-loss": {
    fires: twoTargetDesign({ stickySessions: true, sessionState: "in-instance" }),
    evidence: { shareOfSessionsLost: 0.5, requestsConcernedPerSecond: 50, instances: 2 },
    silent: twoTargetDesign({ stickySessions: true, sessionState: "shared" }),
  },
  "structure.session-affinity-state": {
    fires: twoTargetDesign({ sessionState: "in-instance" }),
    evidence: { shareWithoutSession: 0.5, requestsWithoutSessionPerSecond: 50, instances: 2 },
    silent: twoTargetDesign({ sessionState: "in-instance", stickySessions: true }),
  },
  "load-balancer.slow-backend": {
    fires: latencySloDesign("round-robin"),
    evidence: { latencyMs: 2, latencyWithSlowTargetMs: 11, targetMs: 5 },
    silent: latencySloDesign("least-connections"),
  },
  "load-balancer.tls-overload": {
    // One core handles 400 handshakes/s at 2 ms each.
    fires: tlsDesign(800),
    evidence: { handshakesPerSecond: 400, handshakeShareOfCores: 0.8 },
    silent: tlsDesign(600),
  },
});

test("structure.session-affinity-state fires if sticky sessions leave new instances idle", () => {
  const autoscaledDesign = (maxInstances: number): DesignText => ({
    nodes: [
      client,
      ["lb", "load-balancer", { stickySessions: true, sessionState: "in-instance" }],
      ["a", "service", serves(10, 1, { ...neverFails, instances: 2, maxInstances })],
    ],
    edges: [
      ["client", "lb"],
      ["lb", "a"],
    ],
    ratePerSecond: 100,
  });
  expectRuleCase("structure.session-affinity-state", {
    fires: autoscaledDesign(6),
    evidence: { instances: 2, instancesAtMost: 6, requestsPinnedPerSecond: 100 },
    silent: autoscaledDesign(2),
  });
});

test("doesn't advise another routing policy if a connection limit already makes one shared queue", () => {
  const limitedTo = (maxConnectionsPerInstance: number): DesignText =>
    latencySloDesign("round-robin", { maxConnectionsPerInstance });
  expectRuleCase("load-balancer.slow-backend", {
    fires: limitedTo(100),
    evidence: { targetMs: 5 },
    silent: limitedTo(1),
  });
});
