import { describe, expect, it } from "vitest";
import {
  client,
  type DesignText,
  type EdgeText,
  present,
  reportOf,
  serves,
  type TestReport,
} from "./design-reports.ts";

const fast = serves(0.001, 64);
const reads = 100;
const writes = 30;

/** A service with a cache (80% hit ratio) and a database, at 100 reads/s and 30 writes/s. */
function design(cache: object, cacheCallsStore: boolean, storeEdge: object = {}): DesignText {
  const cacheEdges: readonly EdgeText[] = [
    ["client", "s"],
    ["s", "cache"],
  ];
  return {
    nodes: [
      client,
      ["s", "service", fast],
      ["cache", "cache", { ...fast, hitRatio: 0.8, ...cache }],
      ["db", "relational-database", fast],
    ],
    edges: [...cacheEdges, cacheCallsStore ? ["cache", "db", storeEdge] : ["s", "db", storeEdge]],
    journeys: [
      { id: "read", source: "client", ratePerSecond: reads },
      { id: "write", source: "client", operation: "write", ratePerSecond: writes },
    ],
  };
}

function loads({ node }: TestReport): { readonly cache: number; readonly store: number } {
  const rounded = (id: string): number => Number(node(id).arrivalsPerSecond.toPrecision(10));
  return { cache: rounded("cache"), store: rounded("db") };
}

describe("cache and database load by strategy, at 100 reads/s, an 80% hit ratio, and 30 writes/s", () => {
  it.each([
    { strategy: "cache-aside", isOwn: false, cache: 130, store: 20 + 30 },
    { strategy: "read-through", isOwn: true, cache: 130, store: 20 + 30 },
    { strategy: "write-through", isOwn: true, cache: 130, store: 20 + 30 },
    { strategy: "write-behind", isOwn: true, cache: 130, store: 20 + 30 },
    { strategy: "write-around", isOwn: false, cache: 100, store: 20 + 30 },
    // 5% of the 80 hits/s refresh their entry.
    { strategy: "refresh-ahead", isOwn: true, cache: 130, store: 20 + 4 + 30 },
  ])(
    "$strategy sends $cache req/s to the cache and $store req/s to the database",
    ({ strategy, isOwn: cacheCallsStore, cache, store }) => {
      expect(loads(reportOf(design({ strategy }, cacheCallsStore)))).toEqual({ cache, store });
    },
  );

  it("write-behind sends a quarter of the writes to the database if it coalesces four writes", () => {
    const text = design({ strategy: "write-behind", coalescedWrites: 4 }, true);
    expect(loads(reportOf(text))).toEqual({ cache: 130, store: 20 + 7.5 });
  });
});

describe("database latency by cache strategy", () => {
  const latency = (strategy: string, cacheCallsStore: boolean) => {
    const { journey } = reportOf(design({ strategy }, cacheCallsStore, { networkMs: 40 }));
    return { read: present(journey("read").latencyMs.mean), write: present(journey("write").latencyMs.mean) };
  };

  it("affects read misses with every strategy: 20% of 40 ms", () => {
    for (const [strategy, cacheCallsStore] of [
      ["cache-aside", false],
      ["read-through", true],
      ["write-through", true],
      ["write-behind", true],
      ["write-around", false],
      ["refresh-ahead", true],
    ] as const)
      expect(Math.abs(latency(strategy, cacheCallsStore).read - 8), strategy).toBeLessThan(0.05);
  });

  it("affects writes with every strategy except write-behind", () => {
    for (const [strategy, cacheCallsStore] of [
      ["cache-aside", false],
      ["read-through", true],
      ["write-through", true],
      ["write-around", false],
      ["refresh-ahead", true],
    ] as const)
      expect(Math.abs(latency(strategy, cacheCallsStore).write - 40), strategy).toBeLessThan(0.05);
    expect(latency("write-behind", true).write).toBeLessThan(0.05);
  });
});

describe("refresh-ahead with a computed hit ratio", () => {
  // Ten equally popular keys at 10 reads/s each. A hit in the last quarter of the 1 s TTL refreshes the entry.
  const content = { keys: 10, skew: 0, memoryBytes: 10, objectBytes: 1, ttlMs: 1000, hitRatio: null };
  const refreshing = { ...content, strategy: "refresh-ahead", refreshWindow: 0.25 };
  // Each key is fetched once per 0.75 s + 0.1 s. A fetch is a miss if no read came in the refresh window, with
  // probability e^(−2.5).
  const fetches = 10 / (0.75 + 0.1);

  it("fetches each key once per D − w + 1/λ, as either a miss or a refresh", () => {
    const result = reportOf(design(refreshing, true));
    expect(loads(result).store).toBeCloseTo(fetches + writes, 6);
    const { cache } = result.node("cache");
    expect(cache?.missPerSecond).toBeCloseTo(fetches * Math.exp(-2.5), 6);
    expect(cache?.refreshesPerSecond).toBeCloseTo(fetches * -Math.expm1(-2.5), 6);
  });

  it("has fewer misses but more database load than plain expiration", () => {
    const plain = reportOf(design({ ...content, strategy: "read-through" }, true));
    const ahead = reportOf(design(refreshing, true));
    expect(plain.node("cache").cache?.hitRatio).toBeCloseTo(10 / 11, 9);
    expect(ahead.node("cache").cache?.hitRatio).toBeGreaterThan(10 / 11);
    expect(loads(ahead).store).toBeGreaterThan(loads(plain).store);
  });

  it("uses the configured fraction of refreshed hits if no refresh window is set", () => {
    const result = reportOf(design({ ...content, strategy: "refresh-ahead", refreshedHits: 0.1 }, true));
    const hits = (reads * 10) / 11;
    expect(loads(result).store).toBeCloseTo(reads - hits + 0.1 * hits + writes, 6);
    expect(result.node("cache").cache?.refreshesPerSecond).toBeNull();
  });
});
