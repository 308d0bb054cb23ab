import { readFileSync } from "node:fs";
import { type Browser, expect, test } from "@playwright/test";
import { dropFile } from "../e2e/support/editor.ts";
import { compareEditors, readWhenIdle, startMainThreadClock } from "./support/compare-editors.ts";

const billing = readFileSync(new URL("../support/realistic/billing-31-final.plimsoll.json", import.meta.url));
const lines = ["auditors 20/s -> audit api x3 -> audit db", "audit api -> memcached 90% hit rate"];
/** About 70 words per minute, with a pause after each line. */
const pace = { keyMs: 170, lineMs: 1000 };

test("a keystroke in the text pane", ({ browser }) =>
  compareEditors("text pane, main-thread ms per keystroke", (url) => measureTyping(browser, url)));

async function measureTyping(browser: Browser, url: string) {
  const page = await browser.newPage();
  await page.goto(url);
  await expect(page.getByRole("button", { name: "Blank canvas" })).toBeVisible();
  await dropFile(page, "billing.plimsoll.json", billing);
  await expect(page.locator(".react-flow__node").first()).toBeVisible();
  await page.keyboard.press("ControlOrMeta+e");
  await expect(page.getByRole("textbox", { name: "Design text" })).toContainText(/\w/, { timeout: 60_000 });
  await page.getByRole("textbox", { name: "Design text" }).press("ControlOrMeta+End");
  const clock = await startMainThreadClock(page);
  const startMs = await readWhenIdle(page, clock);

  // A keystroke's cost is all main-thread work until the next one.
  const costsMs: number[] = [];
  let lastMs = startMs;
  for (const char of `\n${lines.join("\n")}`) {
    await Promise.all([page.keyboard.type(char), page.waitForTimeout(char === "\n" ? pace.lineMs : pace.keyMs)]);
    const nowMs = await clock();
    costsMs.push(nowMs - lastMs);
    lastMs = nowMs;
  }
  const meanMs = ((await readWhenIdle(page, clock)) - startMs) / costsMs.length;
  const medianMs = costsMs.toSorted((a, b) => a - b)[costsMs.length >> 1] ?? Number.NaN;
  await expect(page.locator(".react-flow__node", { hasText: "Memcached" })).toBeAttached();
  await page.close();
  return { median: medianMs, "mean, with deferred work": meanMs };
}
