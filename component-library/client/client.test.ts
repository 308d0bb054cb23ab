import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import client from "./definition.ts";

test("makes its calls and uses no capacity", () => {
  expect(recordVisit(client, {})).toBe("calls in order");
  expect(client.serving({})).toBeNull();
});

test("adds the mobile network latency once per request", () => {
  expect(recordVisit(client, { accessMs: 50 })).toBe("pause of 50 ms then calls in order");
});

test("never fails, so it doesn't affect availability", () => {
  const { mtbfHours, mttrMinutes } = client.reliability({});
  expect(mtbfHours / (mtbfHours + mttrMinutes / 60)).toBe(1);
});
