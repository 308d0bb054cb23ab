import * as fc from "fast-check";
import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import { withAllExpanded } from "#src/core/design/collapse/set-collapsed.ts";
import type { Annotation, Design } from "#src/core/design/document.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { columnGap, nodeSize } from "#src/core/design/node-sizes.ts";
import { withPlacements } from "#src/core/design/placements.ts";
import { templates } from "#src/io/templates/templates.ts";
import { findContainmentErrors } from "#tests/support/design/containment-errors.ts";
import { nestedDesigns } from "#tests/support/design/nested-designs.ts";
import { autoLayout } from "#tests/support/editor/auto-layout.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { bySize, sampleOf } from "#tests/support/sample-size.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const isContainer = (kind: string) => catalog.get(kind)?.isContainer === true;

const boxesById = (design: Design) => {
  const { nodeBoxes, containers } = sceneOf(design, isContainer);
  return Object.fromEntries([...nodeBoxes, ...containers.map(({ id, box }) => [id, box] as const)]);
};

test("auto layout is idempotent on the templates", async () => {
  const moved: string[] = [];
  for (const { id } of sampleOf(templates, 9)) {
    for (const direction of ["right", "down"] as const) {
      const once = await autoLayout(await templateDesign(id), [], undefined, direction);
      if ((await autoLayout(once, [], undefined, direction)) !== once) moved.push(`${id} ${direction}`);
    }
  }
  expect(moved).toEqual([]);
}, 600_000);

test("after auto layout of any selection, containers enclose only their members and nothing overlaps", async () => {
  const property = fc.property(nestedDesigns(12), fc.array(fc.nat(11), { maxLength: 4 }), async (design, picks) => {
    const after = await autoLayout(
      withLayout(design),
      picks.map((index) => `n${index}`),
    );
    expect(findContainmentErrors(after)).toEqual([]);
    expect(findContainmentErrors(withAllExpanded(after, isContainer))).toEqual([]);
  });
  await fc.assert(property, { numRuns: bySize({ small: 20, full: 300 }) });
}, 120_000);

test("auto layout of a selection leaves the other nodes unchanged", async () => {
  const before = await templateDesign("url-shortener");
  const [first = "", ...others] = [...before.nodes.values()].flatMap(({ id, kind, parent }) =>
    parent === undefined && !isContainer(kind) ? [id] : [],
  );
  const scattered = {
    ...before,
    nodes: new Map(
      [...before.nodes].map(([id, node], index) => [
        id,
        node.parent === undefined ? { ...node, position: { x: 40 * index, y: 700 - 90 * index } } : node,
      ]),
    ),
  };
  const after = await autoLayout(scattered, [first, ...others.slice(0, 1)]);
  for (const id of others.slice(1)) expect(after.nodes.get(id)).toBe(scattered.nodes.get(id));
});

test("auto layout doesn't move or overlap locked nodes and locked notes", async () => {
  const before = await templateDesign("url-shortener");
  const { nodeBoxes } = sceneOf(before, isContainer);
  const [[id = "", box] = []] = nodeBoxes;
  if (box === undefined) throw new Error("The template has no nodes");
  const note: Annotation = {
    id: "free",
    type: "note",
    text: "Later",
    locked: true,
    position: { x: box.x + 300, y: box.y },
  };
  const locked = { id: "lonely", locked: true as const, kind: "service", position: { x: box.x + 100, y: box.y + 10 } };
  const withExtras: Design = {
    ...before,
    nodes: new Map([...before.nodes, ["lonely", locked]]),
    annotations: new Map([[note.id, note]]),
  };
  const after = await autoLayout(withExtras);
  expect([after.nodes.get("lonely"), after.annotations.get("free")]).toEqual([locked, note]);
  const scene = sceneOf(after, isContainer);
  const fixedBoxes = [scene.nodeBoxes.get("lonely"), scene.annotations[0]?.box];
  for (const [other, nodeBox] of scene.nodeBoxes) {
    for (const fixed of fixedBoxes) {
      if (fixed === undefined || other === "lonely") continue;
      const overlaps =
        nodeBox.x < fixed.x + fixed.width &&
        fixed.x < nodeBox.x + nodeBox.width &&
        nodeBox.y < fixed.y + fixed.height &&
        fixed.y < nodeBox.y + nodeBox.height;
      expect([other, id, overlaps]).toEqual([other, id, false]);
    }
  }
});

