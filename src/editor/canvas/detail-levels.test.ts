import { expect, test } from "vitest";
import { nameAreas, nodeNameFont } from "#src/core/metrics/appearance/node-name-layout.ts";
import { sizeAt } from "./detail-levels.ts";
import { zoomBounds } from "./react-flow-viewport.ts";

const fontSizesByLevel = {
  whole: [nodeNameFont.size, nameAreas.sketched.font.size],
  medium: [nameAreas.besideIcon.font.size, nameAreas.sketched.font.size],
  small: [nameAreas.alone.font.size],
  least: [nameAreas.aloneLarge.font.size],
  far: [],
} as const;

test("node names are at least 11 px at every zoom level that shows node contents", () => {
  for (let percent = 100 * zoomBounds.min; percent <= 100 * zoomBounds.max; percent += 1) {
    const size = sizeAt(percent / 100);
    expect(size === "far", `${percent}%`).toBe(percent < 44);
    for (const units of fontSizesByLevel[size]) expect((units * percent) / 100).toBeGreaterThanOrEqual(11 - 1e-9);
  }
});
