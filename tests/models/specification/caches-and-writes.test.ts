import { describe, expect, it } from "vitest";
import { client, type DesignText, type EdgeText, present, reportOf, serves } from "../design-reports.ts";

const fast = serves(0.01, 4);
const toService: EdgeText = ["client", "s"];

function cacheDesign(cache: object, operation: "read" | "write" = "read", edges?: readonly EdgeText[]): DesignText {
  return {
    nodes: [
      client,
      ["s", "service", fast],
      ["cache", "cache", { ...fast, hitRatio: 0.8, ...cache }],
      ["db", "relational-database", fast],
    ],
    edges: edges ?? [toService, ["s", "cache"], ["s", "db"]],
    operation,
  };
}

/** Returns the arrival rates at the cache and the database for a load of 100 req/s. */
function arrivalRates(text: DesignText, scenario?: string): readonly number[] {
  const { node } = reportOf(text, scenario === undefined ? {} : { scenario });
  return ["cache", "db"].map((id) => Number(node(id).arrivalsPerSecond.toPrecision(12)));
}

describe("caches", () => {
  it("cache-aside: the caller reads the database on a miss, and the connection reports that condition", () => {
    expect(arrivalRates(cacheDesign({}))).toEqual([100, 20]);
    expect(reportOf(cacheDesign({})).edge("s-db").condition).toBe("miss of cache");
  });

  it("read-through: the cache calls its origin on a miss", () => {
    const edges: readonly EdgeText[] = [toService, ["s", "cache"], ["cache", "db"]];
    expect(arrivalRates(cacheDesign({ strategy: "read-through" }, "read", edges))).toEqual([100, 20]);
  });

  it.each(["cdn", "reverse-proxy"])("%s calls its origin on a miss", (kind) => {
    const { node } = reportOf({
      nodes: [client, ["cache", kind, { hitRatio: 0.9 }], ["db", "object-storage"]],
      edges: [
        ["client", "cache"],
        ["cache", "db"],
      ],
    });
    expect(node("db").arrivalsPerSecond).toBeCloseTo(10, 9);
  });

  it("decides hit or miss once per request, so two miss connections run together or not at all", () => {
    const text: DesignText = {
      nodes: [
        client,
        ["s", "service", fast],
        ["cache", "cache", { ...fast, hitRatio: 0.8 }],
        ["one", "relational-database", serves(10, 1, { variability: 0 })],
        ["two", "relational-database", serves(10, 1, { variability: 0 })],
        ["warm", "service", fast],
      ],
      edges: [toService, ["s", "cache"], ["s", "one"], ["s", "two"], ["s", "warm", { condition: "hit" }]],
      ratePerSecond: 0.01,
    };
    const { journey, node } = reportOf(text);
    expect(node("warm").arrivalsPerSecond).toBeCloseTo(0.008, 12);
    // 20% of requests call both databases, so p50 is near 0, p90 is near 20 ms, and no request takes about 10 ms.
    expect(present(journey().latencyMs.p50)).toBeLessThan(0.2);
    expect(Math.abs(present(journey().latencyMs.p90) - 20)).toBeLessThan(0.2);
    expect(
      journey()
        .paths.map(({ share: fraction }) => fraction)
        .map((fraction) => Number(fraction.toFixed(9))),
    ).toEqual([0.8, 0.2]);
  });

  it("reads the database if a request skips the cache, unless the call names that cache", () => {
    const edges: readonly EdgeText[] = [
      toService,
      ["s", "cache", { calls: {} }],
      ["s", "db", { condition: "miss", of: "cache" }],
    ];
    expect(arrivalRates(cacheDesign({}, "read", edges))).toEqual([0, 0]);
    const half: readonly EdgeText[] = [toService, ["s", "cache", { calls: 0.5 }], ["s", "db"]];
    expect(arrivalRates(cacheDesign({}, "read", half))).toEqual([50, 50 + 10]);
  });

  it("treats multiple lookups as independent, with one database call per miss", () => {
    const edges: readonly EdgeText[] = [toService, ["s", "cache", { calls: 3 }], ["s", "db"]];
    expect(arrivalRates(cacheDesign({}, "read", edges))).toEqual([300, 60]);
  });

  it("calls an L2 cache on L1 misses, and the database only if both miss", () => {
    const { node } = reportOf({
      nodes: [
        client,
        ["near", "cdn", { hitRatio: 0.5 }],
        ["far", "cache", { ...fast, hitRatio: 0.8 }],
        ["db", "relational-database", fast],
      ],
      edges: [
        ["client", "near"],
        ["near", "far"],
        ["near", "db", { condition: "miss", of: "far" }],
      ],
    });
    expect(node("far").arrivalsPerSecond).toBeCloseTo(50, 9);
    expect(node("db").arrivalsPerSecond).toBeCloseTo(10, 9);
  });

  it("computes a hit ratio of 0.156625 for 100 of 10,000 keys at skew 0.8 (Che's approximation)", () => {
    const computed = { keys: 10_000, objectBytes: 1, memoryBytes: 100, skew: 0.8, hitRatio: null };
    expect(arrivalRates(cacheDesign(computed))[1]).toBeCloseTo(100 * (1 - 0.156625), 3);
  });

  it("routes writes according to the cache strategy", () => {
    // Each assertion lists the write rates at the cache and the database.
    const viaCache: readonly EdgeText[] = [toService, ["s", "cache"], ["cache", "db"]];
    const both: readonly EdgeText[] = [toService, ["s", "cache"], ["s", "db"]];
    expect(arrivalRates(cacheDesign({ strategy: "cache-aside" }, "write", both))).toEqual([100, 100]);
    expect(arrivalRates(cacheDesign({ strategy: "write-around" }, "write", both))).toEqual([0, 100]);
    for (const strategy of ["read-through", "write-through", "write-behind", "refresh-ahead"])
      expect(arrivalRates(cacheDesign({ strategy }, "write", viaCache)), strategy).toEqual([100, 100]);
  });

  it("responds before the database write with write-behind, and after it with write-through", () => {
    const viaCache: readonly EdgeText[] = [toService, ["s", "cache"], ["cache", "db", { networkMs: 30 }]];
    const mean = (strategy: string) =>
      present(reportOf(cacheDesign({ strategy }, "write", viaCache)).journey().latencyMs.mean);
    expect(mean("write-behind")).toBeLessThan(0.1);
    expect(mean("write-through")).toBeGreaterThan(30);
  });

  it("writes through to parallel data stores together and skips the fallback", () => {
    const { journey, node } = reportOf({
      nodes: [
        client,
        ["cache", "cache", { ...fast, strategy: "write-through" }],
        ["one", "key-value-store", fast],
        ["two", "key-value-store", fast],
        ["spare", "key-value-store", fast],
      ],
      edges: [
        ["client", "cache"],
        ["cache", "one", { order: 1, networkMs: 30 }],
        ["cache", "two", { order: 1, networkMs: 30 }],
        ["cache", "spare", { condition: "fallback" }],
      ],
      operation: "write",
    });
    expect(present(journey().latencyMs.mean)).toBeGreaterThan(30);
    expect(present(journey().latencyMs.mean)).toBeLessThan(31);
    expect(["one", "two", "spare"].map((id) => Math.round(node(id).arrivalsPerSecond))).toEqual([100, 100, 0]);
  });
});

