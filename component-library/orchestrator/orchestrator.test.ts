import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import orchestrator from "./definition.ts";

test("schedules a task on the leader, then calls its workers", () => {
  expect(recordVisit(orchestrator, {})).toBe("serve(calls in order)");
  expect(recordVisit(orchestrator, { assignment: "one" })).toBe("serve(route least-connections)");
});

test("requires two of three members and fails over if the leader fails", () => {
  expect(orchestrator.reliability({})).toMatchObject({ units: 3, unitsNeeded: 2, unitsActive: 1 });
  expect(orchestrator.failover({})).toEqual({ detectionMs: 15_000, promotionMs: 2000 });
  expect(orchestrator.failover({ members: 1 })).toBeNull();
});
