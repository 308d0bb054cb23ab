import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { layoutName } from "#src/core/appearance/card-layout.ts";
import { sizeAt } from "./detail-levels.ts";
import { zoomBounds } from "./react-flow-viewport.ts";

test("component type names are at least 11 px at every zoom level that shows node contents", () => {
  for (let percent = 100 * zoomBounds.min; percent <= 100 * zoomBounds.max; percent += 1) {
    const size = sizeAt(percent / 100);
    expect(size === "far", `${percent}%`).toBe(percent < 44);
    if (size === "far") continue;
    for (const { title } of catalog.values()) {
      for (const isSketch of [false, true]) {
        const { fontSize } = layoutName(title, { level: size, isSketch, hasRisk: true });
        expect((fontSize * percent) / 100, `${title} at ${percent}%`).toBeGreaterThanOrEqual(11 - 1e-9);
      }
    }
  }
});
