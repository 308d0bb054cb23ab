import { readFileSync } from "node:fs";
import type { Locator } from "@playwright/test";
import { journeyRow } from "./support/analysis-pane.ts";
import { componentNodes, coveredComponents, settledBoxOf, wheelZoomTo } from "./support/canvas.ts";
import { legibleNames } from "./support/card-names.ts";
import { pointOn } from "./support/connections.ts";
import { coveredLabels } from "./support/covered-labels.ts";
import { componentNode, dropFile, openHome, runCommand } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test.use({ viewport: { width: 1440, height: 900 } });

const layerOf = (connection: Locator): Promise<number> =>
  connection.locator("..").evaluate((svg) => Number(getComputedStyle(svg).zIndex));

test("a 29-component design shows its names, status, steps, and merged connections in its stored layout", async ({
  page,
}) => {
  await openHome(page);
  const food = readFileSync(new URL("../support/realistic/designs/food.plimsoll.json", import.meta.url));
  await dropFile(page, "food.plimsoll.json", food);

  const busyNumbers = componentNode(page, "Elasticsearch").locator("[data-numbers]");
  await expect(busyNumbers).toContainText("83%", { timeout: 30_000 });
  await expect(busyNumbers).toBeVisible();
  await expect.poll(() => legibleNames(page)).toHaveLength(29);

  await test.step("a tiny healthy card shows numbers on hover, on focus, and with the setting", async () => {
    const card = componentNode(page, "Order service");
    const [numbers, name] = [card.locator("[data-numbers]"), card.locator("[data-name]")];
    const labels = page.locator("[data-label-of]").filter({ hasText: /\/s/ });
    await expect(numbers).toBeVisible();
    await expect(page.locator("[data-tag]")).toHaveText(/^First limit, at/);
    await wheelZoomTo(page, 0.35);
    await page.mouse.move(0, 0);
    await expect(numbers).toBeHidden();
    await expect(busyNumbers).toBeVisible();
    const nameBox = await name.boundingBox();
    await card.hover();
    await expect(numbers).toBeVisible();
    expect(await name.boundingBox()).toEqual(nameBox);
    await page.mouse.move(0, 0);
    await card.press("Tab");
    await expect(labels).toHaveCount(1);
    await expect(numbers).toBeHidden();
    await page.keyboard.press("Shift+Tab");
    await expect(numbers).toBeVisible();

    await runCommand(page, "Show all numbers");
    await page.reload();
    await expect(numbers).toBeVisible({ timeout: 30_000 });
    await wheelZoomTo(page, 0.35);
    await page.mouse.move(0, 0);
    await expect(numbers).toBeVisible();
    await expect(labels.first()).toBeVisible();
    await runCommand(page, "Show all numbers");
    await expect(numbers).toBeHidden();
    await page.keyboard.press("Shift+1");
  });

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
  const addedLatency = /adds (.+) to the mean/.exec((await step.getAttribute("aria-label")) ?? "")?.[1];
  await expect(componentNode(page, "Order service").locator("[data-numbers]")).toHaveText(`60/s${addedLatency}`);
  await expect.poll(() => legibleNames(page)).toHaveLength(29);

  await test.step("a journey's rates are clear of the cards and of each other", async () => {
    await expect(page.locator("[data-rate]").first()).toBeVisible();
    await expect.poll(() => coveredLabels(page)).toEqual([]);
  });

  await wheelZoomTo(page, 0.23);
  await expect.poll(() => legibleNames(page, 6)).toHaveLength(29);
  await expect(step).toBeVisible();
  await expect(componentNode(page, "Order service").locator("[data-numbers]")).toBeVisible();

  await test.step("a connection in a trunk can be inspected, selected, and highlighted on its own", async () => {
    await journeyRow(page, "Checkout").click();
    await expect(step).toHaveCount(0);
    await page.keyboard.press("Shift+1");
    await settledBoxOf(componentNode(page, "Order service"));
    await expect(componentNode(page, "Elasticsearch").locator("[data-numbers]")).toBeVisible();
    await wheelZoomTo(page, 0.5);
    const order = page.getByRole("group", { name: /^API gateway to Order service/ });
    const search = page.getByRole("group", { name: /^API gateway to Search service/ });
    const labels = page.locator("[data-label-of]");
    expect(await pointOn(order, 0)).toEqual(await pointOn(search, 0));
    await expect(labels).toHaveCount(0);

    const { x, y } = await pointOn(search, 1);
    await page.mouse.move(x - 10, y);
    await expect(labels).toHaveText(/“Browse” only.*req\/s/);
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
});

test("zoom to fit shows a design that is too wide for the minimum zoom", async ({ page }) => {
  const nodes = [0, 40_000].map((x) => ({ id: `n${x}`, kind: "service", position: { x, y: 0 } }));
  await openHome(page);
  await dropFile(page, "wide.plimsoll.json", JSON.stringify({ format: "plimsoll", version: 1, name: "Wide", nodes }));
  await expect(componentNodes(page)).toHaveCount(2);
  expect(await coveredComponents(page)).toEqual([]);
});
