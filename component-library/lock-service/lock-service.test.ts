import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import locks from "./definition.ts";

test("serves requests on the leader", () => {
  expect(recordVisit(locks, {})).toBe("serve(calls in order)");
});

test("requires two of three members and fails over if the leader fails", () => {
  expect(locks.reliability({})).toMatchObject({ units: 3, unitsNeeded: 2, unitsActive: 1 });
  expect(locks.failover({})).not.toBeNull();
  expect(locks.failover({ members: 2 })).toBeNull();
});

test("holds a lock during downstream calls only if configured to", () => {
  expect(locks.serving({})?.holdsWorkerWhileWaiting).toBe(false);
  expect(locks.caption({ concurrency: 1, capacityPerSecond: 200, holdsWorkerWhileWaiting: true })).toMatch(/, 1 lock$/);
});
