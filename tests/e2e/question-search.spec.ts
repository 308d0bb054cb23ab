import { expect, test } from "./support/test.ts";

test("a question is found by its usual name in the command palette and in the start dialog", async ({ page }) => {
  await page.goto("/");
  await expect(page.getByRole("link", { name: "Practice" })).toBeVisible();
  await page.keyboard.press("Control+K");
  await page.getByRole("dialog", { name: "Commands" }).getByRole("combobox").fill("design whatsapp");
  await expect(page.getByRole("option", { name: "Chat app", exact: true, selected: true })).toBeVisible();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("radio", { name: /^Chat app/ })).toBeChecked();
  await page.getByRole("radio", { name: /^Autoscaling lag/ }).scrollIntoViewIfNeeded();
  await page.getByLabel("Search questions").fill("web");
  await expect(page.getByRole("radio", { name: /^Web crawler/, checked: true })).toBeInViewport({ ratio: 1 });
  await page.getByLabel("Search questions").fill("twitter");
  await expect(page.getByRole("heading", { name: "Related" })).toBeVisible();
  await expect(page.getByRole("radio", { name: /^News feed\s*Similar to Twitter/ })).toBeChecked();
});
