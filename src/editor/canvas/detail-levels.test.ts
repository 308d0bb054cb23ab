import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { layoutName } from "#src/core/appearance/card-layout.ts";
import { sizeAt, textLevelOf } from "./detail-levels.ts";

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
