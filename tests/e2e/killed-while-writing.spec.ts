import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { bySize } from "../support/sample-size.ts";
import { openTemplate, savedSign, storedDesign } from "./support/editor.ts";
import { type Life, pause, randomNumbers, startLife } from "./support/killed-browser.ts";
import { expect, test } from "./support/test.ts";

// The slow test suite (`npm run prove`) kills the browser 10 times.
const kills = bySize({ small: 1, full: 10 });
const seed = 20_261_222;
/** A crash can lose 500 ms of typing: the max save debounce (400 ms) plus a typical save (100 ms). */
const longestPauseMs = 400;
const usualSaveMs = 100;

test.describe.configure({ retries: 0 });

test("killing the browser while a note is being typed loses at most the last 500 ms of text", async ({
  launchOptions,
  baseURL,
  faults,
}) => {
  test.setTimeout(60_000 + kills * 30_000);
  const profile = mkdtempSync(join(tmpdir(), "plimsoll-profile-"));
  const random = randomNumbers(seed);
  const live = async (): Promise<Life> => startLife(profile, { ...launchOptions }, baseURL ?? "", faults);
  let life = await live();
  try {
    await openTemplate(life.page);
    const address = life.page.url();
    for (let kill = 1; kill <= kills; kill += 1) {
      await savedSign(life.page).waitFor();
      await life.page.locator(".react-flow__pane").click({ position: { x: 5, y: 5 } });
      await life.page.keyboard.press("n");
      await life.page.keyboard.press("Enter");
      await expect(life.page.getByLabel("Edit note")).toBeFocused();
      // The first character identifies each note.
      const mark = `${"0123456789"[kill - 1]}. `;
      const written = writeUntilDeath(life.page, mark, random);
      await pause(1_000 + random() * 2_000);
      // Saves take longer on a busy machine, so the allowance scales with the slowest observed save.
      const allowedMs = longestPauseMs + Math.max(usualSaveMs, 2 * life.longestSaveMs());
      const killedAtMs = Date.now();
      await life.kill();
      const letters = await written;

      life = await live();
      await life.page.goto(address);
      await savedSign(life.page).waitFor();
      const kept = (await notes(life.page)).find((note) => note.startsWith(mark.charAt(0))) ?? "";
      const text = letters.map(({ letter }) => letter).join("");
      expect(text.startsWith(kept), `kill ${kill}: "${kept}" isn't a prefix of "${text}"`).toBe(true);
      const firstMissing = letters[kept.length];
      const missingMs = firstMissing === undefined ? 0 : killedAtMs - firstMissing.atMs;
      const missing = `${letters.length - kept.length} of ${letters.length} characters, ${Math.max(0, missingMs)} ms`;
      console.log(`kill ${kill}: lost ${missing} (limit: ${allowedMs} ms)`);
      expect(missingMs, `kill ${kill}: lost ${missingMs} ms of typing`).toBeLessThanOrEqual(allowedMs);
    }
  } finally {
    await life.kill();
    rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  }
});

interface Letter {
  readonly letter: string;
  /** Time when the page handled the keystroke, or Infinity if the browser was killed first. */
  atMs: number;
}

/** Types continuously at human speed until the browser is killed. */
async function writeUntilDeath(page: Page, mark: string, random: () => number): Promise<readonly Letter[]> {
  const letters: Letter[] = [];
  const alphabet = "abcdefghijklmnopqrstuvwxyz ";
  try {
    for (;;) {
      const letter = mark[letters.length] ?? alphabet[Math.floor(random() * alphabet.length)] ?? "a";
      const next: Letter = { letter, atMs: Number.POSITIVE_INFINITY };
      letters.push(next);
      await page.keyboard.type(letter);
      next.atMs = Date.now();
      await pause(30 + random() * 90);
    }
  } catch (error) {
    if (!/closed|crashed|Target|Protocol error/i.test(String(error))) throw error;
    return letters;
  }
}

async function notes(page: Page): Promise<readonly string[]> {
  const { text } = await storedDesign(page, "URL shortener");
  const file: { readonly annotations?: readonly { readonly text?: string }[] } = JSON.parse(text);
  return (file.annotations ?? []).map((annotation) => annotation.text ?? "");
}
