import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { layoutCard } from "#src/analysis/appearance/card-content.ts";
import { layoutName } from "#src/analysis/appearance/card-layout.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import { indexById } from "#src/core/util/collections.ts";
import { detailAt, keepsDetail, sizeAt, textLevelOf } from "./detail-levels.ts";

function fontSizeAt(name: string, percent: number, isSketch = false): number {
  const level = textLevelOf(sizeAt(percent / 100));
  return (layoutName(name, { level, isSketch }).fontSize * percent) / 100;
}

test("component type names are at least 10 px from 40% zoom, and 11 px from 50%", () => {
  for (let percent = 40; percent <= 100; percent += 1) {
    for (const { title } of catalog.values()) {
      const smallest = Math.min(fontSizeAt(title, percent), fontSizeAt(title, percent, true));
      expect(smallest, `${title} at ${percent}%`).toBeGreaterThanOrEqual(percent < 50 ? 10 : 11);
    }
  }
});

test("a card drops its name only below 6 px", () => {
  for (let percent = 1; percent <= 100; percent += 1)
    expect(sizeAt(percent / 100) === "far", `${percent}%`).toBe(fontSizeAt("Order service", percent) < 6);
});

test.each([
  [60, ["full", "tiny", true]],
  [61, ["far", "far", false]],
])("a design of %i components has the labels, names, and icons %j at a zoom of 0.1", (length, expected) => {
  const nodes = indexById(Array.from({ length }, (_, index) => ({ id: `n${index}`, kind: "service" })));
  const keepsIcon = keepsDetail({ groups: { design: { ...emptyDesign(), nodes } } });
  const { tile } = layoutCard({ name: "API", subtitle: "" }, nodeSize, { level: "tiny", isSketch: true, keepsIcon });
  expect([detailAt(0.1, keepsIcon), sizeAt(0.1, keepsIcon), tile !== null]).toEqual(expected);
});
