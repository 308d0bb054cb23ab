import { componentNode, openTemplate } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("a presentation steps through the views, and a reload and a link return to the open one", async ({ page }) => {
  await openTemplate(page, "Microservices platform");
  const checkout = page.getByRole("tab", { name: "Checkout" });
  const title = page.getByRole("region", { name: "Slide", exact: true }).getByRole("heading");
  await checkout.click();
  await page.keyboard.press("Alt+z");
  await expect(title).toHaveText("Microservices platform");
  await expect(checkout).toBeHidden();
  await page.keyboard.press("ArrowRight");
  await expect(title).toHaveText("Browse");
  await expect(componentNode(page, "Products DB")).toBeInViewport();
  await expect(componentNode(page, "Orders DB")).toHaveCount(0);
  await page.keyboard.press("Escape");
  await expect(checkout).toHaveAttribute("aria-selected", "true");

  await page.reload();
  await expect(checkout).toHaveAttribute("aria-selected", "true");

  await page.getByRole("button", { name: "Share", exact: true }).click();
  await page.getByRole("tab", { name: /^Link/ }).click();
  await page.getByRole("switch", { name: /^Include hidden components/ }).click();
  await page.goto(await page.getByLabel("Share link").inputValue());
  await expect(page.getByRole("button", { name: "Save a copy" })).toBeVisible();
  await expect(checkout).toHaveAttribute("aria-selected", "true");
});
