import * as fc from "fast-check";
import { expect, test } from "vitest";
import { testKinds as kinds } from "#tests/support/design/sample-designs.ts";
import { diffDesigns } from "../change.ts";
import { changeScopeOf } from "../change-scope.ts";
import { dropItems } from "../commands/group-commands.ts";
import type { Annotation, Design, DesignNode } from "../document.ts";
import { emptyDesign } from "../empty-design.ts";
import { itemBoxesOf } from "../frame-contents.ts";
import { type Box, overlaps } from "../geometry/box.ts";
import { nodeSize } from "../node-sizes.ts";
import { type ArrangementMemory, setCollapsed, withAllExpanded } from "./set-collapsed.ts";

const { isContainer } = kinds;

function toggle(design: Design, id: string, memory: ArrangementMemory = new Map()): Design {
  return setCollapsed(design, { ids: [id], isCollapsed: !design.nodes.get(id)?.collapsed, isContainer, memory });
}

function designOf(nodes: readonly DesignNode[], annotations: readonly Annotation[] = []): Design {
  const tableOf = <Item extends { readonly id: string }>(items: readonly Item[]) =>
    new Map(items.map((item) => [item.id, item]));
  return { ...emptyDesign(), nodes: tableOf(nodes), annotations: tableOf(annotations) };
}

function boxOf(design: Design, id: string): Box {
  const box = itemBoxesOf(design, isContainer).get(id);
  if (box === undefined) throw new Error(`${id} is hidden`);
  return box;
}

const encloses = (outer: Box, { x, y, width, height }: Box): boolean =>
  x >= outer.x && y >= outer.y && x + width <= outer.x + outer.width && y + height <= outer.y + outer.height;

function expectTidy(design: Design): void {
  const boxes = itemBoxesOf(design, isContainer);
  const visible = [...design.nodes.values()].flatMap(({ id, parent }) => {
    const box = boxes.get(id);
    return box === undefined ? [] : [{ id, parent, box }];
  });
  const faults = visible.flatMap(({ id, parent, box }) => [
    ...(parent === undefined || encloses(boxes.get(parent) ?? box, box) ? [] : [`${id} is outside`]),
    ...visible.flatMap((other) =>
      other.id !== id && other.parent === parent && overlaps(other.box, box) ? [`${id} overlaps ${other.id}`] : [],
    ),
  ]);
  expect(faults).toEqual([]);
}

const row: readonly DesignNode[] = [
  { id: "left", kind: "service", position: { x: 0, y: 162 } },
  { id: "zone", kind: "zone", position: { x: 300, y: 0 }, size: { width: 794, height: 400 } },
  { id: "member", kind: "service", parent: "zone", position: { x: 24, y: 40 } },
  { id: "right", kind: "service", position: { x: 1200, y: 162 } },
];

test("collapses in place, keeps the neighbors' gaps and row, and starts no analysis", () => {
  const collapsed = toggle(designOf(row), "zone");
  expect(boxOf(collapsed, "zone")).toEqual({ x: 600, y: 138, width: 194, height: 124 });
  expect([boxOf(collapsed, "left"), boxOf(collapsed, "right")]).toMatchObject([
    { x: 300, y: 162 },
    { x: 900, y: 162 },
  ]);
  expect(changeScopeOf(diffDesigns(designOf(row), collapsed))).toBe("drawing");
  expect(toggle(collapsed, "zone")).toEqual(designOf(row));
});

test("resizes a frame with its contents, and moves a drawing with the nearest component", () => {
  const before = designOf(row, [
    { id: "slide", type: "frame", position: { x: -40, y: -40 }, size: { width: 1474, height: 480 } },
    { id: "ink", type: "freehand", position: { x: 1210, y: 170 }, points: [0, 0, 50, 50] },
  ]);
  const collapsed = toggle(before, "zone");
  expect(boxOf(collapsed, "slide")).toEqual({ x: 260, y: 98, width: 874, height: 204 });
  expect(boxOf(collapsed, "ink")).toMatchObject({ x: 910, y: 170 });
  expect(toggle(collapsed, "zone")).toEqual(before);
});

