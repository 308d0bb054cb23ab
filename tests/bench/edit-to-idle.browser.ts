import { readFileSync } from "node:fs";
import { expect, test } from "@playwright/test";
import { dropFile } from "../e2e/support/editor.ts";
import { waitForBackgroundResults } from "./support/background-results.ts";
import { compareEditors, readPeakMemory, readWhenIdle, startBrowserClock } from "./support/compare-editors.ts";
import { showRateField } from "./support/rate-field.ts";

// Types a rate with the Overview open, and counts the whole browser's CPU time from the keystroke.
// Each value is the mean of the first three edits after the design opens.

const cases = [
  { file: "food.plimsoll.json", journey: "Browse", rates: ["2100", "2300", "1800"], hasFixes: false },
  { file: "fediverse-server.line.txt", journey: "Reads", rates: ["950", "1000", "850"], hasFixes: true },
];

for (const { file, journey, rates, hasFixes } of cases) {
  const [name] = file.split(".");
  const content = readFileSync(new URL(`../support/realistic/designs/${file}`, import.meta.url));

  test(`typing a rate in ${name}`, async ({ browser }) => {
    const clock = await startBrowserClock(browser);
    await compareEditors(`${name}, browser CPU ms`, async (url) => {
      // Progress animations would add CPU time to the slower editor.
      const page = await browser.newPage({ reducedMotion: "reduce" });
      await page.addInitScript(() => localStorage.setItem("plimsoll.panes", '{"isRightFolded":false}'));
      await page.goto(url);
      await expect(page.getByRole("button", { name: "Blank canvas" })).toBeVisible();
      await dropFile(page, file, content);
      const field = await showRateField(page, journey);
      await waitForBackgroundResults(page);
      let fixesMs = 0;
      let idleMs = 0;
      for (const rate of rates) {
        await field.press("ControlOrMeta+a");
        const fixes = hasFixes ? page.evaluate(waitForNewFixes).then(clock) : null;
        const startMs = await readWhenIdle(page, clock);
        await page.keyboard.insertText(rate);
        // A cell of the traffic table applies its value on Enter.
        await page.keyboard.press("Enter");
        if (fixes !== null) fixesMs += (await fixes) - startMs;
        await waitForBackgroundResults(page);
        idleMs += (await readWhenIdle(page, clock)) - startMs;
      }
      const memory = await readPeakMemory(browser);
      await page.close();
      return {
        ...(hasFixes && { "edit to fixes": fixesMs / rates.length }),
        "edit to idle": idleMs / rates.length,
        ...memory,
      };
    });
  });
}

/** Runs in the page. An edit removes the list of fixes until the new ones are verified. */
function waitForNewFixes(): Promise<void> {
  const findList = () => document.querySelector('ul[aria-label="Fixes"]');
  const outdated = findList();
  return new Promise((resolve) => {
    new MutationObserver((_, observer) => {
      const list = findList();
      if (list === null || list === outdated) return;
      observer.disconnect();
      resolve();
    }).observe(document, { subtree: true, childList: true });
  });
}
