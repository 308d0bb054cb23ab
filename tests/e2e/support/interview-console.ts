import type { Locator, Page } from "@playwright/test";
import { region } from "./interview.ts";
import { expect } from "./test.ts";

export const privateArea = (interviewer: Page): Locator => region(interviewer, "Only interviewers see this");

export const openPrivateTab = (interviewer: Page, name: string): Promise<void> =>
  privateArea(interviewer).getByRole("tab", { name }).press("Enter");

export async function sendMessage(page: Page, text: string): Promise<void> {
  await page.getByLabel(/^Message (the candidate|your interviewer)$/).fill(text);
  await page.keyboard.press("Enter");
}

export async function writeNote(interviewer: Page, text: string): Promise<void> {
  await interviewer.getByLabel(/^Add a private note/).fill(text);
  await interviewer.keyboard.press("Enter");
  await openPrivateTab(interviewer, "Notes");
  await expect(privateArea(interviewer)).toContainText(text);
}
