import { expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { drawDesign } from "./draw-design.ts";

const design: Design = {
  ...sketchFrom("Shoppers (client) -> Cart (service) -> Postgres"),
  journeys: new Map([["buy", { id: "buy", name: "Buy <b>", source: "shoppers", ratePerSecond: 100 }]]),
};

test("draws a journey by ID or name, with its name as text", () => {
  const svg = drawDesign(design, { journey: "buy" });
  expect(svg).toContain(">Buy &lt;b&gt;</text>");
  expect(svg).not.toContain("<b>");
  expect(drawDesign(design, { journey: "BUY <B>" })).toBe(svg);
});

test("marks an overloaded component and shows no total", () => {
  const svg = drawDesign(design, { journey: "buy", load: 10_000 });
  expect(svg).toContain(">overloaded<");
  expect(svg).not.toContain(">Total<");
});

test("says that a journey makes no calls", () => {
  expect(drawDesign({ ...design, edges: new Map() }, { journey: "buy" })).toContain("makes no calls");
});

test("lists the journeys for an unknown one, and rejects options of the diagram", () => {
  expect(() => drawDesign(design, { journey: "sell" })).toThrow('one of buy ("Buy <b>")');
  expect(() => drawDesign(design, { journey: "buy", focus: "cart" })).toThrow("combined with focus");
});
