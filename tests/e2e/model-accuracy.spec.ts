import { expectNoViolations } from "./support/accessibility.ts";
import { clickMenuItem } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("the home menu and the released link open model accuracy in the manual", async ({ page }) => {
  const heading = page.getByRole("heading", { name: "Model accuracy", level: 1 });
  await page.goto("/#/fidelity");
  await expect(heading).toBeVisible();
  await expect(page.getByRole("row", { name: /M\/M\/c mean queueing delay/ })).toBeVisible();
  await expectNoViolations(page, "model accuracy");
  await page.goto("/");
  await clickMenuItem(page, "Model accuracy");
  await expect(heading).toBeVisible();
});
