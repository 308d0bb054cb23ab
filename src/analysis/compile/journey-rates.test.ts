import { expect, test } from "vitest";
import type { Design, Journey, Requirements } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { journeyRatePerSecond, linkedRatePerSecond } from "./journey-rates.ts";

/** These requirements give 57.87 req/s on average and 173.61 req/s at the 3× peak. */
const millionUsers: Requirements = { dailyActiveUsers: 1_000_000, requestsPerUserPerDay: 5 };

function ratesOf(requirements: Requirements, ...journeys: readonly Omit<Journey, "source">[]): readonly number[] {
  const table = new Map(journeys.map((journey) => [journey.id, { ...journey, source: "people" }]));
  const design: Design = { ...emptyDesign(), requirements, journeys: table };
  return [...table.values()].map((journey) => Number(journeyRatePerSecond(design, journey).toFixed(2)));
}

test("journeys without a rate split the remaining traffic from the requirements", () => {
  expect(ratesOf(millionUsers, { id: "a" })).toEqual([173.61]);
  expect(ratesOf({ ...millionUsers, dailyActiveUsers: 2_000_000 }, { id: "a" })).toEqual([347.22]);
  expect(ratesOf(millionUsers, { id: "a" }, { id: "b", operation: "write" })).toEqual([86.81, 86.81]);
  expect(ratesOf(millionUsers, { id: "a", ratePerSecond: 100 }, { id: "b" }, { id: "c" })).toEqual([100, 36.81, 36.81]);
  expect(ratesOf(millionUsers, { id: "a", ratePerSecond: 1000 }, { id: "b" })).toEqual([1000, 0]);
  expect(ratesOf({}, { id: "a" })).toEqual([0]);
});

test("splits traffic between reads and writes if their ratio is set", () => {
  const readHeavy = { ...millionUsers, readsPerWrite: 9 };
  expect(ratesOf(readHeavy, { id: "r" }, { id: "w", operation: "write" })).toEqual([156.25, 17.36]);
  expect(ratesOf(readHeavy, { id: "r" }, { id: "s" }, { id: "w", operation: "write" })).toEqual([78.13, 78.13, 17.36]);
  expect(ratesOf(readHeavy, { id: "r", ratePerSecond: 500 }, { id: "w", operation: "write" })).toEqual([500, 17.36]);
  expect(ratesOf({ ...millionUsers, readsPerWrite: 0 }, { id: "r" }, { id: "w", operation: "write" })).toEqual([
    0, 173.61,
  ]);
});

test("linkedRatePerSecond returns the rate that a fixed-rate journey would get from the requirements", () => {
  const fixedRate: Journey = { id: "a", source: "people", ratePerSecond: 5 };
  const design = { ...emptyDesign(), requirements: millionUsers, journeys: new Map([["a", fixedRate]]) };
  expect(linkedRatePerSecond(design, fixedRate)).toBeCloseTo(173.61, 2);
  expect(linkedRatePerSecond({ ...design, requirements: {} }, fixedRate)).toBeNull();
});
