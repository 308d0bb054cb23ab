import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import replica from "./definition.ts";

test("serves reads, applies writes, and forwards them to its own replicas", () => {
  expect(recordVisit(replica, {})).toBe("serve(calls in order)");
  expect(recordVisit(replica, {}, { operation: "write" })).toBe("serve(calls in order then replicate)");
});

test("16,000 reads/s and 3,200 applied writes/s use 60% of one replica", () => {
  const capacity = replica.serving({})?.capacityPerSecond ?? 0;
  expect((16_000 + 3200) / capacity).toBeCloseTo(0.6, 12);
});
