import { expect, test } from "vitest";
import { databaseRuleCases } from "#tests/models/rules/database-rule-cases.ts";
import { testRules } from "#tests/models/rules/test-rules.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import store from "./definition.ts";

test("serves reads and replicates writes", () => {
  expect(recordVisit(store, {})).toBe("serve(calls in order)");
  expect(recordVisit(store, { replication: "synchronous" }, { operation: "write" })).toBe(
    "serve(calls in order then replicate and wait)",
  );
});

test("four partitions serve 12,000 reads/s, or 7,500 if a hot key gets 40% of them", () => {
  const serving = store.serving({ instances: 4 });
  const partitionCapacity = serving?.capacityPerSecond ?? 0;
  expect((serving?.instances ?? 0) * partitionCapacity).toBe(12_000);
  expect(partitionCapacity / 0.4).toBe(7500);
  expect(serving?.latencyMs).toBe(4);
});

testRules("key-value-store", databaseRuleCases("key-value-store"));
