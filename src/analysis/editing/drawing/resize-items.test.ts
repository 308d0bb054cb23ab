import { expect, test } from "vitest";
import { kindDirectory as kinds } from "#library/catalog.ts";
import type { Annotation, Design, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { itemBoxesOf } from "#src/core/design/frame-contents.ts";
import { type Box, type BoxesById, centerOf, containsBox } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { indexById } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { growItems, resizeItems, scaleItems, shownBoxesOf } from "./resize-items.ts";

const at = (x: number, y: number, width: number, height: number) => ({ position: { x, y }, size: { width, height } });
const design: Design = {
  ...emptyDesign(),
  nodes: indexById<DesignNode>([
    { id: "web", kind: "service", ...at(0, 100, 200, 100) },
    { id: "vpc", kind: "network", ...at(400, 0, 600, 400) },
    { id: "api", kind: "service", parent: "vpc", ...at(50, 100, 200, 100) },
    { id: "db", kind: "service", parent: "vpc", locked: true, ...at(350, 250, 200, 100) },
  ]),
  annotations: indexById<Annotation>([
    { id: "note", type: "note", pinnedTo: "web", ...at(0, 120, 200, 50) },
    { id: "logo", type: "image", image: "missing", ...at(0, 400, 200, 100) },
    { id: "arrow", type: "arrow", position: { x: 0, y: 600 }, ends: [{ at: "web" }, { x: 200, y: 0 }] },
  ]),
};

const boxIn = (from: Design, id: string): Box => required(itemBoxesOf(from, kinds.isContainer).get(id), id);

function resize(boxes: BoxesById): Design {
  const outcome = resizeItems(design, boxes);
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return outcome.value;
}

function scale(ids: readonly string[], x: number, y: number): Design {
  const from = boundingBoxOf(ids.map((id) => boxIn(design, id)));
  return resize(scaleItems(design, ids, from, { ...from, width: from.width * x, height: from.height * y }));
}

test("scales sizes and gaps, grows the container, and moves a pinned note along", () => {
  const scaled = scale(["web", "api"], 2, 2);
  expect(boxIn(scaled, "web")).toEqual({ x: 0, y: 100, width: 400, height: 200 });
  expect(boxIn(scaled, "api")).toEqual({ x: 900, y: 100, width: 400, height: 200 });
  expect(boxIn(scaled, "note").y).toBe(320);
  expect(scaled.nodes.get("api")?.parent).toBe("vpc");
  expect(containsBox(boxIn(scaled, "vpc"), boxIn(scaled, "api"))).toBe(true);
});

test.each([0.2, 0.7, 1.5])("at a scale of %d, a container keeps its members and a locked item stays", (factor) => {
  const selections = [
    ["web", "vpc"],
    ["web", "vpc", "api", "db"],
  ];
  for (const ids of selections) {
    const scaled = scale(ids, factor, factor);
    expect(boxIn(scaled, "db")).toEqual(boxIn(design, "db"));
    for (const id of ["api", "db"]) {
      expect(scaled.nodes.get(id)?.parent).toBe("vpc");
      expect(containsBox(boxIn(scaled, "vpc"), boxIn(scaled, id))).toBe(true);
    }
  }
});

test("cards stay aligned at their minimum size", () => {
  const scaled = scale(["web", "api", "logo"], 0.5, 0.5);
  expect(boxIn(scaled, "web")).toMatchObject({ width: 120, height: 76 });
  expect(centerOf(boxIn(scaled, "web")).y).toBe(centerOf(boxIn(scaled, "api")).y);
});

test("an image keeps its aspect ratio, and an arrow's free end follows the scale", () => {
  const scaled = scale(["web", "logo", "arrow"], 3, 1);
  expect(boxIn(scaled, "logo")).toMatchObject({ width: 200, height: 100 });
  expect(scaled.annotations.get("arrow")?.ends).toEqual([{ at: "web" }, { x: 600, y: 0 }]);
});

test("grows each card around its center, and a container from its corner", () => {
  const grown = resize(growItems(design, ["web", "vpc", "api", "db", "arrow"], { x: 8, y: 0 }));
  expect(boxIn(grown, "web")).toEqual({ x: -4, y: 100, width: 208, height: 100 });
  expect(boxIn(grown, "api")).toEqual({ x: 446, y: 100, width: 208, height: 100 });
  expect(boxIn(grown, "vpc")).toEqual({ x: 400, y: 0, width: 608, height: 400 });
  expect(grown.nodes.get("db")).toBe(design.nodes.get("db"));
  expect(grown.annotations.get("arrow")).toBe(design.annotations.get("arrow"));
});

test("a note doesn't shrink below its table, and a live table scales from the size that it shows", () => {
  const text = "| Environment | Notifications | Authentication |\n|-|-|-|\n| Production | 3 | 4 |";
  const annotations = indexById<Annotation>([
    { id: "table", type: "note", text, position: { x: 0, y: 0 } },
    { id: "legend", type: "text", shows: "steps", position: { x: 500, y: 0 } },
  ]);
  const notes: Design = { ...emptyDesign(), annotations };
  const before = shownBoxesOf(notes);
  const from = boundingBoxOf([...before.values()]);
  const widthAt = (factor: number, id: string): number | undefined =>
    scaleItems(notes, [...annotations.keys()], from, { ...from, width: factor * from.width }).get(id)?.width;
  expect(widthAt(0.5, "table")).toBe(before.get("table")?.width);
  expect(widthAt(2, "legend")).toBe(2 * required(before.get("legend"), "the legend").width);
});
