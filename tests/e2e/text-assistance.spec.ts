import type { Page } from "@playwright/test";
import { componentNodes, openEmptyDesign, pasteText } from "./support/canvas.ts";
import { componentNode } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

const pane = (page: Page) => page.getByRole("textbox", { name: "Design text" });
const lines = (page: Page) => pane(page).locator(".cm-line");

async function pasteIntoQuickAdd(page: Page, text: string): Promise<void> {
  await page.getByRole("textbox", { name: "Quick add" }).focus();
  await pasteText(page, text);
}

test("lines pasted into quick add open in the text pane, where Tab completes and Enter doesn't", async ({ page }) => {
  await openEmptyDesign(page);
  await pasteIntoQuickAdd(page, "```\nweb->api x2\napi->orders db\n```");
  await expect(componentNodes(page)).toHaveCount(3);
  await expect(pane(page)).toBeFocused();
  await page.keyboard.type("\nmailer->ord");
  await expect(page.getByRole("listbox").getByRole("option").first()).toContainText("orders db");
  await page.keyboard.press("Tab");
  await page.keyboard.type(", kaf");
  await expect(page.getByRole("listbox").getByRole("option").first()).toContainText("Kafka");
  await page.keyboard.type("\napi->dyn");
  await expect(page.getByRole("listbox").getByRole("option").first()).toContainText("DynamoDB");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await expect(lines(page)).toContainText([
    /^web/,
    /^api->orders db/,
    /^mailer.*->orders db.*, kaf\b/,
    /^api->DynamoDB/,
  ]);
  await expect(pane(page).locator("[style*='--muted']")).toHaveText(["->", "->", "->", "->"]);
  await expect(componentNode(page, "DynamoDB")).toBeAttached();
});

test("a sketch pasted on the home page keeps its wording, and a pasted edit changes it", async ({ page }) => {
  await page.goto("/");
  await page.getByRole("textbox", { name: "Type components to start a new design" }).focus();
  await pasteText(page, "# Shop\napp->api x2->pg\njourney Buy: writes 5/s {\n  app->api->pg\n}");
  await expect(pane(page)).toContainText("api x2", { timeout: 30_000 });
  await expect(page).toHaveTitle(/Shop/);
  await pasteIntoQuickAdd(page, "api x8\njourney Buy: writes 9/s {\n  app->api->pg\n}");
  await expect(lines(page).filter({ hasText: "journey Buy" })).toHaveText([/9\/s/]);
  await expect(lines(page).filter({ hasText: /api x\d/ })).toHaveText([/^app.*api x8/]);
  await expect(componentNodes(page)).toHaveCount(3);
});
