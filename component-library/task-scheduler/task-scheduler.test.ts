import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import scheduler from "./definition.ts";

test("records the start of a job, then dispatches it", () => {
  expect(recordVisit(scheduler, {})).toBe("serve(calls in order)");
});

test("fails over only if it has a standby", () => {
  expect(scheduler.failover({})).toBeNull();
  expect(scheduler.failover({ standbys: 1 })).toEqual({ detectionMs: 15_000, promotionMs: 2000 });
  expect(scheduler.reliability({ standbys: 1 })).toMatchObject({ units: 2, unitsNeeded: 1, unitsActive: 1 });
});