/** Draws the components of a sketch at the given points, and returns their corners after auto layout. */
async function cornersAfterLayout(text: string, xs: readonly number[], ys: readonly number[]) {
  const design = sketchFrom(text);
  const positions = new Map(
    [...design.nodes.keys()].map((id, index) => [id, { x: xs[index] ?? 0, y: ys[index] ?? 0 }]),
  );
  const after = await autoLayout(withPlacements(design, { positions }));
  expect(await autoLayout(after)).toBe(after);
  const boxes = Object.values(boxesById(after));
  return { xs: boxes.map(({ x }) => x), ys: boxes.map(({ y }) => y) };
}

const ranksOf = (values: readonly number[]) =>
  values.map((value) => new Set(values.filter((other) => other < value)).size);

test("a small design gets a straight flow with roomy gaps", async () => {
  const step = nodeSize.width + columnGap;
  expect(await cornersAfterLayout("users -> api -> db", [900, 0, 400], [0, 500, 90])).toEqual({
    xs: [0, step, 2 * step],
    ys: [0, 0, 0],
  });
});

test("a design that is drawn from top to bottom retains its direction", async () => {
  const { ys } = await cornersAfterLayout("users -> api -> db\napi -> cache", [300, 320, 0, 600], [0, 200, 500, 450]);
  expect(ranksOf(ys)).toEqual([0, 1, 2, 2]);
});

test("branches retain the author's order", async () => {
  const { ys } = await cornersAfterLayout(
    "users -> api -> db\napi -> kafka\napi -> s3",
    [0, 300, 700, 700, 700],
    [0, 0, 300, -300, 0],
  );
  expect(ranksOf(ys.slice(2))).toEqual([2, 0, 1]);
});

test("an unconnected component is packed next to the others", async () => {
  const { xs, ys } = await cornersAfterLayout("users -> api\nkafka", [0, 300, 9000], [0, 0, 9000]);
  expect(Math.max(...xs, ...ys)).toBeLessThan(700);
});

test("a chain turns to the chosen direction", async () => {
  const row = withLayout(sketchFrom("users -> api -> db"));
  const column = await autoLayout(row, [], undefined, "down");
  const boxes = Object.values(boxesById(column));
  expect(ranksOf(boxes.map(({ x }) => x))).toEqual([0, 0, 0]);
  expect(ranksOf(boxes.map(({ y }) => y))).toEqual([0, 1, 2]);
  expect(boxesById(await autoLayout(column, [], undefined, "right"))).toEqual(boxesById(row));
});

test("a long chain with side branches never leads up or left", async () => {
  const design = sketchFrom(`devices -> lb -> ingest api -> raw kafka -> parse worker -> clean kafka -> enrich worker
    enrich worker -> enriched kafka -> flink -> clickhouse
    enrich worker -> lookup redis, device postgres
    raw kafka -> archive worker -> s3
    analysts -> dashboard api -> clickhouse
    flink -> alert queue -> alert worker -> pagerduty`);
  const chain = Object.values(boxesById(await autoLayout(withLayout(design), [], undefined, "right"))).slice(0, 9);
  for (const axis of ["x", "y"] as const)
    expect(chain.toSorted((one, other) => one[axis] - other[axis])).toEqual(chain);
}, 60_000);

test.each(["right", "down"] as const)(
  "resized cards keep their sizes and don't overlap if the flow goes %s",
  async (direction) => {
    const design = sketchFrom("users -> gateway -> api -> db, cache\ngateway -> search");
    const sizes = new Map(
      [...design.nodes.keys()].map((id, index) => [id, { width: 121 + 70 * index, height: 401 - 60 * index }]),
    );
    const crowded = withPlacements(withLayout(design), { positions: new Map(), sizes });
    const after = await autoLayout(crowded, [], undefined, direction);
    for (const result of [after, withLayout(withPlacements(design, { positions: new Map(), sizes }))]) {
      expect(findContainmentErrors(result)).toEqual([]);
      for (const [id, size] of sizes) expect(result.nodes.get(id)?.size).toEqual(size);
    }
    expect(await autoLayout(after, [], undefined, direction)).toBe(after);
  },
);
