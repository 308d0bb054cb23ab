import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import lambda from "./definition.ts";

test("adds a cold start to some requests, and blocks the instance during downstream calls", () => {
  expect(recordVisit(lambda, {})).toBe("serve((0.005: pause of 300 ms or 0.995: nothing) then calls in order)");
  expect(recordVisit(lambda, { coldRatio: 0 })).toBe("serve(calls in order)");
  expect(lambda.serving({})?.holdsWorkerWhileWaiting).toBe(true);
});

test("uses the configured cold start ratio, or else computes it from the request rate", () => {
  expect(lambda.resolve({ coldRatio: 0.2, requestsPerSecond: 1 })["coldRatio"]).toBe(0.2);
  expect(lambda.resolve({ requestsPerSecond: 1 / 600 })["coldRatio"]).toBeCloseTo(Math.exp(-1), 3);
});