function drop(design: Design, id: string, { x, y }: Box): Design {
  const dropped = dropItems(design, { positions: new Map([[id, { x, y }]]), ids: [id], kinds });
  if (!dropped.ok) throw new Error(dropped.problem.message);
  return dropped.value;
}

test("makes space in a collapsed group for components that are dropped on its card", () => {
  let design = toggle(designOf([...row, { id: "far", kind: "service", position: { x: 0, y: 900 } }]), "zone");
  for (const id of ["left", "right", "far"]) design = drop(design, id, boxOf(design, "zone"));
  expect([...itemBoxesOf(design, isContainer).keys()]).toEqual(["zone"]);
  expectTidy(toggle(design, "zone"));
});

test("keeps the members of a card that's dropped on a component, and doesn't adopt it", () => {
  const collapsed = toggle(designOf(row), "zone");
  const { nodes } = drop(collapsed, "zone", boxOf(collapsed, "left"));
  expect([nodes.get("member")?.parent, nodes.get("left")?.parent]).toEqual(["zone", undefined]);
});

interface Cell {
  readonly dx: number;
  readonly dy: number;
  readonly columns: readonly (readonly Cell[])[];
}

const offset = fc.oneof(fc.constant(0), fc.nat(150));
const columnsOf = (depth: number): fc.Arbitrary<Cell["columns"]> => {
  const inner = depth === 0 ? fc.constant([]) : fc.oneof(fc.constant([]), columnsOf(depth - 1));
  const cell = fc.record({ dx: offset, dy: offset, columns: inner });
  return fc.array(fc.array(cell, { minLength: 1, maxLength: 3 }), { minLength: 1, maxLength: 3 });
};

/** Builds ragged columns of components and nested groups, at least `gap` apart and `gap` from the borders. */
function raggedDesign(top: Cell["columns"], gap: number): Design {
  const nodes: DesignNode[] = [];
  const layOut = (columns: Cell["columns"], parent?: string) => {
    let [x, height] = [gap, 0];
    for (const [column, cells] of columns.entries()) {
      let [y, right] = [gap, x];
      for (const [index, { dx, dy, columns: inner }] of cells.entries()) {
        const id = `${parent ?? "n"}-${column}-${index}`;
        const size = inner.length === 0 ? undefined : layOut(inner, id);
        const position = { x: x + dx, y: y + dy };
        nodes.push({ id, kind: size ? "zone" : "service", position, ...(size && { size }), ...(parent && { parent }) });
        y += dy + (size ?? nodeSize).height + gap;
        right = Math.max(right, position.x + (size ?? nodeSize).width);
      }
      [x, height] = [right + gap, Math.max(height, y)];
    }
    return { width: x, height };
  };
  layOut(top);
  return designOf(nodes);
}

function pickGroups(design: Design, picks: readonly number[]): readonly string[] {
  const groups = [...design.nodes.values()].filter(({ kind }) => isContainer(kind));
  return picks.flatMap((pick) => groups[pick % groups.length]?.id ?? []);
}

const picks = fc.array(fc.nat(50), { minLength: 1, maxLength: 5 });

test("never overlaps, and reverses each step without any memory", async () => {
  await fc.assert(
    fc.property(columnsOf(2), picks, (columns, chosen) => {
      let design = raggedDesign(columns, 52);
      for (const id of pickGroups(design, chosen)) {
        const next = toggle(design, id);
        expectTidy(next);
        expect(toggle(next, id).nodes).toEqual(design.nodes);
        design = next;
      }
      expectTidy(withAllExpanded(design, isContainer));
    }),
    { numRuns: 30 },
  );
});

test("restores a crowded diagram in any order with a memory", async () => {
  await fc.assert(
    fc.property(columnsOf(2), picks, (columns, chosen) => {
      const before = raggedDesign(columns, 8);
      const memory: ArrangementMemory = new Map();
      const ids = pickGroups(before, chosen);
      let design = before;
      for (const id of [...ids, ...ids]) {
        design = toggle(design, id, memory);
        expectTidy(design);
      }
      expect(design.nodes).toEqual(before.nodes);
    }),
    { numRuns: 30 },
  );
});
