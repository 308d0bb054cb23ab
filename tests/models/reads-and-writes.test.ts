import { describe, expect, it } from "vitest";
import { client, type DesignText, type EdgeText, type NodeText, reportOf, serves } from "./design-reports.ts";
import { measureDesign } from "./simulation/measure-design.ts";

const read = { operation: "read" };
const write = { operation: "write" };
const store = (id: string): NodeText => [id, "relational-database", serves(1, 4, { writeWork: 3 })];
const cache: NodeText = ["cache", "cache", { hitRatio: 0.8 }];

function apiDesign(operation: "read" | "write", nodes: readonly NodeText[], edges: readonly EdgeText[]): DesignText {
  return { operation, nodes: [client, ["api", "service"], ...nodes], edges: [["client", "api"], ...edges] };
}

describe("a journey with both reads and writes", () => {
  const notifying = (operation: "read" | "write") =>
    apiDesign(
      operation,
      [cache, store("wishes"), store("status"), ["copy", "read-replica"]],
      [
        ["api", "cache", operation === "write" ? read : {}],
        ["api", "wishes", operation === "write" ? read : {}],
        ["api", "status", operation === "read" ? write : {}],
        ["status", "copy"],
      ],
    );

  it.each(["read", "write"] as const)("caches reads and sends writes directly if the journey is a %s", (operation) => {
    const { node, edge } = reportOf(notifying(operation));
    expect(node("wishes").utilization).toBeCloseTo((20 * 0.001) / 4, 9);
    expect(node("status").utilization).toBeCloseTo((100 * 0.003) / 4, 9);
    expect(node("copy").arrivalsPerSecond).toBeCloseTo(100, 9);
    expect(edge("api-wishes").condition).toBe("miss of cache");
    expect(edge("api-status").condition).toBe("always");
  });

  it("has the same data growth, cost, and data loss for either journey operation", () => {
    const [one, other] = (["read", "write"] as const).map(
      (operation) => reportOf({ ...notifying(operation), requirements: { recordBytes: 200 } }).report,
    );
    expect(one?.data.growth).toEqual(other?.data.growth);
    expect(one?.data.stores).toEqual(other?.data.stores);
    expect(one?.cost).toEqual(other?.cost);
  });

  it("gives the same rates in the simulation", () => {
    const run = { durationMs: 100_000, warmUpMs: 0, replications: 1, seed: 1 };
    const { records, node } = measureDesign(notifying("write"), run);
    const fractionOf = (id: string) =>
      records.map((record) => node(id)(record).arrivals / node("api")(record).arrivals)[0];
    // With 10,000 samples, the standard error is 0.004.
    expect(Math.abs((fractionOf("wishes") ?? 0) - 0.2)).toBeLessThan(0.016);
    expect(fractionOf("copy")).toBeCloseTo(1, 2);
  });

  it("lets a write journey read a replica and reports eventual consistency", () => {
    const { edge, report } = reportOf(
      apiDesign(
        "write",
        [store("db"), ["copy", "read-replica"]],
        [
          ["api", "copy", read],
          ["api", "db"],
          ["db", "copy"],
        ],
      ),
    );
    expect(edge("api-copy").callsPerSecond).toBeCloseTo(100, 9);
    expect(report.data.journeys[0]?.offered).toBe("eventual");
  });

  it("applies a call's operation to everything downstream", () => {
    const { node } = reportOf(
      apiDesign(
        "write",
        [["users", "service"], cache, store("db")],
        [
          ["api", "users", read],
          ["users", "cache"],
          ["users", "db"],
        ],
      ),
    );
    expect(node("db").arrivalsPerSecond).toBeCloseTo(20, 9);
  });

  it("writes on a miss if the connection has that condition", () => {
    const { node } = reportOf(
      apiDesign(
        "read",
        [cache, store("db")],
        [
          ["api", "cache"],
          ["api", "db"],
          ["api", "cache", { ...write, condition: "miss" }, "fill"],
        ],
      ),
    );
    expect(node("db").arrivalsPerSecond).toBeCloseTo(20, 9);
    expect(node("cache").arrivalsPerSecond).toBeCloseTo(120, 9);
  });

  it("always reads the database if its cache only gets writes", () => {
    const { node } = reportOf(
      apiDesign(
        "write",
        [cache, store("db")],
        [
          ["api", "cache"],
          ["api", "db", read],
        ],
      ),
    );
    expect(node("db").utilization).toBeCloseTo((100 * 0.001) / 4, 9);
  });
});
