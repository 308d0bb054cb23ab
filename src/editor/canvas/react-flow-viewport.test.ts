import { expect, test } from "vitest";
import { unitsPerPixel, zoomBounds } from "./react-flow-viewport.ts";

test("unitsPerPixel never renders below the requested pixel size, and under 20% above it when zoomed out", () => {
  const steps = new Set<number>();
  for (let zoom = zoomBounds.min; zoom <= zoomBounds.max; zoom += 0.003) {
    const units = unitsPerPixel(zoom);
    steps.add(units);
    expect(units * zoom).toBeGreaterThanOrEqual(1 - 1e-9);
    if (zoom < 1) expect(units * zoom).toBeLessThan(1.2);
  }
  // The scale is rounded to steps, so the whole zoom range yields only a few distinct values.
  expect(steps.size).toBeLessThan(20);
});
