import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { root } from "../../scripts/lib/processes.mjs";
import { expect } from "../e2e/support/test.ts";

// The npm package ships every image in both the docs and the editor, and has a size limit.
const maxImageBytes = 45_000;
const quality = 40;
/** Pages show an image at about 800 px. */
const imageWidth = 1152;

/** Saves the window as `docs/images/NAME.webp`. Call it after the results that the image should show are visible. */
export async function saveScreenshot(page: Page, name: string): Promise<void> {
  await page.mouse.move(0, 0);
  await expect(page.locator("[role=progressbar], [aria-busy=true]")).toHaveCount(0);
  await page.evaluate(() => document.fonts.ready.then(() => undefined));
  // Playwright's own screenshots are PNG or JPEG.
  const devTools = await page.context().newCDPSession(page);
  const { width, height } = await page.evaluate(() => ({ width: innerWidth, height: innerHeight }));
  const clip = { x: 0, y: 0, width, height, scale: Math.min(1, imageWidth / width) };
  const { data } = await devTools.send("Page.captureScreenshot", { format: "webp", quality, clip });
  const image = Buffer.from(data, "base64");
  writeFileSync(join(root, "docs/images", `${name}.webp`), image);
  expect.soft(image.length, `bytes in ${name}`).toBeLessThanOrEqual(maxImageBytes);
}
