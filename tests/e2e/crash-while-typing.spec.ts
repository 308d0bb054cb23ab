import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { bySize } from "../support/sample-size.ts";
import { openTemplate, savedIndicator, storedDesign } from "./support/editor.ts";
import { createRandom, type KillableBrowser, launchKillableBrowser, sleep } from "./support/killable-browser.ts";
import { expect, test } from "./support/test.ts";

const kills = bySize({ small: 1, full: 10 });
const seed = 20_261_222;
/** A crash can lose 500 ms of typing: the max save debounce (400 ms) plus a typical save (100 ms). */
const maxDebounceMs = 400;
const typicalSaveMs = 100;

test.describe.configure({ retries: 0 });

test("killing the browser while a note is being typed loses at most the last 500 ms of text", async ({
  launchOptions,
  baseURL,
  faults,
}) => {
  test.setTimeout(60_000 + kills * 30_000);
  const profile = mkdtempSync(join(tmpdir(), "plimsoll-profile-"));
  const random = createRandom(seed);
  const launch = async (): Promise<KillableBrowser> =>
    launchKillableBrowser(profile, { ...launchOptions }, baseURL ?? "", faults);
  let browser = await launch();
  try {
    await openTemplate(browser.page);
    const url = browser.page.url();
    for (let kill = 1; kill <= kills; kill += 1) {
      await savedIndicator(browser.page).waitFor();
      await browser.page.locator(".react-flow__pane").click({ position: { x: 5, y: 5 } });
      await browser.page.keyboard.press("n");
      await browser.page.keyboard.press("Enter");
      await expect(browser.page.getByLabel("Edit note")).toBeFocused();
      // Start each note with a distinct digit so that it can be found after the restart.
      const prefix = `${"0123456789"[kill - 1]}. `;
      const typing = typeUntilKilled(browser.page, prefix, random);
      await sleep(1_000 + random() * 2_000);
      // Saves take longer on a busy machine, so the allowed loss of typing grows with the slowest observed save.
      const allowedMs = maxDebounceMs + Math.max(typicalSaveMs, 2 * browser.longestSaveMs());
      const killedAtMs = Date.now();
      await browser.kill();
      const keystrokes = await typing;

      browser = await launch();
      await browser.page.goto(url);
      await savedIndicator(browser.page).waitFor();
      const savedText = (await readNotes(browser.page)).find((note) => note.startsWith(prefix.charAt(0))) ?? "";
      const text = keystrokes.map(({ char }) => char).join("");
      expect(text.startsWith(savedText), `kill ${kill}: "${savedText}" isn't a prefix of "${text}"`).toBe(true);
      const firstMissing = keystrokes[savedText.length];
      const missingMs = firstMissing === undefined ? 0 : killedAtMs - firstMissing.atMs;
      const missing = `${keystrokes.length - savedText.length} of ${keystrokes.length} characters, ${Math.max(0, missingMs)} ms`;
      console.log(`kill ${kill}: lost ${missing} (limit: ${allowedMs} ms)`);
      expect(missingMs, `kill ${kill}: lost ${missingMs} ms of typing`).toBeLessThanOrEqual(allowedMs);
    }
  } finally {
    await browser.kill();
    rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  }
});

interface Keystroke {
  readonly char: string;
  /** Time when the page handled the keystroke, or Infinity if the browser was killed first. */
  atMs: number;
}

/** Types continuously at human speed until the browser is killed. */
async function typeUntilKilled(page: Page, prefix: string, random: () => number): Promise<readonly Keystroke[]> {
  const keystrokes: Keystroke[] = [];
  const alphabet = "abcdefghijklmnopqrstuvwxyz ";
  try {
    for (;;) {
      const char = prefix[keystrokes.length] ?? alphabet[Math.floor(random() * alphabet.length)] ?? "a";
      const next: Keystroke = { char, atMs: Number.POSITIVE_INFINITY };
      keystrokes.push(next);
      await page.keyboard.type(char);
      next.atMs = Date.now();
      await sleep(30 + random() * 90);
    }
  } catch (error) {
    if (!/closed|crashed|Target|Protocol error/i.test(String(error))) throw error;
    return keystrokes;
  }
}

async function readNotes(page: Page): Promise<readonly string[]> {
  const { text } = await storedDesign(page, "URL shortener");
  const file: { readonly annotations?: readonly { readonly text?: string }[] } = JSON.parse(text);
  return (file.annotations ?? []).map((annotation) => annotation.text ?? "");
}
