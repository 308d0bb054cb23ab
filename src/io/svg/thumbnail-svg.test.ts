import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { iconKey, icons } from "#library/icons.ts";
import { palettes } from "#src/analysis/appearance/palette.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { componentState } from "#src/core/results/component-state.ts";
import { reportOf, templateDesign } from "#tests/support/io/sample-designs.ts";
import { iconStrokes } from "./icon-strokes.ts";
import { renderThumbnailSvg } from "./thumbnail-svg.ts";

const design: Design = {
  ...emptyDesign("<script>"),
  nodes: new Map([
    ["zone", { id: "zone", kind: "availability-zone" }],
    ["a", { id: "a", kind: "client", name: "<b> phones" }],
    ["b", { id: "b", kind: "service", parent: "zone" }],
  ]),
  edges: new Map([["e", { id: "e", source: "a", target: "b" }]]),
};

test("a thumbnail shows each node, group, and connection once, with icons and no text", () => {
  const svg = renderThumbnailSvg(design, catalog, "light");
  expect(svg.match(/stroke-linecap/g)).toHaveLength(2);
  expect(svg.split(`stroke="${palettes.light.connection}"`)).toHaveLength(2);
  expect(svg).toContain(iconStrokes(icons.get(iconKey("client", "phones")) ?? "", palettes.light.onAccent));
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

test("a thumbnail with a report marks overloaded components", async () => {
  const design = await templateDesign("url-shortener");
  const report = reportOf(design);
  const renderAt = (demandUtilization: number) => {
    const nodes = report.nodes.map((row) => ({
      ...row,
      demandUtilization,
      state: componentState({ utilization: demandUtilization }),
    }));
    return renderThumbnailSvg(design, catalog, "light", { ...report, nodes });
  };
  expect(renderAt(0.4)).toBe(renderThumbnailSvg(design, catalog, "light"));
  expect(renderAt(0.4)).not.toContain(palettes.light.over);
  expect(renderAt(1.4)).toContain(palettes.light.over);
});