describe("reads, writes, and replicas", () => {
  const replicated = (operation: "read" | "write", replication: string, edge: object = {}): DesignText => ({
    nodes: [
      client,
      ["s", "service", fast],
      ["db", "relational-database", { ...fast, replication }],
      ["copy-1", "read-replica", fast],
      ["copy-2", "read-replica", fast],
    ],
    edges: [
      toService,
      ["s", "db"],
      ["db", "copy-1", { networkMs: 20, ...edge }],
      ["db", "copy-2", { networkMs: 40, ...edge }],
    ],
    operation,
  });

  it("applies each write at every async replica without adding latency, and keeps reads on the primary", () => {
    const written = reportOf(replicated("write", "asynchronous"));
    expect(written.node("copy-1").arrivalsPerSecond).toBeCloseTo(100, 9);
    expect(written.node("copy-2").arrivalsPerSecond).toBeCloseTo(100, 9);
    expect(present(written.journey().latencyMs.p99)).toBeLessThan(1);
    expect(written.edge("db-copy-1").mode).toBe("replication");
    expect(reportOf(replicated("read", "asynchronous")).node("copy-1").arrivalsPerSecond).toBe(0);
  });

  it("waits for all sync replicas, or for a quorum if one is set", () => {
    const all = present(reportOf(replicated("write", "synchronous")).journey().latencyMs.mean);
    expect(Math.abs(all - 40)).toBeLessThan(0.2);
    const first = present(reportOf(replicated("write", "synchronous", { quorum: 1 })).journey().latencyMs.mean);
    expect(Math.abs(first - 20)).toBeLessThan(0.2);
  });

  it("routes writes only to the primary behind a load balancer", () => {
    const behindBalancer = (operation: "read" | "write"): DesignText => ({
      nodes: [client, ["lb", "load-balancer"], ["db", "relational-database", fast], ["copy", "read-replica", fast]],
      edges: [
        ["client", "lb"],
        ["lb", "db"],
        ["lb", "copy"],
      ],
      operation,
    });
    expect(reportOf(behindBalancer("write")).node("db").arrivalsPerSecond).toBeCloseTo(100, 9);
    expect(reportOf(behindBalancer("write")).node("copy").arrivalsPerSecond).toBe(0);
    expect(reportOf(behindBalancer("read")).node("copy").arrivalsPerSecond).toBeCloseTo(50, 9);
  });

  it("follows read and write connections only for journeys with that operation", () => {
    const text: DesignText = {
      nodes: [client, ["s", "service", fast], ["r", "service", fast], ["w", "service", fast]],
      edges: [toService, ["s", "r", { condition: "read" }], ["s", "w", { condition: "write" }]],
      journeys: [
        { id: "get", source: "client", ratePerSecond: 30 },
        { id: "put", source: "client", operation: "write", ratePerSecond: 7 },
      ],
    };
    const { node } = reportOf(text);
    expect(node("r").arrivalsPerSecond).toBeCloseTo(30, 9);
    expect(node("w").arrivalsPerSecond).toBeCloseTo(7, 9);
  });
});
