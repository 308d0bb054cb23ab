import type { Page } from "@playwright/test";

/** Waits until the Overview has its ranges, fixes, and questions. Polls rarely, to use little CPU. */
export async function waitForBackgroundResults(page: Page): Promise<void> {
  const isSettled = (): boolean =>
    document.querySelector('[aria-label="Key metrics"][data-ranges="true"]') !== null &&
    document.querySelector('[role="tabpanel"] [aria-busy="true"]') === null;
  while (!(await page.evaluate(isSettled))) await page.waitForTimeout(250);
}
