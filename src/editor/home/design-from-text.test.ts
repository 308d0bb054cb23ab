import { expect, test } from "vitest";
import { designFromText } from "./design-from-text.ts";

test("designFromText creates components, connections, and traffic from quick add text", () => {
  const read = designFromText("fans 1k/s -> api -> redis");
  if (!read.ok) throw new Error("The text can't be read");
  const design = read.value;
  expect([...design.nodes.values()].map(({ name }) => name)).toEqual(["Fans", "API", "Redis"]);
  expect(design.edges.size).toBe(2);
  expect([...design.journeys.values()].map(({ ratePerSecond }) => ratePerSecond)).toEqual([1000]);
});

test("designFromText returns the error of a journey block", () => {
  expect(designFromText("journey A: reads 1/s { app -> api; cart -> mysql }")).toMatchObject({
    problem: [{ message: "“A” never reaches Cart." }],
  });
});
