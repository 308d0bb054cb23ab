import { expect, test } from "vitest";
import { client, reportOf } from "#tests/models/design-reports.ts";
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

test("four partitions serve 12,000 reads/s, or about 5,500 if a hot key gets 40% of them", () => {
  const capacityWith = (keys: object) => {
    const { node } = reportOf({
      nodes: [client, ["store", store.id, { instances: 4, ...keys }]],
      edges: [["client", "store"]],
    });
    return node("store").capacityPerSecond ?? 0;
  };
  expect(capacityWith({})).toBeCloseTo(12_000);
  // ζ(1.53) is 2.5, so the hottest key gets 40%. Its partition also gets a quarter of the other reads.
  expect(capacityWith({ keys: 1e9, keySkew: 1.53 }) / (3000 / (0.4 + 0.6 / 4))).toBeCloseTo(1);
  expect(store.serving({ instances: 4 })?.latencyMs).toBe(4);
});

testRules("key-value-store", databaseRuleCases("key-value-store"));
