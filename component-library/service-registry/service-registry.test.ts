import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import registry from "./definition.ts";

test("serves requests on the leader", () => {
  expect(recordVisit(registry, {})).toBe("serve(calls in order)");
});

test("requires two of three members and fails over if the leader fails", () => {
  expect(registry.reliability({})).toMatchObject({ units: 3, unitsNeeded: 2, unitsActive: 1 });
  expect(registry.failover({})).not.toBeNull();
  expect(registry.failover({ members: 2 })).toBeNull();
});

test("requires only one member if any member can respond", () => {
  expect(registry.reliability({ agreement: "any" })).toMatchObject({ units: 3, unitsNeeded: 1 });
  expect(registry.quorum({ agreement: "any" })).toBeNull();
  expect(registry.quorum({})).toEqual({ replicas: 3, writeQuorum: 2, readQuorum: 2 });
});
