import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import { dropFile } from "./editor.ts";
import { button, region } from "./interview.ts";
import { expect } from "./test.ts";

/** "Short links" through all six phases, with a private note of an interviewer. */
export const recordingText = readFileSync(
  new URL("../../stored-designs/v1-short-links.plimsoll-interview.json", import.meta.url),
  "utf8",
);

export const timeline = (page: Page): Locator => page.getByRole("slider", { name: "Moment of the interview" });

/** Waits until the whole course is. */
export async function judged(page: Page): Promise<void> {
  await expect(page.locator("[aria-busy=false]").filter({ has: region(page, "Marks") })).toBeVisible({
    timeout: 60_000,
  });
}

export async function openRecording(page: Page, text: string | Buffer = recordingText): Promise<void> {
  await page.goto("/");
  await expect(button(page, "New design")).toBeVisible();
  await dropFile(page, "interview.plimsoll-interview.json", text);
  await judged(page);
}
