import { expect, test } from "vitest";
import { client, type DesignText } from "#tests/models/design-reports.ts";
import { testRules } from "#tests/models/rules/test-rules.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import coordinator from "./definition.ts";

test("calls all participants twice for a write and once for a read", () => {
  expect(recordVisit(coordinator, {}, { operation: "write" })).toBe("serve(call all then call all)");
  expect(recordVisit(coordinator, {})).toBe("serve(call all)");
});

test("fails over only if it has a standby", () => {
  expect(coordinator.failover({})).toBeNull();
  expect(coordinator.failover({ standbys: 1 })).toEqual({ detectionMs: 10_000, promotionMs: 5000 });
});

const transactionDesign = (settings: object): DesignText => ({
  nodes: [
    client,
    ["coordinator", "two-phase-commit", settings],
    ["orders", "relational-database"],
    ["stock", "relational-database"],
  ],
  edges: [
    ["client", "coordinator"],
    ["coordinator", "orders"],
    ["coordinator", "stock"],
  ],
  journeys: [{ id: "j", source: "client", operation: "write", ratePerSecond: 100 }],
});

testRules("two-phase-commit", {
  "two-phase-commit.blocked": {
    fires: transactionDesign({ mttrMinutes: 5 }),
    evidence: { participants: 2, lockedMs: 300_000, transactionsPerSecond: 100 },
    silent: transactionDesign({ standbys: 1 }),
  },
});
