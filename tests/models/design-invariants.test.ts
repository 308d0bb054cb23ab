import { expect, it } from "vitest";
import { findInvariantViolations } from "./design-invariants.ts";

it("metrics stay finite if a fallback's probability underflows at near-zero load", () => {
  const small = { capacityPerSecond: 5000, latencyMs: 0.2, concurrency: 1 };
  const wide = { capacityPerSecond: 80_000, latencyMs: 0.2, concurrency: 16, queueLimit: 0 };
  const nodes = [
    { id: "client", kind: "client" },
    { id: "gateway", kind: "api-gateway", settings: small },
    { id: "spare", kind: "data-warehouse", settings: small },
    { id: "first", kind: "api-gateway", settings: small },
    { id: "full", kind: "api-gateway", settings: wide },
    { id: "last", kind: "api-gateway", settings: small },
  ];
  const edges = [
    { id: "entry", source: "client", target: "gateway" },
    { id: "e0", source: "gateway", target: "spare", settings: { condition: "fallback" } },
    { id: "e1", source: "gateway", target: "first" },
    { id: "e2", source: "gateway", target: "full" },
    { id: "e3", source: "gateway", target: "last" },
    { id: "e4", source: "gateway", target: "first" },
    { id: "e5", source: "gateway", target: "first" },
    { id: "e6", source: "spare", target: "first", settings: { timeoutMs: 1 } },
  ];
  const journeys = [
    { id: "ask", source: "client", ratePerSecond: 5 },
    { id: "tell", source: "client", operation: "write", ratePerSecond: 0 },
  ];
  expect(findInvariantViolations(JSON.stringify({ format: "plimsoll", version: 1, journeys, nodes, edges }))).toEqual(
    [],
  );
});

it("a service time that's exponential up to rounding counts as exponential in every time unit", () => {
  const one = { capacityPerSecond: 5000, latencyMs: 0.2, concurrency: 1 };
  const nodes = [
    { id: "client", kind: "client" },
    { id: "store", kind: "data-warehouse", settings: { ...one, instances: 3, dispatch: "round-robin" } },
    { id: "gateway", kind: "api-gateway", settings: { ...one, variability: 0 } },
  ];
  const edges = [
    { id: "entry", source: "client", target: "store" },
    ...[
      {},
      { mode: "replication" },
      { mode: "replication" },
      { calls: { read: 2, write: 1, other: 1 } },
      { condition: "write" },
      {},
    ].map((settings, index) => ({ id: `e${index}`, source: "store", target: "gateway", settings })),
  ];
  const journeys = [
    { id: "read", source: "client", ratePerSecond: 1 },
    { id: "write", source: "client", operation: "write", ratePerSecond: 0 },
    { id: "other", source: "client", ratePerSecond: 5 },
  ];
  expect(findInvariantViolations(JSON.stringify({ format: "plimsoll", version: 1, journeys, nodes, edges }))).toEqual(
    [],
  );
});

it("a join that one branch dominates gives the same result in every time unit", () => {
  const one = { capacityPerSecond: 5000, latencyMs: 0.2, concurrency: 1 };
  const nodes = [
    { id: "client", kind: "client" },
    { id: "zone", kind: "availability-zone" },
    { id: "n0", kind: "block-storage", settings: one, parent: "zone" },
    { id: "n1", kind: "api-gateway", settings: one, parent: "zone" },
    { id: "n2", kind: "api-gateway", settings: { ...one, latencyMs: 3.2, variability: 2 }, parent: "zone" },
    { id: "n3", kind: "api-gateway", settings: one, parent: "zone" },
    { id: "n4", kind: "api-gateway", settings: one, parent: "zone" },
  ];
  const edges = [
    { id: "entry", source: "client", target: "n0" },
    { id: "e0", source: "n0", target: "n1" },
    { id: "e1", source: "n0", target: "n2", settings: { mode: "replication" } },
    { id: "e2", source: "n0", target: "n3" },
    { id: "e3", source: "n0", target: "n4" },
    { id: "e4", source: "n0", target: "n1", settings: { mode: "replication", networkMs: 0 } },
    { id: "e5", source: "n1", target: "n3", settings: { networkMs: 10 } },
    { id: "e6", source: "n1", target: "n2", settings: { mode: "replication" } },
    { id: "e7", source: "n1", target: "n2", settings: { weight: 0 } },
    { id: "e8", source: "n0", target: "n1", settings: { condition: "fallback" } },
  ];
  const journeys = [
    { id: "read", source: "client", ratePerSecond: 0 },
    { id: "write", source: "client", operation: "write", ratePerSecond: 10 },
    { id: "other", source: "client", ratePerSecond: 5 },
  ];
  expect(findInvariantViolations(JSON.stringify({ format: "plimsoll", version: 1, journeys, nodes, edges }))).toEqual(
    [],
  );
});

it("a variability of 2 up to rounding uses the same formula in every time unit", () => {
  const gateway = { capacityPerSecond: 50, latencyMs: 20, instances: 3, concurrency: 1, queueLimit: 0 };
  const store = { capacityPerSecond: 2000, latencyMs: 1, concurrency: 2, variability: 2 };
  const nodes = [
    { id: "client", kind: "client" },
    { id: "gateway", kind: "api-gateway", settings: gateway },
    { id: "store", kind: "time-series-database", settings: store },
  ];
  const edges = [
    { id: "entry", source: "client", target: "gateway" },
    ...[{}, {}, {}, { calls: { read: 1 } }, {}, { weight: 0 }].map((settings, index) => ({
      id: `e${index}`,
      source: "gateway",
      target: "store",
      settings,
    })),
  ];
  const journeys = [
    { id: "read", source: "client", ratePerSecond: 1 },
    { id: "write", source: "client", operation: "write", ratePerSecond: 0 },
    { id: "other", source: "client", ratePerSecond: 5 },
  ];
  expect(findInvariantViolations(JSON.stringify({ format: "plimsoll", version: 1, journeys, nodes, edges }))).toEqual(
    [],
  );
});
