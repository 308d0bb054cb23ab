import type { Locator, Page } from "@playwright/test";
import { shortLinksRecording } from "../../support/interview/short-links-recording.ts";
import { dropFile } from "./editor.ts";
import { button, region } from "./interview.ts";
import { expect } from "./test.ts";

/** A recorded URL shortener interview with all six phases and a private interviewer note. */
export const recordingText = shortLinksRecording;

export const timeline = (page: Page): Locator => page.getByRole("slider", { name: "Playback position" });

export const showView = (page: Page, name: "Summary" | "Reference" | "Conversation" | "Replay"): Promise<void> =>
  page.getByRole("group", { name: "View" }).getByRole("radio", { name }).press("Space");

/** Switches from the review's summary to its replay, and waits for the evaluation. */
export async function waitForScores(page: Page): Promise<void> {
  await showView(page, "Replay");
  await expect(
    page.locator("[aria-busy=false]").filter({ has: page.getByRole("group", { name: "Diagram" }) }),
  ).toBeVisible({
    timeout: 60_000,
  });
}

export async function openRecording(page: Page, text: string | Buffer = recordingText): Promise<void> {
  await page.goto("/");
  await expect(button(page, /^Blank canvas/)).toBeVisible();
  await dropFile(page, "interview.plimsoll-interview.json", text);
  await waitForScores(page);
}

/** The score of one area of the review's summary, such as "2 of 3" or "Skipped". */
export const areaScore = (page: Page, area: string): Locator =>
  region(page, "Results").getByRole("listitem").filter({ hasText: area }).locator("strong");
