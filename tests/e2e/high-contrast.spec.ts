import type { Locator } from "@playwright/test";
import { componentNode, loadSlider, openTemplate } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test.use({ contextOptions: { forcedColors: "active" } });

test("in high contrast mode, bars and tracks differ from their background, and overloaded cards are inverted", async ({
  page,
}) => {
  await openTemplate(page);
  const overloaded = componentNode(page, "Redirect API");
  for (let step = 0; step < 12; step++) await loadSlider(page).press("ArrowRight");
  await expect(overloaded).toHaveAccessibleName(/overloaded/);
  const lightlyLoaded = componentNode(page, "Link cache");
  await expect(lightlyLoaded).toHaveAccessibleName(/utilization 3\d%/u);

  const [card, track, fill] = [
    backgroundOf(lightlyLoaded, "_face_"),
    backgroundOf(lightlyLoaded, "_track_"),
    backgroundOf(lightlyLoaded, "_fill_"),
  ];
  const backgrounds = await Promise.all([card, track, fill]);
  expect(new Set(backgrounds).size).toBe(3);
  const ink = await page.evaluate(() => getComputedStyle(document.body).color);
  await expect.poll(() => backgroundOf(overloaded, "_face_")).toBe(ink);
  expect(await backgroundOf(overloaded, "_fill_")).toBe(await card);
  const slider = page.locator("[data-region=dial]");
  expect(new Set(await Promise.all([backgroundOf(slider, "_track_"), backgroundOf(slider, "_fill_")])).size).toBe(2);
  expect(await backgroundOf(slider, "_track_")).not.toBe(await card);
});

/** Returns the background color of the last descendant whose class contains `className`. */
function backgroundOf(container: Locator, className: string): Promise<string> {
  return container
    .locator(`[class*=${className}]`)
    .last()
    .evaluate((element) => getComputedStyle(element).backgroundColor);
}
