import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { palettes } from "#src/analysis/appearance/palette.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { indexById } from "#src/core/util/collections.ts";
import { allLogos } from "../logos/all-logos.ts";
import { drawDiagram, renderSvg } from "./render-svg.ts";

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

test("a title has 10 px in an 800 px column, and ends above the members", () => {
  const nodes = indexById<DesignNode>([
    {
      id: "subnet",
      kind: "network",
      name: "Public subnet",
      position: { x: 0, y: 0 },
      size: { width: 280, height: 160 },
    },
    { id: "nat", kind: "nat-gateway", parent: "subnet", position: { x: 24, y: 40 } },
    { id: "far", kind: "service", position: { x: 2200, y: 0 } },
  ]);
  const svg = renderSvg({ ...emptyDesign(), nodes }, catalog, null, {
    theme: "light",
    fitsColumn: true,
  });
  const title = /<text[^>]*>Public subnet</.exec(svg)?.[0] ?? "";
  const fontSize = Number(/font-size="([^"]+)/.exec(title)?.[1]);
  const imageWidth = Number(/viewBox="\S+ \S+ (\S+)/.exec(svg)?.[1]);
  expect((fontSize * 800) / imageWidth).toBeGreaterThanOrEqual(10);
  expect(Number(/ y="([^"]+)/.exec(title)?.[1]) + 0.2 * fontSize).toBeLessThanOrEqual(40);
});

test.each<[Partial<DesignNode>, readonly string[]]>([
  [{}, ["Cache", "Multiple instances"]],
  [{ cardStyle: "icon" }, []],
  [{ cardStyle: "icon", icon: "none" }, []],
  [{ outline: "ellipse" }, []],
])("the legend for a cache with %j lists %j", (style, labels) => {
  const cache = { id: "cache", kind: "cache", name: "Redis", settings: { instances: 3 }, position: { x: 0, y: 0 } };
  const design = { ...emptyDesign(), nodes: indexById<DesignNode>([{ ...cache, ...style }]) };
  const { legend } = drawDiagram(design, catalog, null, { theme: "light", logos: allLogos });
  expect(legend.map(({ label }) => label)).toEqual(labels);
});
