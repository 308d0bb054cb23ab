import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import monitoring from "./definition.ts";

test("receives metrics asynchronously", () => {
  expect(recordVisit(monitoring, {})).toBe("serve(calls in order)");
  expect(monitoring.edges({}).incomingMode).toBe("asynchronous");
});

test("alerts within 7 min: the sum of the scrape interval, evaluation interval, and pending period", () => {
  expect(monitoring.caption({})).toMatch(/alerts within 7\smin$/i);
});
