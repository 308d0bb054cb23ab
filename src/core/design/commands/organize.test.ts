import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { testKinds as kinds } from "#tests/support/design/sample-designs.ts";
import type { Command, Design, Position } from "../document.ts";
import { emptyDesign } from "../empty-design.ts";
import { sceneOf } from "../geometry/scene.ts";
import { absolutePosition } from "../queries.ts";
import { alignItems, distributeItems } from "./align-items.ts";
import { groupItems } from "./group-commands.ts";
import { removeItems } from "./remove-items.ts";
import { lockItems, reorderItems } from "./style-commands.ts";
import { updateContainment } from "./update-containment.ts";

function applyCommand<Args>(design: Design, command: Command<Args>, args: Args): Design {
  const outcome = command(design, args);
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return outcome.value;
}

function buildDesign(
  nodePositions: Readonly<Record<string, Position>>,
  zones: Readonly<Record<string, readonly number[]>> = {},
): Design {
  const areas = Object.entries(zones).map(([id, [x = 0, y = 0, width = 1, height = 1]]) => ({
    id,
    kind: "zone",
    position: { x, y },
    size: { width, height },
  }));
  const services = Object.entries(nodePositions).map(([id, position]) => ({ id, kind: "service", position }));
  return { ...emptyDesign(), nodes: new Map([...areas, ...services].map((node) => [node.id, node])) };
}

const boxes = (design: Design) => {
  const { nodeBoxes, containers } = sceneOf(design, (kind) => kinds.isContainer(kind));
  return new Map([...nodeBoxes, ...containers.map(({ id, box }) => [id, box] as const)]);
};
const parents = (design: Design) =>
  Object.fromEntries([...design.nodes.values()].map(({ id, parent }) => [id, parent]));

describe("updateContainment", () => {
  test("assigns an item to the smallest group that contains its center, and removes items that are outside", () => {
    const zones = { large: [0, 0, 1200, 800], small: [20, 50, 500, 300] };
    const initial = buildDesign(
      { inside: { x: 60, y: 100 }, between: { x: 700, y: 500 }, outside: { x: 1150, y: 100 } },
      zones,
    );
    const nested = applyCommand(initial, updateContainment, { ids: ["large", "small"], kinds });
    expect(parents(nested)).toEqual({
      large: undefined,
      small: "large",
      inside: "small",
      between: "large",
      outside: undefined,
    });
    expect(absolutePosition(nested, "inside")).toEqual({ x: 60, y: 100 });
    const far = {
      ...nested,
      nodes: new Map(nested.nodes).set("inside", {
        id: "inside",
        kind: "service",
        parent: "small",
        position: { x: 2000, y: 0 },
      }),
    };
    expect(parents(applyCommand(far, updateContainment, { ids: ["inside"], kinds }))["inside"]).toBeUndefined();
  });

  test("grows every enclosing group around a component that crosses its border", () => {
    const initial = buildDesign({ api: { x: 380, y: 240 } }, { large: [0, 0, 600, 350], small: [20, 50, 500, 250] });
    const nested = applyCommand(
      applyCommand(initial, updateContainment, { ids: ["small"], kinds }),
      updateContainment,
      {
        ids: ["large", "api"],
        kinds,
      },
    );
    const all = boxes(nested);
    for (const [inner, outer] of [
      ["api", "small"],
      ["small", "large"],
    ] as const) {
      const [innerBox, outerBox] = [all.get(inner), all.get(outer)];
      if (innerBox === undefined || outerBox === undefined) throw new Error("Missing bounding box");
      expect(innerBox.x + innerBox.width).toBeLessThanOrEqual(outerBox.x + outerBox.width);
      expect(innerBox.y + innerBox.height).toBeLessThanOrEqual(outerBox.y + outerBox.height);
    }
    expect(absolutePosition(nested, "api")).toEqual({ x: 380, y: 240 });
  });

  test("never changes absolute positions, and leaves every item removable", async () => {
    const arbitraryPosition = fc.record({ x: fc.integer({ min: 0, max: 900 }), y: fc.integer({ min: 0, max: 900 }) });
    const area = fc.tuple(
      fc.nat(600),
      fc.nat(600),
      fc.integer({ min: 200, max: 900 }),
      fc.integer({ min: 200, max: 900 }),
    );
    await fc.assert(
      fc.property(
        fc.array(arbitraryPosition, { maxLength: 6 }),
        fc.array(area, { minLength: 1, maxLength: 3 }),
        (positions, areas) => {
          const initial = buildDesign(
            Object.fromEntries(positions.map((at, index) => [`node-${index}`, at])),
            Object.fromEntries(areas.map((at, index) => [`zone-${index}`, at])),
          );
          const ids = [...initial.nodes.keys()];
          const nested = applyCommand(initial, updateContainment, { ids, kinds });
          for (const [index, at] of positions.entries()) expect(absolutePosition(nested, `node-${index}`)).toEqual(at);
          for (const id of ids) expect(() => applyCommand(nested, removeItems, { ids: [id] })).not.toThrow();
        },
      ),
      { seed: 3, numRuns: 150 },
    );
  });
});

