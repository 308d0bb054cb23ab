import { describe, expect, it } from "vitest";
import { hashRingFractions } from "#src/analysis/compile/resolve/routing-fractions.ts";
import { client, type DesignText, type EdgeText, present, reportOf, serves } from "./design-reports.ts";

const fast = serves(0.001, 64);

/** Builds a router with one node per shard. Each shard has a capacity of 1,000 req/s. */
function sharded(router: object, shards = 5, kind = "shard-router", weights: readonly number[] = []): DesignText {
  const ids = Array.from({ length: shards }, (_, index) => `shard-${index + 1}`);
  return {
    nodes: [client, ["router", kind, { ...fast, ...router }], ...ids.map((id) => [id, "shard", serves(1)] as const)],
    edges: [
      ["client", "router"],
      ...ids.map(
        (id, index): EdgeText => ["router", id, weights[index] === undefined ? {} : { weight: weights[index] }],
      ),
    ],
    ratePerSecond: 1000,
  };
}

function rates(text: DesignText, shards = 5): readonly number[] {
  const { node } = reportOf(text);
  return Array.from({ length: shards }, (_, index) => node(`shard-${index + 1}`).arrivalsPerSecond);
}

function zipf(keys: number, skew: number): number {
  let sum = 0;
  for (let rank = 1; rank <= keys; rank++) sum += rank ** -skew;
  return 1 / sum;
}

describe("sharding with skewed key popularity", () => {
  const skewed = { keys: 10_000, keySkew: 1 };
  const hottest = zipf(10_000, 1);

  it("splits traffic evenly if there's no skew", () => {
    for (const rate of rates(sharded({}))) expect(rate).toBeCloseTo(200, 9);
    for (const rate of rates(sharded({ keys: 10_000 }))) expect(rate).toBeCloseTo(200, 9);
  });

  it("sends p₁ + (1 − p₁)/n of the traffic to the shard with the hottest key, which limits the max load", () => {
    const text = sharded(skewed);
    const hot = hottest + (1 - hottest) / 5;
    expect(rates(text)[0]).toBeCloseTo(1000 * hot, 6);
    expect(rates(text).reduce((sum, rate) => sum + rate, 0)).toBeCloseTo(1000, 9);
    const { report } = reportOf(text);
    expect(report.breaksFirst[0]).toBe("shard-1");
    expect(present(report.maxLoad)).toBeCloseTo(1 / hot, 8);
    expect(present(reportOf(sharded({})).report.maxLoad)).toBeCloseTo(5, 8);
  });

  it("never exceeds 1/p₁ times the capacity of one shard, however many shards there are", () => {
    const maxLoads = [2, 8, 32].map((shards) => present(reportOf(sharded(skewed, shards)).report.maxLoad));
    expect(maxLoads).toEqual([...maxLoads].sort((first, second) => first - second));
    expect(maxLoads[2]).toBeLessThan(1 / hottest);
    expect(present(reportOf(sharded({}, 32)).report.maxLoad)).toBeCloseTo(32, 7);
  });

  it("uses explicit weights regardless of the skew", () => {
    const weighted = rates(sharded(skewed, 4, "shard-router", [1, 1, 2, 4]), 4);
    expect(weighted.map((rate) => Math.round(rate))).toEqual([125, 125, 250, 500]);
    // If one weight is set, the others default to 1.
    expect(rates(sharded(skewed, 2, "shard-router", [3]), 2)[0]).toBeCloseTo(750, 9);
  });

  it("ignores key skew if the policy isn't hash", () => {
    for (const rate of rates(sharded({ ...skewed, policy: "random" }))) expect(rate).toBeCloseTo(200, 9);
  });

  it("adds the uneven key ranges of a hash ring", () => {
    const largest = Math.max(...hashRingFractions(5, 20));
    const text = sharded({ ...skewed, virtualNodes: 20 }, 5, "consistent-hash-ring");
    expect(rates(text)[0]).toBeCloseTo(1000 * (hottest + (1 - hottest) * largest), 6);
    expect(rates(text).reduce((sum, rate) => sum + rate, 0)).toBeCloseTo(1000, 9);
  });

  it("reports an error if key skew is set without a key count", () => {
    expect(() => reportOf(sharded({ keySkew: 1 }))).toThrow("Key skew requires the number of keys");
  });
});

