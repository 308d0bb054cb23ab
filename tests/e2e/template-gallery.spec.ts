import { designName, numberIn } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("templates can be filtered by text, tag, and group, and opened by keyboard", async ({ page }) => {
  await page.goto("/#/templates");
  const cards = page.getByRole("main").getByRole("listitem");
  const search = page.getByRole("searchbox", { name: "Search templates" });
  const total = await numberIn(page.getByRole("button", { name: /^All/ }));
  await expect(cards).toHaveCount(total);

  await test.step("thumbnails are prebuilt with logos, and load when they come into view", async () => {
    const first = cards.first().locator("img");
    await expect(first).toHaveAttribute("src", /\/url-shortener-light-[\w-]{8}\.svg$/);
    const response = await page.request.get((await first.getAttribute("src")) ?? "");
    expect(await response.text()).toContain('id="logo-');
    await expect(cards.last().locator("img")).toHaveCount(0);
    await cards.last().scrollIntoViewIfNeeded();
    await expect(cards.last().locator("img")).toBeVisible();
  });

  await page.getByRole("button", { name: /^Lessons/ }).click();
  await expect(cards).toHaveCount(8);
  await page.getByRole("button", { name: /^All/ }).click();

  await page.keyboard.press("/");
  await expect(search).toBeFocused();
  await page.keyboard.type("no such system");
  await expect(page.getByText("No templates match “no such system”")).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(cards).toHaveCount(total);

  await cards
    .filter({ hasText: "Order processing with a saga" })
    .getByRole("button", { name: "saga", exact: true })
    .click();
  await expect(search).toHaveValue("saga");
  await expect(page.getByRole("status").filter({ hasText: "1 template" })).toBeVisible();

  await search.fill("sharded");
  await search.press("Tab");
  await page.keyboard.press("Tab");
  await expect(page.getByRole("button", { name: /^Photo sharing sharded by user/ })).toBeFocused();
  await page.keyboard.press("ArrowRight");
  await expect(page.getByRole("button", { name: /^Sharded database/ })).toBeFocused();
  await page.keyboard.press("End");
  await page.keyboard.press("Home");
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Enter");
  await expect(designName(page)).toHaveValue("Sharded database behind a router");
});
