import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { whatIfCaption } from "#src/analysis/appearance/what-if-caption.ts";
import { writeCompose } from "#src/io/formats/compose/write.ts";
import { writeStructurizr } from "#src/io/formats/structurizr/write.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { redactMetrics } from "./metrics-visibility.ts";

// The API is auto-sized to 15 instances.
const design = sketchFrom("users reads 20k/s -> api -> billing service x37");

test("a component whose metrics stay visible still hides its auto-sized count", () => {
  const load = {
    demandPerSecond: 1,
    capacityPerSecond: 2,
    demandUtilization: 0.5,
    state: "ok" as const,
  };
  const api = { ...load, id: "api", availability: 1, autoSized: true, instances: 15 } as const;
  expect(redactMetrics(["api"], new Map([["api", api]])).nodeMetrics?.get("api")).toEqual({ ...api, instances: null });
});

test("a what-if caption can hide an auto-sized count", () => {
  const slowdown = [{ type: "slow", target: "api", amount: 10 }] as const;
  expect(whatIfCaption(design, catalog, slowdown, "api")).toMatch(/\b15\b/);
  expect(whatIfCaption(design, catalog, slowdown, "api", true)).toBeNull();
});

test.each([writeCompose, writeStructurizr])(
  "an export can omit auto-sized counts and keep typed ones (%#)",
  (write) => {
    const countsIn = (omitsAutoSizes: boolean) =>
      [...new Set(write({ design, report: null, omitsAutoSizes }).match(/\b(15|37)\b/g))].sort();
    expect([countsIn(false), countsIn(true)]).toEqual([["15", "37"], ["37"]]);
  },
);
