import { type BrowserContext, expect, test } from "@playwright/test";
import { compareEditors, readWhenIdle, startMainThreadClock } from "./support/compare-editors.ts";

test("opening a new design", ({ browser }) =>
  compareEditors("Startup", async (url) => {
    const context = await browser.newContext({ baseURL: url, storageState: { cookies: [], origins: [] } });
    const [cold, warm] = [await openNewDesign(context), await openNewDesign(context)];
    await context.close();
    return {
      "empty cache, from navigation, main-thread ms": cold.totalMs,
      "empty cache, from the click, main-thread ms": cold.clickMs,
      "warm cache, from navigation, main-thread ms": warm.totalMs,
      "warm cache, from the click, main-thread ms": warm.clickMs,
      "download, kB": cold.bytes / 1000,
    };
  }));

/** The size of the first load before the editor had a text pane. Load new code on demand to stay below it. */
const maxDownloadBytes = 1_221_556;

test("the download size of the home page and the editor", async ({ browser }) => {
  const context = await browser.newContext({ storageState: { cookies: [], origins: [] } });
  const { bytes } = await openNewDesign(context);
  await context.close();
  console.log(`\nFirst load: ${bytes} bytes (limit: ${maxDownloadBytes})`);
  expect(bytes).toBeLessThanOrEqual(maxDownloadBytes);
});

async function openNewDesign(context: BrowserContext) {
  const page = await context.newPage();
  const urls = new Set<string>();
  page.on("response", (response) => urls.add(response.url()));
  const editor = page.waitForResponse(/\/editor-screen-[^/]*\.js$/);
  const clock = await startMainThreadClock(page);
  await page.goto("/", { waitUntil: "networkidle" });
  await editor;
  // Locating the button after the clock is read would add 10% to the time of the click.
  const blank = page.getByRole("button", { name: "Blank canvas" });
  await readWhenIdle(page, clock);
  await blank.scrollIntoViewIfNeeded();
  const button = await blank.boundingBox();
  if (button === null) throw new Error('The "Blank canvas" button is missing');
  const homeMs = await readWhenIdle(page, clock);
  await page.mouse.click(button.x + button.width / 2, button.y + button.height / 2);
  await expect(page.locator(".react-flow__pane")).toBeVisible();
  const totalMs = await readWhenIdle(page, clock);
  await page.close();

  let bytes = 0;
  // Design previews have blob URLs, and aren't downloads.
  for (const url of [...urls].filter((each) => each.startsWith("http"))) {
    const response = await context.request.head(url, { headers: { "Accept-Encoding": "br" } });
    bytes += Number(response.headers()["content-length"]);
  }
  return { totalMs, clickMs: totalMs - homeMs, bytes };
}
