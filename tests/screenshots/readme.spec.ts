import { answer, topRisks } from "../e2e/support/analysis-pane.ts";
import { settledBoxOf } from "../e2e/support/canvas.ts";
import { openTemplate, savedIndicator } from "../e2e/support/editor.ts";
import { expect, test } from "../e2e/support/test.ts";
import { saveScreenshot } from "./save-screenshot.ts";

test("README.md", async ({ page }) => {
  await openTemplate(page, "URL shortener");
  await expect(topRisks(page).first()).toBeVisible();
  await expect(answer(page)).toContainText("Handles");
  await expect(savedIndicator(page)).toBeVisible();
  await settledBoxOf(page.locator(".react-flow__node-component").first());
  await saveScreenshot(page, "../editor");
});
