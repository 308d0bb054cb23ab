import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { bySize } from "../support/sample-size.ts";
import { openTemplate, savedSign, storedDesign } from "./support/editor.ts";
import { type Life, pause, randomNumbers, startLife } from "./support/killed-browser.ts";
import { expect, test } from "./support/test.ts";

// `npm run prove` kills the browser ten times.
const kills = bySize({ small: 1, full: 10 });
const seed = 20_261_222;
/** Letters of the last half second may be missing: the longest pause before a save, and a save of a tenth of a second. */
const longestPauseMs = 400;
const usualSaveMs = 100;

test.describe.configure({ retries: 0 });

test("a browser that is killed while a note is written loses the last half second of letters at most", async ({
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
      await expect(life.page.getByLabel("Words of the note")).toBeFocused();
      // Its first letter tells a note from the others.
      const mark = `${"0123456789"[kill - 1]}. `;
      const written = writeUntilDeath(life.page, mark, random);
      await pause(1_000 + random() * 2_000);
      // On a machine that is busy with other things a save takes longer, and nothing can be sooner than it.
      const allowedMs = longestPauseMs + Math.max(usualSaveMs, 2 * life.longestSaveMs());
      const killedAtMs = Date.now();
      await life.kill();
      const letters = await written;

      life = await live();
      await life.page.goto(address);
      await savedSign(life.page).waitFor();
      const kept = (await notes(life.page)).find((note) => note.startsWith(mark.charAt(0))) ?? "";
      const text = letters.map(({ letter }) => letter).join("");
      expect(text.startsWith(kept), `kill ${kill}: "${kept}" is not how "${text}" begins`).toBe(true);
      const firstMissing = letters[kept.length];
      const missingMs = firstMissing === undefined ? 0 : killedAtMs - firstMissing.atMs;
      const missing = `${letters.length - kept.length} of ${letters.length} letters, ${Math.max(0, missingMs)} ms`;
      console.log(`kill ${kill}: ${missing} are missing, ${allowedMs} ms may be`);
      expect(missingMs, `kill ${kill}: letters of ${missingMs} ms are missing`).toBeLessThanOrEqual(allowedMs);
    }
  } finally {
    await life.kill();
    rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  }
});

interface Letter {
  readonly letter: string;
  /** When the page had taken it; infinite when it died first. */
  atMs: number;
}

/** Writes as fast as people do, without a stop. */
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
