import { expect, test } from "vitest";
import { applyLayout, computeAutoLayout } from "./auto-layout.ts";
import type { Annotation, Design } from "./document.ts";
import { emptyDesign } from "./empty-design.ts";
import { itemBoxesOf, itemsInFrame } from "./frame-contents.ts";

const isContainer = () => false;
/** A layout that moves `db` from far below `api` to its right. */
const row = {
  positions: new Map([
    ["api", { x: 0, y: 0 }],
    ["db", { x: 400, y: 0 }],
  ]),
  sizes: new Map(),
};

const edge = { id: "e", source: "api", target: "db", line: "curved" } as const;

async function layOut(...annotations: readonly Annotation[]): Promise<Design> {
  const nodes = [0, 1000].map((y) => ({ id: y === 0 ? "api" : "db", kind: "service", position: { x: 0, y } }));
  const design = {
    ...emptyDesign(),
    nodes: new Map(nodes.map((node) => [node.id, node])),
    edges: new Map([["e", { ...edge, route: [{ x: 300 }], sourceSide: "left" as const, bend: 40, labelAt: 0.2 }]]),
    annotations: new Map(annotations.map((item) => [item.id, item])),
  };
  const placement = await computeAutoLayout(design, new Set(), isContainer, async () => row);
  const moved = applyLayout(design, placement ?? expect.fail("Nothing moved"));
  if (!moved.ok) throw new Error(moved.problem.message);
  return moved.value;
}

const frame = (id: string, margin: number): Annotation => ({
  id,
  type: "frame",
  position: { x: -margin, y: 1000 - margin },
  size: { width: 194 + 2 * margin, height: 76 + 2 * margin },
});

test("nested frames keep their contents after an auto layout", async () => {
  const design = await layOut(frame("outer", 200), frame("inner", 50));
  const boxes = itemBoxesOf(design, isContainer);
  expect(design.nodes.get("db")?.position).toEqual({ x: 400, y: 0 });
  expect(itemsInFrame(design, boxes, "inner")).toEqual(["db"]);
  expect(itemsInFrame(design, boxes, "outer")).toEqual(["db", "inner"]);
});

test("a stroke around a component and text beside it follow the component without being pinned", async () => {
  const circle: Annotation = { id: "c", type: "freehand", position: { x: -20, y: 980 }, points: [0, 0, 234, 116] };
  const label: Annotation = { id: "t", type: "text", text: "Slow", position: { x: 0, y: 1084 } };
  const { annotations } = await layOut(circle, label);
  expect([...annotations.values()]).toEqual([
    { ...circle, position: { x: 380, y: -20 } },
    { ...label, position: { x: 400, y: 84 } },
  ]);
});

test("distant text and locked frames stay in place", async () => {
  const title: Annotation = { id: "t", type: "text", text: "Shop", position: { x: 0, y: -300 } };
  const locked = { ...frame("locked", 50), locked: true };
  expect([...(await layOut(title, locked)).annotations.values()]).toEqual([title, locked]);
});

test("a connection keeps its style and loses its manual routing if an end moves", async () => {
  expect((await layOut()).edges.get("e")).toEqual(edge);
});

const note = (x: number, y: number): Annotation => ({
  id: "n",
  type: "note",
  position: { x, y },
  size: { width: 160, height: 60 },
});

test("a legend stays on its side of the diagram", async () => {
  expect((await layOut(note(294, 10))).annotations.get("n")?.position).toEqual({ x: 694, y: 10 });
  expect((await layOut(note(0, 1176))).annotations.get("n")?.position).toEqual({ x: 0, y: 176 });
});

test("a note follows the component that its arrow points at, and stays off the connection", async () => {
  const arrow: Annotation = { id: "a", type: "arrow", ends: [{ at: "n" }, { at: "db" }] };
  const { x, y } = (await layOut(note(-900, 0), arrow)).annotations.get("n")?.position ?? expect.fail("No position");
  expect(Math.hypot(x - 400, y)).toBeLessThan(200);
  expect(y > 76 || y < -60).toBe(true);
});
