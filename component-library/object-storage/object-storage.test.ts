import { expect, test } from "vitest";
import { serviceTimeMs } from "#src/core/component-api/serving-settings.ts";
import { largeObjectRuleCase, storageRuleCases } from "#tests/models/rules/storage-rule-cases.ts";
import { testRules } from "#tests/models/rules/test-rules.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import storage from "./definition.ts";

test("serves reads and replicates writes", () => {
  expect(recordVisit(storage, {})).toBe("serve(calls in order)");
  expect(recordVisit(storage, {}, { operation: "write" })).toBe("serve(calls in order then replicate)");
});

test("has a 100 ms service time with 550 slots at 5,500 req/s, and 4 prefixes serve 22,000 reads/s", () => {
  const serving = storage.serving({ instances: 4 });
  expect(serving === null ? 0 : serviceTimeMs(serving)).toBe(100);
  expect((serving?.instances ?? 0) * (serving?.capacityPerSecond ?? 0)).toBe(22_000);
});

testRules("object-storage", {
  ...storageRuleCases("object-storage"),
  "storage.large-object-timeout": largeObjectRuleCase("object-storage"),
});
