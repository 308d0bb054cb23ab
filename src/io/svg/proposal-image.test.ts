import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { markChanges } from "#src/analysis/comparison/marks/marked-changes.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { overlaps } from "#src/core/design/geometry/box.ts";
import { labelBoxes } from "#src/core/design/geometry/place-labels.ts";
import { indexById } from "#src/core/util/collections.ts";
import { proposedShop } from "#tests/support/design/proposed-shop.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { proposalImage } from "./proposal-image.ts";
import { type DrawnDiagram, drawDiagram, type RenderOptions, renderSvg } from "./render-svg.ts";

const stored = proposedShop();
const { design, changes } = proposalImage(stored, "cache", catalog);

function render(drawn: Design, options: Partial<RenderOptions>): string {
  return renderSvg(drawn, catalog, null, { theme: "light", isSketch: true, ...options });
}

const tagsIn = (svg: string): string[] =>
  Array.from(svg.matchAll(/<g data-change.*?>([^<]+)<\/text>/g), ([, text = ""]) => text.split(":")[0] ?? "").sort();

test("labels the new, changed, and removed components, but not a moved one", () => {
  const svg = render(design, { changes });
  expect(tagsIn(svg)).toEqual([expect.stringMatching(/^Changed|→ 7/), "New", "Removed"]);
  expect(svg).toMatch(/data-change="changed".*?>[^<]*→ 7 instances</);
  expect(svg).toMatch(/line-through[^>]*>Legacy</);
});

test("labels a connection that is added or removed between existing components", () => {
  const edges = new Map([...design.edges].filter(([id]) => id !== "api-hot"));
  const without = { ...design, edges };
  expect(tagsIn(render(design, { changes: markChanges(without, design, catalog) }))).toEqual(["New"]);
  expect(tagsIn(render(without, { changes: markChanges(design, without, catalog) }))).toEqual(["Removed"]);
});

test("places the labels of a zoomed-out image around the tags", () => {
  const sketch = sketchFrom("a -> b; c -> d; e -> f");
  // The columns are too close for a label, so it moves between the rows.
  const nodes = [...sketch.nodes.values()].map((node, index) => ({
    ...node,
    position: { x: 280 * (index % 2), y: 128 * Math.floor(index / 2) },
  }));
  const edges = [...sketch.edges.values()].map((edge) => ({ ...edge, name: "Authentication" }));
  const drawn = { ...sketch, nodes: indexById(nodes), edges: indexById(edges) };
  const options = { theme: "light", isSketch: true, zoom: 0.4 } as const;
  const marked = drawDiagram(drawn, catalog, null, { ...options, changes: markChanges(emptyDesign(), drawn, catalog) });
  const rects = marked.body.matchAll(/<g data-change[^>]*><rect x="(.+?)" y="(.+?)" width="(.+?)" height="(.+?)"/g);
  const tags = Array.from(rects, (match) => {
    const [x = 0, y = 0, width = 0, height = 0] = match.slice(1).map(Number);
    return { x, y, width, height };
  });
  const coveredIn = ({ labels }: DrawnDiagram) =>
    [...labels.values()].flatMap(labelBoxes).filter((label) => tags.some((tag) => overlaps(label, tag)));
  expect(coveredIn(drawDiagram(drawn, catalog, null, options))).not.toEqual([]);
  expect(coveredIn(marked)).toEqual([]);
  expect(marked.labels.size).toBeGreaterThan(0);
});

test("draws the same image as the current design if a proposal has no changes", () => {
  const image = proposalImage(stored, "nothing", catalog);
  expect(render(image.design, { changes: image.changes })).toBe(render(stored, {}));
});

test("doesn't reveal removed components in an image of a selection", () => {
  expect(render(design, { changes, selection: design })).not.toContain("Legacy");
});
