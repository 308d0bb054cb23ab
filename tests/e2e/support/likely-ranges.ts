import type { Page } from "@playwright/test";
import { expect } from "./test.ts";

export function waitForRanges(page: Page): Promise<void> {
  return expect(page.locator('[aria-label="Key metrics"]')).toHaveAttribute("data-ranges", "true", { timeout: 30_000 });
}
