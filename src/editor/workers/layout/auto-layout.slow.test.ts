import { createRequire } from "node:module";
import fc from "fast-check";
import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { computeAutoLayout } from "#src/core/design/auto-layout.ts";
import { withAllExpanded } from "#src/core/design/collapse/set-collapsed.ts";
import { moveNodes } from "#src/core/design/commands/move-nodes.ts";
import type { Annotation, Design } from "#src/core/design/document.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { templates } from "#src/io/templates/templates.ts";
import { withLayout } from "#src/io/with-layout.ts";
import { findContainmentErrors } from "#tests/support/design/containment-errors.ts";
import { nestedDesigns } from "#tests/support/design/nested-designs.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { bySize, sampleOf } from "#tests/support/sample-size.ts";
import { createLayoutEngine } from "./layout-engine.ts";

const elk: { readonly Worker: new () => Worker } = createRequire(import.meta.url)("elkjs/lib/elk-worker.min.js");
const engine = createLayoutEngine(() => Object.assign(new elk.Worker(), { terminate: () => {} }));
const isContainer = (kind: string) => catalog.get(kind)?.isContainer === true;

async function autoLayout(design: Design, selected: readonly string[] = []): Promise<Design> {
  const { signal } = new AbortController();
  const placement = await computeAutoLayout(design, new Set(selected), isContainer, (subject) =>
    engine.layout(subject, signal),
  );
  const outcome = moveNodes(design, placement ?? { positions: new Map() });
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return outcome.value;
}

const boxesById = (design: Design) => {
  const { nodeBoxes, containers } = sceneOf(design, isContainer);
  return Object.fromEntries([...nodeBoxes, ...containers.map(({ id, box }) => [id, box] as const)]);
};

test("auto layout is idempotent on the templates", async () => {
  const moved: string[] = [];
  for (const { id } of sampleOf(templates, 3)) {
    const once = await autoLayout(await templateDesign(id));
    const twice = await autoLayout(once);
    if (JSON.stringify(boxesById(twice)) !== JSON.stringify(boxesById(once))) moved.push(id);
  }
  expect(moved).toEqual([]);
}, 120_000);

test("after auto layout of any selection, containers enclose only their members and nothing overlaps", async () => {
  const property = fc.asyncProperty(
    nestedDesigns(12),
    fc.array(fc.nat(11), { maxLength: 4 }),
    async (design, picks) => {
      const after = await autoLayout(
        withLayout(design),
        picks.map((index) => `n${index}`),
      );
      expect(findContainmentErrors(after)).toEqual([]);
      expect(findContainmentErrors(withAllExpanded(after, isContainer))).toEqual([]);
    },
  );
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

test("auto layout doesn't move or overlap unconnected nodes and notes", async () => {
  const before = await templateDesign("url-shortener");
  const { nodeBoxes } = sceneOf(before, isContainer);
  const [[id = "", box] = []] = nodeBoxes;
  if (box === undefined) throw new Error("The template has no nodes");
  const note: Annotation = { id: "free", type: "note", text: "Later", position: { x: box.x + 300, y: box.y } };
  const unconnected = { id: "lonely", kind: "service", position: { x: box.x + 100, y: box.y + 10 } };
  const withExtras: Design = {
    ...before,
    nodes: new Map([...before.nodes, ["lonely", unconnected]]),
    annotations: new Map([[note.id, note]]),
  };
  const after = await autoLayout(withExtras);
  expect([after.nodes.get("lonely"), after.annotations.get("free")]).toEqual([unconnected, note]);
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
