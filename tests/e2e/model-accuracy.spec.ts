import { expectNoViolations } from "./support/accessibility.ts";
import { clickMenuItem } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("the home menu opens model accuracy in the manual", async ({ page }) => {
  await page.goto("/");
  await clickMenuItem(page, "Model accuracy");
  await expect(page.getByRole("heading", { name: "Model accuracy", level: 1 })).toBeVisible();
  await expect(page.getByRole("row", { name: /M\/M\/c mean queueing delay/ })).toBeVisible();
  await expectNoViolations(page, "model accuracy");
});
