import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import generator from "./definition.ts";

test("serves an ID request", () => {
  expect(recordVisit(generator, {})).toBe("serve(calls in order)");
});

test("has a default capacity well below the limit of 4,096 IDs per millisecond", () => {
  expect(generator.serving({})?.capacityPerSecond).toBeLessThan(4096 * 1000 * 0.6);
});

test("requires only one of two ticket servers", () => {
  expect(generator.reliability({ instances: 2 })).toMatchObject({ units: 2, unitsNeeded: 1 });
});
