import { describe, expect, it } from "vitest";
import type { CacheReport } from "#src/core/results/analysis-report.ts";
import { zipfProbabilities } from "./cache-simulation.ts";
import { exactLruHitRatio } from "./cache-theory.ts";
import { client, type DesignText, type NodeText, present, reportOf, serves } from "./design-reports.ts";
import table from "./tables/zipf-caches.json" with { type: "json" };

const fast = serves(0.001, 64);

/** Returns settings for a cache of 1-byte objects. */
function cacheSettings(keys: number, skew: number, capacity: number, more: object = {}): object {
  return { ...fast, keys, skew, memoryBytes: capacity, objectBytes: 1, ...more };
}

function chain(caches: readonly object[], more: Partial<DesignText> = {}): DesignText {
  const ids = caches.map((_, index) => `cache-${index + 1}`);
  const nodes: NodeText[] = ids.map((id, index) => [id, "cache", { strategy: "read-through", ...caches[index] }]);
  const path = ["client", ...ids, "db"];
  return {
    nodes: [client, ...nodes, ["db", "key-value-store", fast]],
    edges: path.slice(1).map((id, index) => [path[index] ?? "", id] as const),
    ratePerSecond: 1000,
    ...more,
  };
}

function cacheOf(text: DesignText, id = "cache-1", load = 1): CacheReport {
  const { cache } = reportOf(text, { load }).node(id);
  if (cache === undefined) throw new Error(`${id} isn't a cache`);
  return cache;
}

describe("cache hit ratio", () => {
  const tableCases = table.rows.flatMap(({ keys, skew, capacity, che, lfu, fifo }) => [
    { eviction: "lru", keys, skew, capacity, ratio: che },
    { eviction: "lfu", keys, skew, capacity, ratio: lfu },
    ...(fifo === null ? [] : ["fifo", "random"].map((eviction) => ({ eviction, keys, skew, capacity, ratio: fifo }))),
  ]);

  it.each(tableCases)("is $ratio for $eviction with $keys keys, skew $skew, and capacity $capacity", (row) => {
    const text = chain([cacheSettings(row.keys, row.skew, row.capacity, { eviction: row.eviction })]);
    expect(Math.abs(cacheOf(text).hitRatio - row.ratio)).toBeLessThan(6e-7);
    const { node } = reportOf(text);
    expect(node("db").arrivalsPerSecond).toBeCloseTo(1000 * (1 - cacheOf(text).hitRatio), 8);
  });

  const small = table.rows.filter(({ keys, exact }) => keys <= 100 && exact !== null);

  it.each(small)("is near the exact LRU value $exact for $keys keys, skew $skew, and capacity $capacity", (row) => {
    const { keys, skew, capacity, exact } = row;
    const ratio = exactLruHitRatio(zipfProbabilities(keys, skew), capacity);
    expect(Math.abs(ratio - present(exact))).toBeLessThan(6e-7);
    const { hitRatio } = cacheOf(chain([cacheSettings(keys, skew, capacity)]));
    expect(Math.abs(hitRatio / ratio - 1)).toBeLessThan(capacity >= 10 ? 0.005 : 0.035);
  });

  it("rounds the capacity down to whole objects", () => {
    const fits = (memoryBytes: number) =>
      cacheOf(chain([{ ...cacheSettings(100, 0.8, 0), objectBytes: 1000, memoryBytes }])).hitRatio;
    expect(fits(10_999)).toBe(fits(10_000));
    expect(fits(11_000)).toBeGreaterThan(fits(10_000));
  });
});

describe("hit ratio with a TTL", () => {
  const content = cacheSettings(1000, 0.9, 1000, { ttlMs: 500 });

  it("uses the read rate at peak load", () => {
    const solved = cacheOf(chain([content]));
    const configured = cacheOf(chain([{ ...content, readsPerSecond: 1000 }]));
    expect(solved.hitRatio).toBe(configured.hitRatio);
    // A key with popularity p gets r = 500p reads per TTL, so the hit ratio is Σ p·r / (1 + r).
    const weights = Array.from({ length: 1000 }, (_, rank) => (rank + 1) ** -0.9);
    const total = weights.reduce((sum, weight) => sum + weight, 0);
    const expected = weights.reduce((sum, weight) => {
      const p = weight / total;
      return sum + (p * (500 * p)) / (1 + 500 * p);
    }, 0);
    expect(solved.hitRatio).toBeCloseTo(expected, 10);
  });

  it("changes with the journey's rate, but not with the load multiplier", () => {
    expect(cacheOf(chain([content]), "cache-1", 3).hitRatio).toBe(cacheOf(chain([content])).hitRatio);
    const more = chain([content], { ratePerSecond: 3000 });
    expect(cacheOf(more).hitRatio).toBeGreaterThan(cacheOf(chain([content])).hitRatio);
  });

  it("uses the upstream cache's miss rate for a second-level cache", () => {
    const text = chain([cacheSettings(1000, 0.9, 100), cacheSettings(1000, 0.9, 1000, { ttlMs: 500 })]);
    const second = cacheOf(text, "cache-2");
    const readsPerSecond = 1000 * (1 - cacheOf(text).hitRatio);
    const configured = chain([cacheSettings(1000, 0.9, 100), { ...content, readsPerSecond }]);
    expect(second.hitRatio).toBeCloseTo(cacheOf(configured, "cache-2").hitRatio, 6);
    expect(second.hitRatio).toBeLessThan(cacheOf(chain([content])).hitRatio);
  });
});

