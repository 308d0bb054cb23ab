import type { Page } from "@playwright/test";
import { componentNode, loadSlider, openTemplate, savedIndicator } from "./support/editor.ts";
import { waitForRanges } from "./support/likely-ranges.ts";
import { expect, test } from "./support/test.ts";

test("screen readers announce each move of a component and a new answer, but not autosaves", async ({ page }) => {
  await openTemplate(page);
  await waitForRanges(page);
  await recordAnnouncements(page);
  await componentNode(page, "Redirect API").click();
  const announced: string[] = [];
  for (let count = 0; count < 5; count++) {
    await page.keyboard.press("ArrowRight");
    await expect.poll(() => readAnnouncements(page)).toHaveLength(count + 1);
    announced.push(...(await readAnnouncements(page)).slice(count));
  }
  expect(new Set(announced.map((text) => text.trim()))).toEqual(new Set(["Move Redirect API"]));
  await expect(savedIndicator(page)).toBeVisible();
  expect(await readAnnouncements(page)).toHaveLength(5);

  await page.keyboard.press("Control+S");
  await expect.poll(async () => (await readAnnouncements(page)).slice(5).join(" ")).toMatch(/Saved in this browser/);

  await loadSlider(page).press("PageUp");
  const overloads = async () => (await readAnnouncements(page)).filter((text) => text.includes("requests fail"));
  await expect.poll(overloads).toEqual([expect.stringMatching(/^[\d.]+% of requests fail\..*Redirect API/)]);
});

/** Records every text change in a live region, which a screen reader would announce. */
async function recordAnnouncements(page: Page): Promise<void> {
  await page.evaluate(() => {
    const messages: string[] = [];
    Object.assign(window, { announcements: messages });
    const last = new Map<Element, string>();
    const regions = () => document.querySelectorAll("[role=status], [role=alert], [aria-live]:not([aria-live=off])");
    for (const region of regions()) last.set(region, region.textContent);
    new MutationObserver(() => {
      for (const region of regions()) {
        const text = region.textContent;
        if (text !== (last.get(region) ?? "") && text.trim() !== "") messages.push(text);
        last.set(region, text);
      }
    }).observe(document.body, { childList: true, subtree: true, characterData: true });
  });
}

function readAnnouncements(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => (window as unknown as { readonly announcements: readonly string[] }).announcements);
}
