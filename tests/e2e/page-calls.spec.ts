import { openJourney } from "./support/analysis-pane.ts";
import { dropFile, openHome } from "./support/editor.ts";
import { quickAdd } from "./support/interview.ts";
import { expect, test } from "./support/test.ts";

const text = "app (client) -> gateway -> account, news, quote; journey Page: reads 10/s { app -> quote; app -> news }";

test.beforeEach(async ({ page }) => {
  await openHome(page);
  const file = {
    format: "plimsoll",
    version: 1,
    name: "Page",
    nodes: [{ id: "app", name: "App", kind: "client" }],
    edges: [],
    journeys: [],
  };
  await dropFile(page, "page.plimsoll.json", Buffer.from(JSON.stringify(file)));
  await expect(page.locator('[data-id="app"]')).toBeVisible({ timeout: 30_000 });
  await quickAdd(page, text);
});

test("a page names its services, and loses its call to a deleted one", async ({ page }) => {
  const entry = page.getByRole("group", { name: /^App to Gateway/ });
  await page.keyboard.press("Escape");
  await page.locator('[data-id="news"]').click();
  await page.keyboard.press("Delete");
  await expect(entry).toHaveAccessibleName(/ 10\s/);
  await page.keyboard.press("ControlOrMeta+z");
  await expect(entry).toHaveAccessibleName(/ 20\s/);
  await page.keyboard.press("Escape");
  const section = await openJourney(page, "Page");
  await expect(section.getByText("News, Quote", { exact: true })).toBeVisible();
  await expect(page.getByLabel("Page is handled by")).toHaveCount(0);
});
