import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import secrets from "./definition.ts";

test("serves requests on the leader", () => {
  expect(recordVisit(secrets, {})).toBe("serve(calls in order)");
});

test("requires two of three members and fails over if the leader fails", () => {
  expect(secrets.reliability({})).toMatchObject({ units: 3, unitsNeeded: 2, unitsActive: 1 });
  expect(secrets.failover({})).not.toBeNull();
  expect(secrets.failover({ members: 2 })).toBeNull();
});

test("uses the provider's SLA for a managed service with one member", () => {
  expect(secrets.reliability({ members: 1, mtbfHours: 999, mttrMinutes: 60 })).toMatchObject({
    units: 1,
    basis: "service-level",
  });
});