test("groupItems nests the new group in the items' common parent, and ungrouping reverses it", () => {
  const initial = buildDesign(
    { api: { x: 100, y: 100 }, db: { x: 400, y: 100 }, far: { x: 900, y: 900 } },
    { zone: [0, 0, 800, 400] },
  );
  const inZone = applyCommand(initial, updateContainment, { ids: ["zone"], kinds });
  const container = { id: "group", kind: "region", name: "EU" };
  const wrapped = applyCommand(inZone, groupItems, { ids: ["api", "db"], container, kinds });
  expect(parents(wrapped)).toMatchObject({ group: "zone", api: "group", db: "group", far: undefined });
  expect(absolutePosition(wrapped, "db")).toEqual({ x: 400, y: 100 });
  const unwrapped = applyCommand(wrapped, removeItems, { ids: ["group"], children: "lift" });
  expect(parents(unwrapped)).toEqual(parents(inZone));
  expect(groupItems(inZone, { ids: [], container, kinds }).ok).toBe(false);
});

describe("alignment", () => {
  const scattered = buildDesign({ a: { x: 0, y: 0 }, b: { x: 250, y: 90 }, c: { x: 900, y: 40 } });

  test("alignItems aligns to a side and doesn't move locked components", () => {
    const top = applyCommand(scattered, alignItems, { ids: ["a", "b", "c"], side: "top", kinds });
    expect([...boxes(top).values()].map(({ y }) => y)).toEqual([0, 0, 0]);
    const locked = applyCommand(scattered, lockItems, { ids: ["b"], isLocked: true });
    const right = applyCommand(locked, alignItems, { ids: ["a", "b"], side: "right", kinds });
    expect([...boxes(right).values()].map(({ x }) => x)).toEqual([250, 250, 900]);
  });

  test("distributeItems spaces components evenly", () => {
    const even = applyCommand(scattered, distributeItems, { ids: ["a", "b", "c"], axis: "x", kinds });
    expect([...boxes(even).values()].map(({ x }) => x)).toEqual([0, 450, 900]);
  });
});

test("reorderItems changes the z-order by reordering the node table", () => {
  const initial = buildDesign({ a: { x: 0, y: 0 }, b: { x: 9, y: 9 }, c: { x: 18, y: 18 } });
  const order = (to: "front" | "back" | "forward" | "backward", ...ids: string[]) =>
    [...applyCommand(initial, reorderItems, { ids, to }).nodes.keys()].join("");
  expect([order("front", "a"), order("back", "c"), order("forward", "a"), order("backward", "c")]).toEqual([
    "bca",
    "cab",
    "bac",
    "acb",
  ]);
  expect([order("forward", "a", "b"), order("forward", "b", "c")]).toEqual(["cab", "abc"]);
});