describe("chained caches", () => {
  const near = cacheSettings(10_000, 0.8, 100);

  it("send the first cache's misses to the second", () => {
    const text = chain([near, cacheSettings(10_000, 0.8, 1000)]);
    const [first, second] = [cacheOf(text), cacheOf(text, "cache-2")];
    expect(second.readsPerSecond).toBeCloseTo(first.missPerSecond, 8);
    // Alone, the second cache would hit 43.666% of requests. The two caches together can't beat one of their combined
    // size.
    expect(second.hitRatio).toBeLessThan(0.37);
    const combined = 1 - (1 - first.hitRatio) * (1 - second.hitRatio);
    expect(combined).toBeLessThan(cacheOf(chain([cacheSettings(10_000, 0.8, 1100)])).hitRatio);
    expect(combined).toBeGreaterThan(0.42);
    expect(reportOf(text).node("db").arrivalsPerSecond).toBeCloseTo(1000 * (1 - combined), 8);
  });

  it("gain almost nothing from an identical second cache", () => {
    expect(cacheOf(chain([near, near]), "cache-2").hitRatio).toBeLessThan(0.02);
  });

  it("are independent if their keys differ", () => {
    const text = chain([near, cacheSettings(20_000, 0.8, 1000)]);
    const second = cacheOf(text, "cache-2");
    expect(second.hitRatio).toBe(cacheOf(chain([cacheSettings(20_000, 0.8, 1000)])).hitRatio);
  });

  it("are detected across a load balancer and a service, from a CDN to a cache-aside cache", () => {
    const text: DesignText = {
      nodes: [
        client,
        ["cdn", "cdn", near],
        ["lb", "load-balancer", fast],
        ["s", "service", fast],
        ["redis", "cache", cacheSettings(10_000, 0.8, 1000)],
        ["db", "relational-database", fast],
      ],
      edges: [
        ["client", "cdn"],
        ["cdn", "lb"],
        ["lb", "s"],
        ["s", "redis"],
        ["s", "db"],
      ],
      ratePerSecond: 1000,
    };
    const direct = chain([near, cacheSettings(10_000, 0.8, 1000)]);
    expect(cacheOf(text, "redis").hitRatio).toBe(cacheOf(direct, "cache-2").hitRatio);
    expect(reportOf(text).node("db").arrivalsPerSecond).toBeCloseTo(reportOf(direct).node("db").arrivalsPerSecond, 8);
    // A path that bypasses the CDN adds requests that the CDN hasn't filtered.
    const bypassed: DesignText = { ...text, edges: [...text.edges, ["client", "lb"]] };
    expect(cacheOf(bypassed, "redis").hitRatio).toBeCloseTo(0.43666, 5);
  });

  it("pass each level's misses to the next in a chain of three", () => {
    const text = chain([cacheSettings(1000, 1, 10), cacheSettings(1000, 1, 50), cacheSettings(1000, 1, 200)]);
    const alone = cacheOf(chain([cacheSettings(1000, 1, 200)])).hitRatio;
    expect(cacheOf(text, "cache-3").hitRatio).toBeLessThan(alone);
  });
});

describe("cold caches and stampedes", () => {
  it("a cold cache multiplies database load by 1 / (1 − h) and warms up within the characteristic time", () => {
    const cache = cacheOf(chain([cacheSettings(10_000, 0.8, 1000)]));
    expect(cache.coldMissFactor).toBeCloseTo(1 / (1 - 0.43666), 4);
    expect(present(cache.warmUpMs)).toBeLessThan(present(cache.characteristicTimeMs));
    const twice = cacheOf(chain([cacheSettings(10_000, 0.8, 1000)]), "cache-1", 2);
    expect(present(twice.warmUpMs)).toBeCloseTo(present(cache.warmUpMs) / 2, 6);
    expect(cacheOf(chain([{ ...fast, hitRatio: 0.75 }])).coldMissFactor).toBe(4);
    expect(cacheOf(chain([{ ...fast, hitRatio: 1 }])).coldMissFactor).toBeNull();
  });

  it("a cold-cache scenario has no hits", () => {
    const text: DesignText = {
      ...chain([cacheSettings(10_000, 0.8, 1000)]),
      scenarios: [{ id: "cold", effects: [{ type: "cold", target: "cache-1" }] }],
    };
    expect(reportOf(text, { scenario: "cold" }).node("db").arrivalsPerSecond).toBeCloseTo(1000, 9);
  });

  it("an evicted key with 10 reads/s and a 3 s fill time is fetched 31 times", () => {
    const text = chain([cacheSettings(1, 0, 0, { recomputeMs: 3000 })], { ratePerSecond: 10 });
    expect(cacheOf(text)).toMatchObject({ stampedeCalls: 31, hottestKeyShare: 1 });
  });

  it("the hottest key gets 1 / H of the reads", () => {
    const harmonic = Array.from({ length: 1000 }, (_, rank) => 1 / (rank + 1)).reduce((sum, term) => sum + term, 0);
    expect(cacheOf(chain([cacheSettings(1000, 1, 100)])).hottestKeyShare).toBeCloseTo(1 / harmonic, 10);
  });
});

