import { expectNoViolations } from "./support/accessibility.ts";
import { expect, test } from "./support/test.ts";

test("a question is found by its usual name in the command palette and on the Practice page", async ({ page }) => {
  await page.goto("/");
  await expect(page.getByRole("link", { name: "Practice" })).toBeVisible();
  await page.keyboard.press("Control+K");
  await page.getByRole("dialog", { name: "Commands" }).getByRole("combobox").fill("design whatsapp");
  await expect(page.getByRole("option", { name: "Chat app", exact: true, selected: true })).toBeVisible();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("dialog", { name: "Chat app" })).toBeVisible();
  await page.keyboard.press("Escape");
  const first = page.getByRole("list", { name: "Questions" }).getByRole("listitem").first();
  await page.getByLabel("Search questions").fill("web");
  await expect(first).toContainText("Web crawler");
  await expectNoViolations(page, "the Practice page");
  await page.getByLabel("Search questions").fill("twitter");
  await expect(first).toContainText("News feed Similar to Twitter");
  await first.getByRole("button", { name: "Start" }).press("Enter");
  await expect(page.locator("[aria-current=step]")).toContainText("Scope");
});
