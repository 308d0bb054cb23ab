import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import group from "./definition.ts";

test("serves a request, then makes its calls", () => {
  expect(recordVisit(group, {})).toBe("serve(calls in order)");
});

test("autoscales from 2 to 10 instances by default", () => {
  expect(group.serving({})?.autoscaling).toEqual({
    minInstances: 2,
    maxInstances: 10,
    targetUtilization: 0.5,
    metricWindowMs: 180_000,
    startUpMs: 120_000,
  });
});

test("rejects a minimum instance count above the maximum", () => {
  expect(group.check({ minInstances: 12 })[0]?.path).toEqual(["minInstances"]);
});
