import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { indexById } from "#src/core/util/collections.ts";
import { renderSvg } from "./render-svg.ts";

/** A diagram of 1,800 units, with one label in a narrow gap. */
const wide: Design = {
  ...emptyDesign(),
  nodes: indexById([
    { id: "api", name: "Orders", kind: "service", position: { x: 0, y: 0 } },
    { id: "tax", name: "Tax", description: "Computes VAT", kind: "service", position: { x: 254, y: 0 } },
    { id: "zone", name: "Europe", kind: "region", position: { x: 1500, y: -50 }, size: { width: 300, height: 160 } },
    { id: "db", name: "Ledger", kind: "service", parent: "zone", position: { x: 30, y: 50 } },
  ]),
  edges: indexById([
    { id: "quote", name: "quote_including_shipping", source: "api", target: "tax" },
    { id: "post", name: "post", source: "tax", target: "db" },
  ]),
  annotations: indexById([{ id: "hint", type: "text", textSize: "small", text: "Draft", position: { x: 0, y: 400 } }]),
};
const svg = renderSvg(wide, catalog, null, { theme: "light", isSketch: true, fitsColumn: true });

test.each(["Orders", "Europe", "post"])("%s is at least 9 px in an 800 px column", (text) => {
  const [, width] = / width="([\d.]+)"/.exec(svg) ?? [];
  const [, size] = new RegExp(`font-size="([\\d.]+)"[^>]*>${text}<`).exec(svg) ?? [];
  expect((Number(size) * 800) / Number(width)).toBeGreaterThanOrEqual(9);
});

test("large text omits no label or description, and enlarges free text", () => {
  for (const text of ["quote_including_shipping", "Computes VAT"]) expect(svg).toContain(`>${text}<`);
  expect(svg).toContain('<g transform="translate(0 400) scale(1.9');
});
