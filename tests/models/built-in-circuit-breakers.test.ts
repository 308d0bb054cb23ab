import { describe, expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";

type Settings = Readonly<Record<string, unknown>>;

/** Returns the report for a component's outgoing connection, on which most calls time out. */
function outgoingEdge(kind: string, settings: Settings, edge: Settings = {}) {
  const file = JSON.stringify({
    format: "plimsoll",
    version: 1,
    journeys: [{ id: "j", source: "users", ratePerSecond: 20 }],
    nodes: [
      { id: "users", kind: "client" },
      { id: "part", kind, settings },
      { id: "slow", kind: "service", settings: { concurrency: 100, capacityPerSecond: 200, latencyMs: 500 } },
    ],
    edges: [
      { id: "in", source: "users", target: "part" },
      { id: "out", source: "part", target: "slow", settings: { timeoutMs: 100, ...edge } },
    ],
  });
  const read = readDesignFile(file, kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  const prepared = prepareAnalysis(read.value, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  const found = reportAt(prepared.value, 1).edges.find(({ id }) => id === "out");
  if (found === undefined) throw new Error("The report has no outgoing edge");
  return found;
}

describe("a component's built-in circuit breaker", () => {
  it("rejects the same calls as an identical breaker on the connection", () => {
    const settings = { failureRatio: 0.3, openMs: 1000 };
    const ofKind = outgoingEdge("circuit-breaker", settings).circuitBreaker;
    const ofEdge = outgoingEdge("circuit-breaker", {}, { circuitBreaker: settings }).circuitBreaker;
    expect(ofKind?.refusedShare).toBeGreaterThan(0.2);
    expect(ofKind).toEqual(ofEdge);
  });

  it("is overridden by the connection's setting", () => {
    expect(outgoingEdge("circuit-breaker", {}, { circuitBreaker: false }).circuitBreaker).toBeNull();
  });

  it("is opt-in for a service mesh proxy, and absent from other components", () => {
    expect(outgoingEdge("service-mesh-proxy", {}).circuitBreaker).toBeNull();
    expect(outgoingEdge("service-mesh-proxy", { breaksCircuits: true }).circuitBreaker?.refusedShare).toBeGreaterThan(
      0.2,
    );
    expect(outgoingEdge("service", {}).circuitBreaker).toBeNull();
  });
});
