import { expect, test } from "vitest";
import { client, type DesignText } from "#tests/models/design-reports.ts";
import { databaseRuleCases } from "#tests/models/rules/database-rule-cases.ts";
import { testRules } from "#tests/models/rules/test-rules.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import store from "./definition.ts";

const quorum = { instances: 6, replicas: 3, writeQuorum: 2, readQuorum: 2 };

test("serves each request on one node if replicas aren't set", () => {
  expect(recordVisit(store, {})).toBe("serve(calls in order)");
  expect(recordVisit(store, {}, { operation: "write" })).toBe("serve(calls in order then replicate)");
});

test("reads from R replicas, and writes to all replicas but waits for W", () => {
  expect(recordVisit(store, quorum)).toBe("serve(calls in order) in 2 subrequests");
  expect(recordVisit(store, quorum, { operation: "write" })).toBe(
    "serve(calls in order then replicate) in 3 subrequests, 2 awaited",
  );
});

test("caps the replica count at the node count", () => {
  expect(recordVisit(store, { ...quorum, instances: 2, writeQuorum: 3 }, { operation: "write" })).toBe(
    "serve(calls in order then replicate) in 2 subrequests",
  );
});

test("bases availability on the larger quorum", () => {
  expect(store.reliability(quorum)).toMatchObject({ units: 3, unitsNeeded: 2 });
  expect(store.reliability({ ...quorum, writeQuorum: 3 })).toMatchObject({ units: 3, unitsNeeded: 3 });
  expect(store.reliability({})).toMatchObject({ units: 3, unitsNeeded: 1 });
});

const {
  "database.primary-down": _primary,
  "database.replica-lag": _replicas,
  ...proofs
} = databaseRuleCases("wide-column-store", { instances: 1 });

/** Three replicas on three nodes receive 100 writes/s. */
const quorumDesign = (writeQuorum: number): DesignText => ({
  nodes: [client, ["db", "wide-column-store", { replicas: 3, writeQuorum, readQuorum: 2 }]],
  edges: [["client", "db"]],
  operation: "write",
  ratePerSecond: 100,
});

testRules("wide-column-store", {
  ...proofs,
  "database.split-brain": {
    fires: quorumDesign(1),
    evidence: { copies: 3, writeQuorum: 1, readQuorum: 2, writesPerSecond: 100 },
    silent: quorumDesign(2),
  },
});
