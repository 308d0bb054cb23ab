import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { markChanges } from "#src/analysis/comparison/marks/marked-changes.ts";
import type { Design } from "#src/core/design/document.ts";
import { proposedShop } from "#tests/support/design/proposed-shop.ts";
import { proposalImage } from "./proposal-image.ts";
import { type RenderOptions, renderSvg } from "./render-svg.ts";

const stored = proposedShop();
const { design, changes } = proposalImage(stored, "cache", catalog);

function render(drawn: Design, options: Partial<RenderOptions>): string {
  return renderSvg(drawn, catalog, null, { theme: "light", withSource: false, isSketch: true, ...options });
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

test("draws the same image as the current design if a proposal has no changes", () => {
  const image = proposalImage(stored, "nothing", catalog);
  expect(render(image.design, { changes: image.changes })).toBe(render(stored, {}));
});

test("doesn't reveal removed components in an image of a selection", () => {
  expect(render(design, { changes, selection: design })).not.toContain("Legacy");
});

test("embeds the design that has the proposal", () => {
  const [, encoded = ""] = /"base64">([^<]+)/.exec(render(design, { changes, withSource: true, source: stored })) ?? [];
  expect(atob(encoded)).toContain("Reads repeat.");
});
