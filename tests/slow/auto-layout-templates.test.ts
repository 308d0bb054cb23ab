import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { routeScene } from "#src/analysis/appearance/styled-edges.ts";
import type { Design } from "#src/core/design/document.ts";
import { itemBoxesOf } from "#src/core/design/frame-contents.ts";
import {
  boxBetween,
  centerOf,
  offsetBetween,
  overlaps,
  routeLength,
  segmentsAlong,
} from "#src/core/design/geometry/box.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { type FlowDirection, headingsOf } from "#src/core/design/layout/flow-direction.ts";
import { defaultLayoutTarget } from "#src/core/design/node-sizes.ts";
import { withPlacements } from "#src/core/design/placements.ts";
import { descendantsOf } from "#src/core/design/queries.ts";
import { mapValues } from "#src/core/util/collections.ts";
import { seededRandom } from "#src/core/util/random.ts";
import { findBestFitArea, withCardOverhang } from "#src/editor/canvas/fit-area.ts";
import { templates } from "#src/io/templates/templates.ts";
import { findContainmentErrors } from "#tests/support/design/containment-errors.ts";
import { autoLayout, drawnDirectionOf } from "#tests/support/editor/auto-layout.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { foodWhiteboard } from "#tests/support/realistic/food-whiteboard.ts";
import { sampleOf } from "#tests/support/sample-size.ts";

const { isContainer } = kindDirectory;
const timeout = 60_000;

function measure(design: Design, direction: FlowDirection) {
  const scene = sceneOf(design, isContainer);
  const lines = [...routeScene(scene, catalog).values()]
    .flatMap(({ points }) => segmentsAlong(points))
    .map((segment) => boxBetween(...segment));
  const crossings = lines.flatMap((line) =>
    lines.filter((other) => other.width === 0 && overlaps(line, other)).map(({ x }) => `${x} ${line.y}`),
  );
  const backward = headingsOf(design, scene.nodeBoxes).filter(({ x, y }) => (direction === "right" ? x : y) < 0);
  return {
    zoom: findBestFitArea(defaultLayoutTarget, [], withCardOverhang(scene.bounds), 1.25).zoom,
    tangles: new Set(crossings).size + backward.length,
  };
}

function scrambled(design: Design): Design {
  const random = seededRandom(7);
  const positions = mapValues(design.nodes, () => ({ x: random.below(1400), y: random.below(900) }));
  return withPlacements(design, { positions });
}

test.each(templates)(
  "$id keeps 85% of its zoom, unless crossings and backward arrows fall",
  { timeout },
  async ({ id }) => {
    const stored = await templateDesign(id);
    const direction = drawnDirectionOf(stored);
    const [before, after] = [measure(stored, direction), measure(await autoLayout(stored), direction)];
    expect(after.zoom / before.zoom).toBeGreaterThanOrEqual(after.tangles < before.tangles ? 0.65 : 0.85);
  },
);

test.each(sampleOf(templates, 8))(
  "$id is untangled, with notes clear of cards, if it's scrambled",
  { timeout },
  async ({ id }) => {
    const stored = await templateDesign(id);
    const design = await autoLayout(scrambled(stored), [], undefined, "right");
    expect(findContainmentErrors(design)).toEqual([]);
    expect(measure(design, "right").tangles).toBeLessThanOrEqual(measure(stored, "right").tangles + 2);
    const boxes = [...sceneOf(design, isContainer).obstacles.values()];
    expect(boxes.filter((box) => boxes.some((other) => other !== box && overlaps(box, other)))).toEqual([]);
  },
);

test.each([undefined, "right", "down"] as const)(
  "three-tier-vpc has mirrored zones with direction %s",
  { timeout },
  async (direction) => {
    const stored = await templateDesign("three-tier-vpc");
    const boxes = itemBoxesOf(
      await autoLayout(direction ? scrambled(stored) : stored, [], undefined, direction),
      isContainer,
    );
    const boxOf = (id: string) => boxes.get(id) ?? expect.fail(`${id} has no box`);
    const [zoneA, zoneB] = [boxOf("zone-a"), boxOf("zone-b")];
    expect(zoneA.x === zoneB.x || zoneA.y === zoneB.y).toBe(true);
    for (const id of ["zone-a", ...descendantsOf(stored, "zone-a")].filter((member) => stored.nodes.has(member))) {
      const [one, other] = [boxOf(id), boxOf(id.replace(/-a$/, "-b"))];
      expect([other.width, other.height]).toEqual([one.width, one.height]);
      const [inA, inB] = [
        offsetBetween(centerOf(zoneA), centerOf(one)),
        offsetBetween(centerOf(zoneB), centerOf(other)),
      ];
      expect(Math.hypot(Math.abs(inA.x) - Math.abs(inB.x), inA.y - inB.y)).toBeLessThanOrEqual(4);
    }
  },
);

const wideArea = { width: 1330, height: 750 };

test("a finished whiteboard keeps 85% of its zoom, although its zones differ", { timeout }, async () => {
  const drawn = foodWhiteboard();
  const after = await autoLayout(drawn, [], wideArea, "right");
  expect(measure(after, "right").zoom / measure(drawn, "right").zoom).toBeGreaterThanOrEqual(0.85);
});

test.each(["right", "down"] as const)(
  "a whiteboard has space for steps, and no annotation enters a group, with direction %s",
  { timeout },
  async (direction) => {
    // An overlap forces a new arrangement.
    const drawn = withPlacements(foodWhiteboard(), { positions: new Map([["cdn", { x: 200, y: -100 }]]) });
    const scene = sceneOf(await autoLayout(drawn, [], wideArea, direction), isContainer);
    const notes = scene.annotations.filter(({ annotation }) => annotation.type !== "arrow");
    expect(notes.filter(({ box }) => scene.containers.some((group) => overlaps(box, group.box)))).toEqual([]);
    const lengths = [...routeScene(scene, catalog).values()].map(({ points }) => routeLength(points));
    expect(Math.min(...lengths)).toBeGreaterThanOrEqual(50);
  },
);