describe("a cache's read rate", () => {
  it("counts each read once, even if misses use a connection pool", () => {
    const missing = (settings: object) =>
      reportOf({
        nodes: [client, ["cache", "cache", { strategy: "read-through", hitRatio: 0.6 }], ["store", "key-value-store"]],
        edges: [
          ["client", "cache"],
          ["cache", "store", settings],
        ],
      }).node("cache").cache;
    expect(missing({ connectionPool: 4 })?.readsPerSecond).toBeCloseTo(100, 9);
    expect(missing({ connectionPool: 4 })?.missPerSecond).toBeCloseTo(40, 9);
    expect(missing({})?.readsPerSecond).toBeCloseTo(100, 9);
  });
});

describe("cache staleness", () => {
  const singleKey = { ...cacheSettings(1, 0, 1, { ttlMs: 2000 }) };
  const writeAround = (more: object, write: object = {}): DesignText => ({
    nodes: [
      client,
      ["s", "service", fast],
      ["cache-1", "cache", { ...singleKey, strategy: "write-around", ...more }],
      ["db", "key-value-store", fast],
    ],
    edges: [
      ["client", "s"],
      ["s", "cache-1"],
      ["s", "db"],
    ],
    journeys: [
      { id: "read", source: "client", ratePerSecond: 100 },
      { id: "write", source: "client", operation: "write", ratePerSecond: 0.5, ...write },
    ],
  });

  it("with write-around, entries average half the TTL in age, and 1 − (1 − e^(−ωD)) / (ωD) of the hits are stale", () => {
    const cache = cacheOf(writeAround({}));
    const hits = 200 / 201;
    expect(cache.hitRatio).toBeCloseTo(hits, 12);
    expect(cache.maxAgeMs).toBe(2000);
    expect(cache.meanAgeMs).toBeCloseTo(1000, 9);
    expect(cache.staleReadShare).toBeCloseTo(hits * (1 - -Math.expm1(-1)), 9);
    expect(cacheOf(writeAround({ writesPerSecond: 0 })).staleReadShare).toBe(0);
    expect(cacheOf(writeAround({ writesPerSecond: 1 })).staleReadShare).toBeCloseTo(
      hits * (1 - -Math.expm1(-2) / 2),
      9,
    );
  });

  it("is unbounded with a sliding TTL or no TTL", () => {
    expect(cacheOf(writeAround({ ttlRenewedByHits: true }))).toMatchObject({ maxAgeMs: null, meanAgeMs: null });
    expect(cacheOf(writeAround({ ttlMs: null }))).toMatchObject({ maxAgeMs: null, meanAgeMs: null });
    expect(present(cacheOf(writeAround({ ttlMs: null })).staleReadShare)).toBeCloseTo(1, 9);
  });

  it.each(["cache-aside", "read-through", "write-through", "write-behind", "refresh-ahead"])(
    "is zero with %s, because writes update the cache",
    (strategy) => {
      expect(cacheOf(chain([{ ...singleKey, strategy }]))).toMatchObject({ staleReadShare: 0, maxAgeMs: 0 });
    },
  );

  it("depends on the design's write rate for a CDN, which forwards writes without invalidating", () => {
    const text: DesignText = {
      nodes: [client, ["cdn", "cdn", singleKey], ["db", "object-storage", fast]],
      edges: [
        ["client", "cdn"],
        ["cdn", "db"],
      ],
      journeys: [
        { id: "read", source: "client", ratePerSecond: 100 },
        { id: "write", source: "client", operation: "write", ratePerSecond: 0.5 },
      ],
    };
    const cache = cacheOf(text, "cdn");
    expect(cache.staleReadShare).toBeCloseTo((200 / 201) * (1 - -Math.expm1(-1)), 9);
    expect(cacheOf(text, "cdn", 2).staleReadShare).toBeCloseTo(present(cache.staleReadShare), 12);
  });

  it("with write-behind, the database lags, and a crash loses unflushed writes", () => {
    const text = chain([{ ...singleKey, strategy: "write-behind", flushMs: 400 }], {
      operation: "write",
      ratePerSecond: 50,
    });
    expect(cacheOf(text)).toMatchObject({ storeLagMs: 400, unstoredWrites: 20 });
  });
});
