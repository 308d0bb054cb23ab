import { readFileSync } from "node:fs";
import type { Locator } from "@playwright/test";
import { wheelZoomTo } from "./support/canvas.ts";
import { pointOn } from "./support/connections.ts";
import { componentNode, dropFile, openHome } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test.use({ viewport: { width: 1440, height: 900 } });

const layerOf = (connection: Locator): Promise<number> =>
  connection.locator("..").evaluate((svg) => Number(getComputedStyle(svg).zIndex));

test("a connection in a trunk can be inspected, selected, and highlighted on its own", async ({ page }) => {
  await openHome(page);
  const food = readFileSync(new URL("../support/realistic/designs/food.plimsoll.json", import.meta.url));
  await dropFile(page, "food.plimsoll.json", food);
  await expect(componentNode(page, "Elasticsearch").locator("[data-numbers]")).toBeVisible();
  await wheelZoomTo(page, 0.5);
  const order = page.getByRole("group", { name: /^API gateway to Order service/ });
  const search = page.getByRole("group", { name: /^API gateway to Search service/ });
  const labels = page.locator("[data-label-of]");
  expect(await pointOn(order, 0)).toEqual(await pointOn(search, 0));
  await expect(labels).toHaveCount(0);

  const { x, y } = await pointOn(search, 1);
  await page.mouse.move(x - 10, y);
  await expect(labels).toHaveText(/Browse only.*req\/s/);
  await page.mouse.click(x - 10, y);
  await expect(search).toHaveClass(/selected/);
  expect(await layerOf(search)).toBeGreaterThan(await layerOf(order));

  await page.keyboard.press("Escape");
  await page
    .getByRole("button", { name: /^Checkout/ })
    .first()
    .click();
  await expect.poll(async () => (await layerOf(order)) - (await layerOf(search))).toBeGreaterThan(0);
});
