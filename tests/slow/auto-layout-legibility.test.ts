import { describe, expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { legibleZoomOf } from "#src/analysis/appearance/card-layout.ts";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Size } from "#src/core/design/geometry/box.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { nodeName } from "#src/core/design/names.ts";
import { defaultLayoutTarget } from "#src/core/design/node-sizes.ts";
import { findBestFitArea, withCardOverhang } from "#src/editor/canvas/fit-area.ts";
import { findContainmentErrors } from "#tests/support/design/containment-errors.ts";
import { layoutShapes, shapedDesign } from "#tests/support/design/layout-shapes.ts";
import { autoLayout } from "#tests/support/editor/auto-layout.ts";
import { generatedDesigns, realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { bySize, range, sampleOf } from "#tests/support/sample-size.ts";

const timeout = 900_000;

/** Returns the fraction of the designs whose names are all legible after auto layout and zoom to fit. */
async function legibleFraction(designs: readonly Design[], area: Size): Promise<number> {
  let count = 0;
  for (const [index, design] of designs.entries()) {
    const after = await autoLayout(withLayout(design), [], area);
    expect(findContainmentErrors(after)).toEqual([]);
    if (index % 5 === 0) expect(await autoLayout(after, [], area), "a second run moves nothing").toBe(after);
    const { bounds, nodeBoxes } = sceneOf(after, kindDirectory.isContainer);
    const { zoom } = findBestFitArea(area, [], withCardOverhang(bounds), 1);
    if ([...nodeBoxes.keys()].every((id) => zoom >= legibleZoomOf(nodeName(after, id)))) count += 1;
  }
  return count / designs.length;
}

test("the names in the realistic designs are legible at 1440×900 with the pane open", { timeout }, async () => {
  const cases = bySize({ small: realisticDesigns.filter(({ id }) => id === "food"), full: realisticDesigns });
  expect(
    await legibleFraction(
      cases.map(({ open }) => open()),
      defaultLayoutTarget,
    ),
  ).toBe(1);
});

describe.each([
  { size: 30, screen: "1440×900 with the pane open", area: defaultLayoutTarget },
  { size: 60, screen: "1920×1080 with the pane closed", area: { width: 1810, height: 930 } },
])("with $size components at $screen", ({ size, area }) => {
  test("the names are legible in 90% of generated sketches", { timeout }, async () => {
    const designs = generatedDesigns(bySize({ small: 1, full: 30 }), size).map(({ open }) => open());
    expect(await legibleFraction(designs, area)).toBeGreaterThanOrEqual(0.9);
  });

  test("the names are legible in 90% of graphs with extreme shapes", { timeout }, async () => {
    const seeds = range(bySize({ small: 1, full: 3 }));
    const designs = sampleOf(Object.values(layoutShapes), 4).flatMap((shape) =>
      seeds.map((seed) => shapedDesign(shape, seed + 1, size - seed)),
    );
    expect(await legibleFraction(designs, area)).toBeGreaterThanOrEqual(0.9);
  });
});
