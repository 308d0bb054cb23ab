import { expect, test } from "vitest";
import { findSiblings } from "#src/core/design/collapse/find-siblings.ts";
import { withAllExpanded } from "#src/core/design/collapse/set-collapsed.ts";
import { withPlacements } from "#src/core/design/placements.ts";
import { collapseAllSiblings, overlappingItems, sceneFor } from "#tests/support/design/collapsed-siblings.ts";
import { graphOf, importGraph } from "#tests/support/io/import-graph.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const fanOut = (names: readonly string[]): string =>
  names.map((name) => `kafka ~> ${name} (worker) -> postgres`).join("\n");
const isContainer = (kind: string): boolean => kind === "boundary";

test("finds only components with the same type, group, and neighbors", () => {
  const others = "d -> redis\nkafka ~> e (service) -> postgres\neu { f }";
  const sets = findSiblings(sketchFrom(`${fanOut(["a", "b", "c", "d", "f"])}\n${others}`));
  expect(sets.map((set) => set.map(({ id }) => id))).toEqual([["a", "b", "c"]]);
  expect(findSiblings(sketchFrom(fanOut(["a", "b"])))).toEqual([]);
});

test.each([
  ["order consumers", ["order-paid-consumer", "order-sent-consumer", "order-replayer"]],
  ["web group", ["web1", "web2", "web3"]],
  ["Resize and 2 more", ["Resize", "Scan", "Index"]],
])("names a group %s", (name, members) => {
  expect([...collapseAllSiblings(sketchFrom(fanOut(members))).nodes.values()].at(-1)?.name).toBe(name);
});

test("closes the rows that the members leave, and reuses their group after it expands", () => {
  const sketch = sketchFrom(fanOut(["a", "b", "c", "d", "e"]));
  const column = ["kafka", "a", "b", "c", "d", "e", "postgresql"];
  const positions = new Map(column.map((id, row) => [id, { x: 0, y: 140 * row }]));
  const collapsed = collapseAllSiblings(withPlacements(sketch, { positions }));
  expect(sceneFor(collapsed).bounds.height).toBeLessThan(460);
  const expanded = withAllExpanded(collapsed, isContainer);
  expect([collapsed, expanded].flatMap(overlappingItems)).toEqual([]);
  expect(collapseAllSiblings(expanded)).toEqual(collapsed);
});

test("an import collapses siblings only if the user accepts, and an update keeps their group", () => {
  const names = [..."abcdefghijk"].map((letter) => `${letter}-consumer`);
  const workers = Object.fromEntries(names.map((name) => [name, { fallbackKind: "worker" }]));
  const graph = graphOf({ db: { hints: ["postgres:16"] }, ...workers }, ...names.map((name) => `${name} > db`));
  const offered = importGraph(graph);
  expect(offered.preview.collapseOffer?.title).toBe("Collapse 11 similar components into 1 group");
  const { design } = importGraph(graph, { answers: { "collapse-similar": true } });
  expect(sceneFor(design).nodeBoxes.size).toBe(sceneFor(offered.design).nodeBoxes.size - 10);
  expect(importGraph(graph, {}, design).design.nodes).toEqual(design.nodes);
});
