import type { Page } from "@playwright/test";
import { expect, test } from "./support/test.ts";

/**
 * Presses a key in the same moment in which something stands on the page, before it is painted: no machine is so slow, and no hand
 * so fast, that a key comes earlier.
 */
async function pressOnSight(page: Page, selector: string, key: string): Promise<void> {
  await page.addInitScript(
    ({ selector: wanted, key: pressed }) => {
      const observer = new MutationObserver(() => {
        if (document.querySelector(wanted) === null) return;
        observer.disconnect();
        document.body.dispatchEvent(new KeyboardEvent("keydown", { key: pressed, bubbles: true, cancelable: true }));
      });
      observer.observe(document, { childList: true, subtree: true });
    },
    { selector, key },
  );
}

test("the search of the templates answers its key as soon as it can be seen", async ({ page }) => {
  await pressOnSight(page, "input[type=search]", "/");
  await page.goto("/");
  await expect(page.getByRole("searchbox", { name: "Find a template" })).toBeFocused();
});

test("the editor answers the keys of the drawing as soon as it can be seen", async ({ page }) => {
  await pressOnSight(page, "[data-region=canvas]", "/");
  await page.goto("/");
  await page.getByRole("button", { name: "New design" }).click();
  await expect(page.getByRole("textbox", { name: "Type to draw" })).toBeFocused();
});
