import type { Page } from "@playwright/test";
import { expectAccessible } from "./support/accessibility.ts";
import { captureDownload, designName, dropFile, runCommandWhenAnalyzed, utilization } from "./support/editor.ts";
import {
  button,
  currentPhase,
  finishInterview,
  goToPhase,
  pressButton,
  quickAdd,
  region,
} from "./support/interview.ts";
import { openRecording, showView, waitForScores } from "./support/interview-review.ts";
import { expect, test } from "./support/test.ts";

test.describe.configure({ timeout: 120_000 });
test.use({ permissions: ["clipboard-read", "clipboard-write"] });

const prompt = "Design a parking garage. Drivers reserve a spot.";

async function listFeatures(page: Page, ...features: readonly string[]): Promise<void> {
  await page.locator("[data-id=scope-requirements]").dblclick();
  await expect(page.getByRole("textbox", { name: "Edit text" })).toBeFocused();
  for (const feature of features) {
    await page.keyboard.insertText(feature);
    await page.keyboard.press("Enter");
  }
  await page.keyboard.press("Escape");
}

async function copyForAiReview(page: Page): Promise<string> {
  await waitForScores(page);
  await page.bringToFront();
  await pressButton(page, "Copy for AI review");
  await expect(page.getByText(/^Copied without private notes/).first()).toBeVisible();
  return page.evaluate(() => navigator.clipboard.readText());
}

test("an interviewer starts with their own prompt in four actions", async ({ page, context }) => {
  await page.goto("/#/practice");
  await pressButton(page, "Practice an interview");
  await expect(button(page, "Interview someone")).toBeVisible();
  await page.getByLabel("Your own prompt").fill(prompt);
  await pressButton(page, "Interview someone");
  await pressButton(page, "Start as interviewer");
  await expect(currentPhase(page)).toContainText("Scope");
  await expect(page.getByRole("banner").getByText("Mid", { exact: true })).toBeVisible();

  const opened = context.waitForEvent("page");
  await pressButton(page, /^Open the candidate/);
  const candidate = await opened;
  await page.keyboard.press("Escape");
  await expect(page.getByRole("tablist", { name: "Console" }).getByRole("tab").first()).toHaveText("Risks");
  await listFeatures(candidate, "Drivers can find a spot", "Check in a car");
  await candidate.getByLabel("Peak requests per second").fill("9k");
  await expectAccessible(candidate, "a question about a journey");
  await pressButton(candidate, "Reads");
  await expect(region(page, "Conversation")).toContainText("Check in a car: does that read or write data?");
  await pressButton(page, "Writes");
  await candidate.getByLabel("Change an answer").selectOption({ label: "Find a spot" });
  await candidate.getByLabel("Peak requests per second").fill("90k");
  await pressButton(candidate, "Reads");
  await quickAdd(candidate, "Users -> lb -> api -> postgres");
  await expect.poll(() => utilization(page, "PostgreSQL")).toBeGreaterThan(100);
  await finishInterview(page);
  expect(await copyForAiReview(page)).toMatch(
    /Parking garage.*journey Check in a car: from Users, writes.*PostgreSQL needs 3.6×/s,
  );
  await expect(page.getByText("Reference", { exact: true })).toHaveCount(0);
});

test("a remote candidate defines the journeys of a prompt", async ({ page, browser }) => {
  await page.goto("/#/practise/");
  await page.getByLabel("Your own prompt").fill(prompt);
  await pressButton(page, "Interview someone");
  await page.getByLabel("Your name").fill("Interviewer");
  await button(page, "Start and invite by link").click();
  await expect(button(page, "Close room")).toBeVisible();
  const candidate = await browser.newPage();
  await candidate.goto(await page.getByLabel("Candidate link").inputValue());
  await page.keyboard.press("Escape");
  await candidate.getByLabel("Your name").fill("Candidate");
  await candidate.keyboard.press("Enter");
  await listFeatures(candidate, "Find a spot");
  await pressButton(candidate, "Reads");
  await goToPhase(page, "Design");
  await expect(currentPhase(candidate)).toContainText("Design");
  await quickAdd(candidate, "Users -> lb -> api -> postgres");
  await finishInterview(candidate);
  expect(await copyForAiReview(page)).toContain('"Find a spot" requests succeed | Met');
  const level = candidate.getByRole("heading", { name: /^Level reached/ });
  await expect(level).toContainText("Not shared");
  await pressButton(page, "Share full question");
  await expect(level).toContainText(/junior|mid/i);
  await candidate.close();
});

test("a design becomes a take-home question without its answers", async ({ page, browser, baseURL }) => {
  await page.goto("/");
  await pressButton(page, /^Blank canvas/);
  await expect(designName(page)).toBeVisible();
  await quickAdd(page, "Users reads 900/s writes 100/s -> lb -> api -> cassandra");
  await expect.poll(() => utilization(page, "Cassandra")).toBeGreaterThan(0);
  const full = await captureDownload(page, () => runCommandWhenAnalyzed(page, "Save as interview question"));
  await expect(page.getByText(/To start an interview, drop the file/).first()).toBeVisible();
  await dropFile(page, full.name, full.bytes);
  await pressButton(page, "Interview someone");
  const copy = await captureDownload(page, () => pressButton(page, "Download candidate's copy"));
  expect(copy.bytes.toString()).not.toMatch(/cassandra/i);

  const candidate = await browser.newPage({ baseURL: baseURL ?? "" });
  await candidate.goto("/");
  await expect(button(candidate, /^Blank canvas/)).toBeVisible();
  await dropFile(candidate, copy.name, copy.bytes);
  await pressButton(candidate.getByRole("dialog"), "Start");
  await goToPhase(candidate, "Design");
  await quickAdd(candidate, "Users -> lb -> api -> postgres");
  await finishInterview(candidate);
  await expect(candidate.getByText(/send the recording to your interviewer/)).toBeVisible();
  expect(await copyForAiReview(candidate)).toContain("Level reached: Not shared");
  await pressButton(candidate, "Export");
  const returned = await captureDownload(candidate, () => pressButton(candidate, "Download recording"));
  await candidate.close();

  await openRecording(page, returned.bytes);
  await expect(button(page, "Try this question")).toBeVisible();
  await showView(page, "Summary");
  await expect(page.getByRole("region", { name: "Level reached" })).not.toContainText(/\byou|Not shared/i);
  await showView(page, "Reference");
  await expect(page.getByText("Cassandra").filter({ visible: true }).first()).toBeVisible();
});
