import { readFileSync } from "node:fs";
import { type Browser, expect, test } from "@playwright/test";
import { dropFile, loadSlider } from "../e2e/support/editor.ts";
import { compareEditors, readWhenIdle, startBrowserClock } from "./support/compare-editors.ts";
import { linkedSystemsFile } from "./support/linked-systems.ts";
import { showRateField } from "./support/rate-field.ts";

// Measures elapsed time from an input event until all four tiles have their final values, so it needs a quiet machine.

const food = readFileSync(new URL("../support/realistic/designs/food.plimsoll.json", import.meta.url));
const billing = readFileSync(new URL("../support/io/export-inputs/billing-31-final.plimsoll.json", import.meta.url));
const rates = ["2100", "2300", "1800", "2200", "1900"];

test("opening and editing a realistic design", async ({ browser }) => {
  await compareEditors("food, ms until the tiles update", async (url) => {
    const { page, timeToTiles, timeSlider } = await openHome(browser, url);
    const openingMs = await timeToTiles(() => dropFile(page, "food.plimsoll.json", food));
    const typingMs: number[] = [];
    const field = await showRateField(page, "Browse");
    for (const rate of rates) {
      await field.focus();
      await page.keyboard.press("ControlOrMeta+a");
      // A cell of the traffic table applies its value on Enter.
      const type = () => page.keyboard.insertText(rate).then(() => page.keyboard.press("Enter"));
      typingMs.push(await timeToTiles(type));
    }
    const slider = await timeSlider("ArrowLeft");
    await page.close();
    return { "opening the file": openingMs, "typing a rate": median(typingMs), ...slider };
  });
});

test("the load slider of a reviewed design", async ({ browser }) => {
  await compareEditors("billing, ms until the tiles update", async (url) => {
    const { page, timeToTiles } = await openHome(browser, url);
    await timeToTiles(() => dropFile(page, "billing.plimsoll.json", billing));
    await loadSlider(page).focus();
    const stepMs: number[] = [];
    // This design's tiles change again after about a second, so time their first update.
    for (let step = 0; step < 5; step++)
      stepMs.push(await timeToTiles(() => page.keyboard.press("ArrowLeft"), Math.min));
    await page.close();
    return { "median load slider step": median(stepMs) };
  });
});

test("the load slider of a large design", async ({ browser }) => {
  await compareEditors("300 components, ms until the tiles update", async (url) => {
    const { page, timeToTiles, timeSlider } = await openHome(browser, url);
    const openingMs = await timeToTiles(() => dropFile(page, "large.plimsoll.json", linkedSystemsFile(300)));
    // At lower loads, this design's tiles round to the same text.
    const slider = await timeSlider("ArrowRight");
    await page.close();
    return { "opening the file": openingMs, ...slider };
  });
});

function median(values: readonly number[]): number {
  return values.toSorted((first, second) => first - second)[values.length >> 1] ?? Number.NaN;
}

/** Opens the home page as a first-time visitor. */
async function openHome(browser: Browser, url: string) {
  const clock = await startBrowserClock(browser);
  const page = await browser.newPage();
  await page.addInitScript(markInputsAndTiles);
  await page.goto(url);
  await expect(page.getByRole("button", { name: "Blank canvas" })).toBeVisible();
  await readWhenIdle(page, clock);

  async function timeToTiles(act: () => Promise<void>, pick = Math.max): Promise<number> {
    await page.evaluate(() => performance.clearMarks());
    await act();
    const marks = (name: string) =>
      page.evaluate((name) => performance.getEntriesByName(name).map(({ startTime }) => startTime), name);
    const marksWhenIdle = () => readWhenIdle(page, clock).then(() => marks("tiles"));
    await expect.poll(marksWhenIdle, { timeout: 120_000 }).not.toEqual([]);
    return pick(...(await marks("tiles"))) - Math.min(...(await marks("action")));
  }

  async function timeSlider(key: string): Promise<Record<string, number>> {
    await loadSlider(page).focus();
    const timeSteps = (count: number) =>
      timeToTiles(async () => {
        for (let step = 0; step < count; step++) await page.keyboard.press(key, { delay: 30 });
      });
    return { "one load slider step": await timeSteps(1), "eight steps in a row": await timeSteps(8) };
  }

  return { page, timeToTiles, timeSlider };
}

function markInputsAndTiles(): void {
  localStorage.setItem("plimsoll.panes", JSON.stringify({ isRightFolded: false }));
  for (const type of ["drop", "input", "keydown"]) addEventListener(type, () => performance.mark("action"), true);
  let shown = "";
  new MutationObserver(() => {
    // Likely ranges arrive later, and can reword the status of an SLO. Read only the values and the headroom.
    // A small step can leave those as they were, but the answer's title has the load, and updates with them.
    const spans = document.querySelectorAll(
      '[aria-label="Key metrics"] :is([translate], li:first-child button > :last-child), [aria-label="Answer"] h3',
    );
    const text = [...spans].map(({ textContent }) => textContent).join();
    if (text !== shown && !text.includes("Computing")) performance.mark("tiles");
    shown = text;
  }).observe(document, { subtree: true, childList: true, characterData: true });
}
