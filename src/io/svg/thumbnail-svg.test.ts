import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { reportOf, templateDesign } from "#tests/support/io/sample-designs.ts";
import { palettes } from "./palette.ts";
import { renderThumbnailSvg } from "./thumbnail-svg.ts";

const design: Design = {
  ...emptyDesign("<script>"),
  nodes: new Map([
    ["zone", { id: "zone", kind: "availability-zone" }],
    ["a", { id: "a", kind: "client", name: "<b>" }],
    ["b", { id: "b", kind: "service", parent: "zone" }],
  ]),
  edges: new Map([["e", { id: "e", source: "a", target: "b" }]]),
};

test("a thumbnail shows each node, group, and connection once, with icons and no text", () => {
  const svg = renderThumbnailSvg(design, catalog, "light");
  expect(svg.match(/<g transform/g)).toHaveLength(2);
  expect(svg.match(/stroke-opacity="0.55"/g)).toHaveLength(1);
  expect(svg).not.toContain("<text");
  expect(svg).not.toContain("<b>");
  expect(svg).not.toContain("NaN");
  expect(svg).toBe(renderThumbnailSvg(design, catalog, "light"));
});

test("the thumbnail of an empty design is a valid, empty SVG", () => {
  const svg = renderThumbnailSvg(emptyDesign(), catalog, "dark");
  expect(svg).toMatch(/^<svg[^>]*><\/svg>\n$/);
  expect(svg).not.toContain("NaN");
});

test("a thumbnail with a report shows a utilization bar for each active component, colored by status", async () => {
  const design = await templateDesign("url-shortener");
  const barsWith = (utilization: number) => {
    const report = reportOf(design);
    const nodes = report.nodes.map((row) => ({ ...row, utilization, offeredUtilization: utilization }));
    const svg = renderThumbnailSvg(design, catalog, "light", { ...report, nodes });
    return [...svg.matchAll(/<rect [^>]*height="[\d.]+" fill="(#\w+)"\/>/g)].map(([, color]) => color);
  };
  expect(barsWith(0)).toEqual([]);
  expect(new Set(barsWith(0.4))).toEqual(new Set([palettes.light.load]));
  expect(new Set(barsWith(1.4))).toEqual(new Set([palettes.light.over]));
});
