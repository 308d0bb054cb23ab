import type { Page } from "@playwright/test";
import { expect } from "./test.ts";

/** Undoes every edit by keyboard. */
export async function undoAll(page: Page): Promise<void> {
  const undo = page.getByRole("button", { name: /^Undo: / });
  for (let step = 0; step < 60 && (await undo.count()) > 0; step += 1) await page.keyboard.press("ControlOrMeta+z");
  await expect(undo).toHaveCount(0);
}

/** Empties a design that started blank, which is much cheaper than opening another. The viewport stays where it is. */
export async function clearDesign(page: Page): Promise<void> {
  await page.keyboard.press("Escape");
  await page.evaluate(() => document.activeElement instanceof HTMLElement && document.activeElement.blur());
  await undoAll(page);
  await expect(page.locator(".react-flow__node")).toHaveCount(0);
}
