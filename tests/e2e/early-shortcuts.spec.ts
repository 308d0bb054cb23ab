import type { Page } from "@playwright/test";
import { expect, test } from "./support/test.ts";

/**
 * Dispatches a key event as soon as an element enters the DOM, before it's painted. No real keystroke can arrive
 * earlier.
 */
async function pressOnRender(page: Page, selector: string, key: string): Promise<void> {
  await page.addInitScript(
    ({ selector: targetSelector, key: pressedKey }) => {
      const observer = new MutationObserver(() => {
        if (document.querySelector(targetSelector) === null) return;
        observer.disconnect();
        document.body.dispatchEvent(new KeyboardEvent("keydown", { key: pressedKey, bubbles: true, cancelable: true }));
      });
      observer.observe(document, { childList: true, subtree: true });
    },
    { selector, key },
  );
}

test("the template search shortcut works as soon as the field renders", async ({ page }) => {
  await pressOnRender(page, "input[type=search]", "/");
  await page.goto("/#/templates");
  await expect(page.getByRole("searchbox", { name: "Search templates" })).toBeFocused();
});

test("canvas shortcuts work as soon as the editor renders", async ({ page }) => {
  await pressOnRender(page, "[data-region=canvas]", "/");
  await page.goto("/");
  await page.getByRole("button", { name: /^Blank canvas/ }).click();
  await expect(page.getByRole("textbox", { name: "Quick add" })).toBeFocused();
});
