import { expect, it } from "vitest";
import { findDesignViolations } from "./check-design-invariants.ts";

type Settings = Readonly<Record<string, unknown>>;

function violationsOf(
  operation: "read" | "write",
  nodes: readonly (readonly [id: string, kind: string, settings: Settings])[],
  edges: readonly (readonly [source: string, target: string, settings: Settings])[],
): readonly string[] | null {
  return findDesignViolations(
    JSON.stringify({
      format: "plimsoll",
      version: 1,
      journeys: [{ id: operation, source: "client", operation, ratePerSecond: 10 }],
      nodes: [{ id: "client", kind: "client" }, ...nodes.map(([id, kind, settings]) => ({ id, kind, settings }))],
      edges: edges.map(([source, target, settings], index) => ({ id: `e${index}`, source, target, settings })),
    }),
  );
}

const serves = (latencyMs: number, concurrency: number, settings: Settings): Settings => ({
  capacityPerSecond: (1000 * concurrency) / latencyMs,
  latencyMs,
  concurrency,
  ...settings,
});
const retries = (count: number, timeoutMs: number, settings: Settings = {}): Settings => ({
  retries: count,
  timeoutMs,
  backoffMs: 0,
  ...settings,
});

it("lists a journey's paths within the work limit if a fallback almost never runs", () => {
  const violations = violationsOf(
    "read",
    [
      ["gateway", "nat-gateway", serves(20, 2, { instances: 3, dispatch: "random", queueLimit: 20 })],
      ["view", "materialised-view", serves(0.2, 2, { instances: 2, variability: 1, queueLimit: 20 })],
      ["source", "materialised-view", serves(20, 2, { variability: 0, queueLimit: 20 })],
      ["proxy", "reverse-proxy", serves(5, 2, { instances: 2, variability: 0, hitRatio: 0.5 })],
    ],
    [
      ["client", "gateway", {}],
      ["gateway", "view", retries(2, 1000, { calls: 2.5, networkMs: 0.5, backoffMs: 5, jitter: false })],
      ["gateway", "view", retries(3, 10, { calls: 2, condition: "fallback" })],
      ["view", "source", { calls: 2.5, mode: "asynchronous" }],
      ["view", "source", retries(3, 100, { networkMs: 0 })],
      ["source", "proxy", retries(2, 1, { condition: "fallback", networkMs: 0.5 })],
      ["source", "proxy", { networkMs: 0 }],
    ],
  );
  expect(violations).toEqual([]);
});

it("gives repeatable paths within the work limit if some delays and retries almost never happen", () => {
  const violations = violationsOf(
    "write",
    [
      ["ids", "id-generator", serves(1, 4, { instances: 8, variability: 0, dispatch: "round-robin" })],
      ["firewall", "firewall", serves(8, 2, { capacityPerSecond: 400, variability: 0.5, queueLimit: 3 })],
      ["view", "materialised-view", serves(4, 16, { capacityPerSecond: 16_000, variability: 0, queueLimit: 3 })],
      ["commit", "two-phase-commit", serves(0.2, 4, { instances: 2, variability: 0, dispatch: "round-robin" })],
      ["proxy", "forward-proxy", serves(1, 2, { instances: 3, variability: 1, queueLimit: 3, hitRatio: 0 })],
    ],
    [
      ["client", "ids", {}],
      ["ids", "firewall", { timeoutMs: 100 }],
      ["firewall", "view", retries(1, 100, { calls: 2, networkMs: 0.5 })],
      ["firewall", "commit", retries(2, 1, { calls: 2.5, networkMs: 0 })],
      ["firewall", "commit", { networkMs: 0 }],
      ["view", "proxy", retries(3, 1, { networkMs: 0, backoffMs: 5 })],
      ["view", "proxy", { calls: 0.5, networkMs: 0.5 }],
    ],
  );
  expect(violations).toEqual([]);
});
