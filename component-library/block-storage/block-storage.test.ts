import { expect, test } from "vitest";
import { storageRuleCases } from "#tests/models/rules/storage-rule-cases.ts";
import { testRules } from "#tests/models/rules/test-rules.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import disk from "./definition.ts";

const gp3 = { throughputBytesPerSecond: 131_072_000 };

test("is limited by IOPS or bandwidth, whichever saturates first", () => {
  expect(disk.serving({})?.capacityPerSecond).toBe(3000);
  expect(disk.serving({ ...gp3, operationBytes: 16_384 })?.capacityPerSecond).toBe(3000);
  expect(disk.serving({ ...gp3, operationBytes: 262_144 })?.capacityPerSecond).toBe(500);
});

test("exceeds the configured latency for large operations", () => {
  expect(disk.serving({ ...gp3, operationBytes: 262_144 })?.latencyMs).toBeCloseTo(6, 9);
});

test("replicates writes synchronously", () => {
  expect(recordVisit(disk, {}, { operation: "write" })).toBe("serve(calls in order then replicate and wait)");
});

test("requires every volume of a stripe to be up", () => {
  expect(disk.reliability({ instances: 4 })).toMatchObject({ units: 4, unitsNeeded: 4 });
});

testRules("block-storage", storageRuleCases("block-storage"));
