import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import router from "./definition.ts";

test("routes each request to the shard for its key", () => {
  expect(recordVisit(router, {})).toBe("serve(route hash)");
  expect(recordVisit(router, {}, { operation: "write" })).toBe("serve(route hash)");
  expect(router.routing({})).toBe("hash");
});

test("scatters a fraction of reads to all shards, but no writes", () => {
  expect(recordVisit(router, { scatterRatio: 0.25 })).toBe("serve((0.25: call all or 0.75: route hash))");
  expect(recordVisit(router, { scatterRatio: 1 })).toBe("serve(call all)");
  expect(recordVisit(router, { scatterRatio: 0.25 }, { operation: "write" })).toBe("serve(route hash)");
});

test("models key skew only if a skew is set and the policy is hash", () => {
  expect(router.hashedKeys({ keys: 100 })).toBeNull();
  expect(router.hashedKeys({ keys: 100, keySkew: 1 })).toEqual({ keyCount: 100, skew: 1, pointsPerTarget: null });
  expect(router.hashedKeys({ keys: 100, keySkew: 1, policy: "random" })).toBeNull();
});

test("load varies by 9.5% across 10 shards with 100 virtual nodes each", () => {
  const virtualNodes = Number(router.resolve({})["virtualNodes"]);
  expect(Math.sqrt(9 / (10 * virtualNodes + 1))).toBeCloseTo(0.0948, 4);
});

test("scatters range reads under hash partitioning, and adds a lookup under directory partitioning", () => {
  const visit = (partitioning: string, operation: "read" | "write" = "read") =>
    recordVisit(router, { partitioning, rangeReadRatio: 0.2 }, { operation });
  expect(visit("hash")).toBe("serve((0.2: call all or 0.8: route hash))");
  expect(visit("hash", "write")).toBe("serve(route hash)");
  expect(visit("range")).toBe("serve(route hash)");
  expect(visit("directory")).toBe("serve(pause of 0.5 ms then route hash)");
  expect(recordVisit(router, { scatterRatio: 0.5, rangeReadRatio: 0.5 })).toContain("0.75: call all");
  expect(router.hashedKeys({ keys: 100, keySkew: 1, partitioning: "range" })).toBeNull();
});
