import { readFileSync } from "node:fs";
import { componentNodes, coveredComponents, wheelZoomTo } from "./support/canvas.ts";
import { legibleNames } from "./support/card-names.ts";
import { componentNode, dropFile, openHome } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test.use({ viewport: { width: 1440, height: 900 } });

test("a 29-component design shows its names, status, and steps in its stored layout", async ({ page }) => {
  await openHome(page);
  const food = readFileSync(new URL("../support/realistic/designs/food.plimsoll.json", import.meta.url));
  await dropFile(page, "food.plimsoll.json", food);
  const tag = componentNode(page, "Elasticsearch").locator("[data-tag]");
  await expect(tag).toHaveText("Bottleneck", { timeout: 30_000 });
  await expect.poll(() => legibleNames(page)).toHaveLength(29);

  await test.step("nothing covers a group's rename field", async () => {
    await page.locator(".react-flow").getByText("us-east-1", { exact: true }).dblclick();
    await page.getByRole("textbox", { name: "Name of us-east-1" }).click();
    await expect(page.locator(".react-flow").getByText("us-east-1", { exact: true })).toHaveCount(0);
    await page.keyboard.press("Escape");
    await page.keyboard.press("Escape");
  });

  await page
    .getByRole("button", { name: /^Checkout/ })
    .first()
    .click();
  const step = componentNode(page, "Order service").locator("[data-step]");
  await expect(step).toHaveText(/^\d+$/);
  await expect.poll(() => legibleNames(page)).toHaveLength(29);

  await wheelZoomTo(page, 0.23);
  await expect.poll(() => legibleNames(page, 6)).toHaveLength(29);
  await expect(step).toBeVisible();
  await expect(tag).toHaveText("Bottleneck");
});

test("zoom to fit shows a design that is too wide for the minimum zoom", async ({ page }) => {
  const nodes = [0, 40_000].map((x) => ({ id: `n${x}`, kind: "service", position: { x, y: 0 } }));
  await openHome(page);
  await dropFile(page, "wide.plimsoll.json", JSON.stringify({ format: "plimsoll", version: 1, name: "Wide", nodes }));
  await expect(componentNodes(page)).toHaveCount(2);
  expect(await coveredComponents(page)).toEqual([]);
});
