import { dropFile } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("a traffic warning has a fix that can be undone", async ({ page }) => {
  await page.goto("/");
  await expect(page.getByRole("button", { name: /^URL shortener/ })).toBeVisible();
  await dropFile(
    page,
    "shop.line.txt",
    "users reads 90/s writes 10/s -> lb -> api: on write\napi -> order events (queue) -> dispatcher, notifier",
  );
  const warning = page.getByText("end at Load balancer");
  await expect(warning).toBeVisible({ timeout: 30_000 });
  await page.getByRole("button", { name: "Send them to API" }).press("Enter");
  await expect(warning).toBeHidden();
  await expect(page.getByRole("tabpanel", { name: "Overview" })).toBeFocused();
  await page.keyboard.press("ControlOrMeta+z");
  await expect(warning).toBeVisible();
});
