import * as fc from "fast-check";
import { expect, it } from "vitest";
import type { DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { type Box, overlaps } from "#src/core/design/geometry/box.ts";
import { isContainerKind } from "../canvas-store.ts";
import { boxesOf, flowNodesOf } from "../react-flow-nodes.ts";
import { type Expansion, expandNodes, planExpansion, storedMove } from "./expand-nodes.ts";

const size = { width: 920, height: 460 };
const card = (id: string, x: number, y: number): DesignNode => ({ id, kind: "service", position: { x, y } });

function expand(records: readonly DesignNode[], previous: Expansion | null = null) {
  const design = { ...emptyDesign(), nodes: new Map(records.map((node) => [node.id, node])) };
  const nodes = flowNodesOf(design, isContainerKind, new Set(), new Map());
  const expansion = planExpansion(nodes, "db", size, previous) as Expansion;
  const boxes = boxesOf(expandNodes(nodes, expansion, new Map()));
  return { expansion, boxes, boxOf: (id: string) => boxes.get(id) as Box };
}

it("leaves no cards overlapping, wherever the neighbors are", async () => {
  const coordinate = fc.integer({ min: -900, max: 900 });
  await fc.assert(
    fc.property(fc.array(fc.tuple(coordinate, coordinate), { maxLength: 30 }), (positions) => {
      const records = [card("db", 0, 0)];
      for (const [x, y] of positions) {
        const isFree = records.every(
          ({ position: at }) => Math.abs(x - (at?.x ?? 0)) > 194 || Math.abs(y - (at?.y ?? 0)) > 76,
        );
        if (isFree) records.push(card(`n${records.length}`, x, y));
      }
      const boxes = [...expand(records).boxes.values()];
      expect(boxes.filter((box) => boxes.some((other) => other !== box && overlaps(box, other)))).toEqual([]);
    }),
  );
});

it("moves a row above the database up, but not sideways", () => {
  const { boxOf } = expand([card("db", 0, 0), card("api", 0, -150), card("cache", -300, -150)]);
  expect(boxOf("api").x).toBe(0);
  expect(boxOf("cache")).toMatchObject({ x: -300, y: boxOf("api").y });
  expect(boxOf("api").y + boxOf("api").height).toBeLessThan(boxOf("db").y);
});

it("grows the region around the database", () => {
  const region: DesignNode = {
    id: "region",
    kind: "region",
    position: { x: 0, y: 0 },
    size: { width: 300, height: 200 },
  };
  const { boxOf } = expand([region, { ...card("db", 40, 60), parent: "region" }, card("api", -300, 60)]);
  const [area, database] = [boxOf("region"), boxOf("db")];
  expect(area).toMatchObject({ x: database.x - 40, y: database.y - 40, width: 1000, height: 540 });
  expect(overlaps(area, boxOf("api"))).toBe(false);
});

it.each([
  { x: -50, y: 30 },
  { x: 1400, y: 0 },
  { x: 500, y: -420 },
])("displays a neighbor where it was dropped after a drag by %o", (delta) => {
  const others = [card("db", 0, 0), card("top", 0, -150), card("right", 300, 100)];
  const { expansion, boxOf } = expand([...others, card("api", -300, 0)]);
  const dropped = { ...boxOf("api"), x: boxOf("api").x + delta.x, y: boxOf("api").y + delta.y };
  const move = storedMove(expansion, "api", dropped, delta);
  const after = expand([...others, card("api", -300 + move.x, move.y)], expansion);
  expect(after.expansion).toBe(expansion);
  // Stored positions are whole numbers, and the stretch magnifies the rounding.
  expect(Math.hypot(after.boxOf("api").x - dropped.x, after.boxOf("api").y - dropped.y)).toBeLessThan(4);
});
