import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import gateway from "./definition.ts";

test("routes each request by its journey", () => {
  expect(recordVisit(gateway, {})).toBe("serve(route by-journey)");
  expect(gateway.routing({})).toBe("random");
});

test("exceeds 99.999% availability (30 min of downtime in 10 years)", () => {
  const { mtbfHours, mttrMinutes } = gateway.reliability({});
  expect(mtbfHours / (mtbfHours + mttrMinutes / 60)).toBeGreaterThan(0.99999);
});
