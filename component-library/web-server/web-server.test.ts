import { expect, test } from "vitest";
import { serviceTimeMs } from "#src/core/component-api/serving-settings.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import webServer from "./definition.ts";

test("serves a request, then makes its calls", () => {
  expect(recordVisit(webServer, {})).toBe("serve(calls in order)");
});

test("has a 50 µs service time with 4 cores at 80,000 req/s", () => {
  const serving = webServer.serving({});
  expect(serving === null ? 0 : serviceTimeMs(serving)).toBeCloseTo(0.05, 9);
});

test("autoscales only if a maximum instance count is set", () => {
  expect(webServer.serving({})?.autoscaling).toBeUndefined();
  expect(webServer.serving({ instances: 2, maxInstances: 6 })?.autoscaling).toMatchObject({
    minInstances: 2,
    maxInstances: 6,
  });
});
