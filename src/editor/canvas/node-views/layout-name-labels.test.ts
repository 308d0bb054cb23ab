import { expect, test } from "vitest";
import { layoutNameLabels } from "./layout-name-labels.ts";

const nodeBox = (x: number, y: number) => ({ x, y, width: 194, height: 76 });
const boxes = new Map([
  ["eu", { x: 0, y: 0, width: 900, height: 600 }],
  ["tiny", { x: 0, y: 2000, width: 120, height: 80 }],
  ["a", nodeBox(100, 200)],
  ["b", nodeBox(300, 200)],
  ["c", nodeBox(100, 900)],
]);
const name = (id: string, isRequired = false) => ({
  id,
  name: `Node ${id}`,
  anchor: "card" as const,
  isRequired,
});
const idsOf = (placed: ReturnType<typeof layoutNameLabels>) => placed.map(({ id }) => id);

test("layoutNameLabels omits an overlapping label unless it's required", () => {
  expect(idsOf(layoutNameLabels([name("a"), name("b"), name("c")], boxes, 85))).toEqual(["a", "c"]);
  expect(idsOf(layoutNameLabels([name("a"), name("b", true), name("c")], boxes, 85))).toEqual(["a", "b", "c"]);
});

test("layoutNameLabels puts a group's label inside the group, and omits it if it doesn't fit", () => {
  const container = (id: string) => ({ id, name: "eu-west-1", anchor: "container" as const, isRequired: false });
  const [only, ...others] = layoutNameLabels([container("eu"), container("tiny")], boxes, 85);
  expect(only).toMatchObject({ id: "eu", box: { x: 0, y: 0 } });
  expect(others).toEqual([]);
});
