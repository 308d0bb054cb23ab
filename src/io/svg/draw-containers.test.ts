import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { palettes } from "#src/analysis/appearance/palette.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { indexById } from "#src/core/util/collections.ts";
import { drawDiagram } from "./render-svg.ts";

const group = { id: "item", kind: "boundary", name: "Group", settings: { purpose: "group" } };
const { redFill, redInk } = palettes.light;

function draw(node: DesignNode): string {
  const nodes = indexById([{ ...node, position: { x: 0, y: 0 } }]);
  return drawDiagram({ ...emptyDesign(), nodes }, catalog, null, { theme: "light" }).body;
}

test("draws a group only if it has a name or a color", () => {
  expect(draw(group)).not.toContain("<text");
  expect(draw({ ...group, name: "Payments" })).toContain(">Payments</text>");
  expect(draw({ ...group, highlight: "red" })).toContain(`font-weight="600" fill="${redInk}">Group</text>`);
});

test.each<DesignNode>([
  group,
  { ...group, collapsed: true },
  { id: "card", kind: "service" },
  { id: "shape", kind: "undecided", shape: "diamond" },
])("fills and outlines %j with its color", (node) => {
  const svg = draw({ ...node, highlight: "red" });
  expect(svg).toContain(`fill="${redFill}"`);
  expect(svg).toContain(`stroke="${redInk}"`);
});

test("leaves an unnamed shape blank", () => {
  const svg = draw({ id: "item", kind: "undecided", shape: "ellipse" });
  expect(svg).toContain("<ellipse");
  expect(svg).not.toContain("item");
});
