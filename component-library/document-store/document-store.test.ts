import { expect, test } from "vitest";
import { databaseRuleCases } from "#tests/models/rules/database-rule-cases.ts";
import { testRules } from "#tests/models/rules/test-rules.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import store from "./definition.ts";

test("serves reads, and replicates writes at twice the work", () => {
  expect(recordVisit(store, {})).toBe("serve(calls in order)");
  expect(recordVisit(store, { replication: "synchronous" }, { operation: "write" })).toBe(
    "serve(calls in order then replicate and wait) at 2 times the work",
  );
});

test("fans out a read without the shard key, up to the shard count", () => {
  expect(recordVisit(store, { instances: 4, shardsAsked: 3 })).toBe("serve(calls in order) in 3 subrequests");
  expect(recordVisit(store, { instances: 2, shardsAsked: 9 })).toBe("serve(calls in order) in 2 subrequests");
  expect(recordVisit(store, { instances: 4, shardsAsked: 3 }, { operation: "write" })).not.toContain("subrequests");
});

test("rejects a quorum larger than the replica count", () => {
  expect(store.check({ replicas: 3, writeQuorum: 4 })[0]?.expected).toBe("at most 3");
  expect(store.quorum({ instances: 3, replicas: 3, writeQuorum: 2, readQuorum: 2 })).toEqual({
    replicas: 3,
    writeQuorum: 2,
    readQuorum: 2,
  });
});

testRules("document-store", databaseRuleCases("document-store"));
