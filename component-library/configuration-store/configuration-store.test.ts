import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import store from "./definition.ts";

test("serves requests on the leader", () => {
  expect(recordVisit(store, {})).toBe("serve(calls in order)");
});

test("requires two of three members and fails over if the leader fails", () => {
  expect(store.reliability({})).toMatchObject({ units: 3, unitsNeeded: 2, unitsActive: 1 });
  expect(store.failover({})).not.toBeNull();
  expect(store.failover({ members: 2 })).toBeNull();
});