describe("shards as instances of one component", () => {
  it("saturates the hottest partition of a key-value store first", () => {
    const store = (overrides: object): DesignText => ({
      nodes: [client, ["db", "key-value-store", serves(1, 1, { instances: 8, ...overrides })]],
      edges: [["client", "db"]],
      ratePerSecond: 1000,
    });
    const hottest = zipf(1000, 1.2);
    const hot = hottest + (1 - hottest) / 8;
    expect(present(reportOf(store({ keys: 1000, keySkew: 1.2 })).report.maxLoad)).toBeCloseTo(1 / hot, 8);
    expect(present(reportOf(store({})).report.maxLoad)).toBeCloseTo(8, 8);
  });

  it("combines uneven ring ranges with the hottest key behind a hashing router", () => {
    const behindRouter = (router: object): DesignText => ({
      nodes: [
        client,
        ["router", "shard-router", { ...fast, ...router }],
        ["db", "shard", serves(1, 1, { instances: 6 })],
      ],
      edges: [
        ["client", "router"],
        ["router", "db"],
      ],
      ratePerSecond: 1000,
    });
    const largest = Math.max(...hashRingFractions(6, 100));
    const hottest = zipf(500, 1);
    expect(present(reportOf(behindRouter({})).report.maxLoad)).toBeCloseTo(6, 8);
    expect(present(reportOf(behindRouter({ virtualNodes: 100 })).report.maxLoad)).toBeCloseTo(1 / largest, 8);
    const hot = hottest + (1 - hottest) * largest;
    expect(present(reportOf(behindRouter({ virtualNodes: 100, keys: 500, keySkew: 1 })).report.maxLoad)).toBeCloseTo(
      1 / hot,
      8,
    );
  });
});

describe("hash ring balance", () => {
  it.each(["consistent-hash-ring", "shard-router"])("skews separately drawn targets of a %s like instances", (kind) => {
    const drawn = sharded({ virtualNodes: 1 }, 4, kind);
    const combined: DesignText = {
      ...drawn,
      nodes: [...drawn.nodes.slice(0, 2), ["db", "shard", serves(1, 1, { instances: 4 })]],
      edges: [
        ["client", "router"],
        ["router", "db"],
      ],
    };
    expect(rates(drawn, 4)[0]).toBeGreaterThan(2 * 250);
    expect(reportOf(drawn).report.maxLoad).toBeCloseTo(present(reportOf(combined).report.maxLoad), 8);
  });

  it("ignores virtual nodes if a weight is set or the policy isn't hash", () => {
    const ring = (settings: object, weights?: number[]) =>
      rates(sharded({ virtualNodes: 1, ...settings }, 2, "consistent-hash-ring", weights), 2).map(Math.round);
    expect(ring({}, [1, 3])).toEqual([250, 750]);
    expect(ring({ policy: "random" })).toEqual([500, 500]);
  });

  // With n nodes of v virtual nodes each, a node's fraction of the ring is Beta(v, (n − 1)v). The expected ratios come
  // from sampling that distribution.
  it.each([
    [5, 10, 1.39],
    [5, 100, 1.12],
    [10, 10, 1.56],
    [10, 100, 1.16],
    [50, 100, 1.24],
  ])("with %d nodes of %d virtual nodes each has a max-to-mean ratio of %d", (nodes, points, expected) => {
    const fractions = hashRingFractions(nodes, points);
    expect(Math.abs((Math.max(...fractions) * nodes) / expected - 1)).toBeLessThan(0.03);
    expect(fractions.reduce((sum, fraction) => sum + fraction)).toBeCloseTo(1, 12);
  });
});

describe("scatter-gather reads", () => {
  it("load every shard, while other reads and all writes go to one shard", () => {
    const scattered = sharded({ scatterRatio: 0.25 }, 4);
    for (const rate of rates(scattered, 4)) expect(rate).toBeCloseTo(1000 * (0.25 + 0.75 / 4), 9);
    for (const rate of rates({ ...scattered, operation: "write" }, 4)) expect(rate).toBeCloseTo(250, 9);
    for (const rate of rates(sharded({ scatterRatio: 1 }, 4), 4)) expect(rate).toBeCloseTo(1000, 9);
  });

  it("wait for the slowest shard, which takes 1.5 service times for two idle shards", () => {
    const { journey } = reportOf({ ...sharded({ scatterRatio: 1 }, 2), ratePerSecond: 0.001 });
    expect(Math.abs(present(journey().latencyMs.mean) - 1.5)).toBeLessThan(0.005);
  });
});
