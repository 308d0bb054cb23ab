import type { Page } from "@playwright/test";
import { expectAccessible } from "./support/accessibility.ts";
import { dumpStorage } from "./support/dump-storage.ts";
import {
  captureDownload,
  componentNode,
  designName,
  dropFile,
  runCommandWhenAnalyzed,
  utilization,
} from "./support/editor.ts";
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

const prompt = "Design a parking garage. Drivers find 900 spots per second and reserve 864k spots per day.";

async function copyForAiReview(page: Page): Promise<string> {
  await waitForScores(page);
  await page.bringToFront();
  await pressButton(page, "Copy for AI review");
  await expect(page.getByText(/^Copied without private notes/).first()).toBeVisible();
  return page.evaluate(() => navigator.clipboard.readText());
}

test("an interviewer sets a prompt's traffic, and draws before the second window opens", async ({ page, context }) => {
  await page.goto("/#/practise/");
  await page.getByLabel("Your own prompt").fill(prompt);
  await page.getByLabel("Rate of Drivers find spots (guessed)").fill("90k");
  await expect(page.getByLabel("Rate of Reserve spots (guessed)")).toHaveValue("10");
  await pressButton(page, "Reserve spots");
  await page.getByLabel("Journey name").fill("Check in a car");
  await expectAccessible(page, "the traffic table");
  await pressButton(page, "Interview someone");
  await pressButton(page, "Start as interviewer");
  await expect(button(page, /^Open the candidate/)).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("banner").getByText("Mid", { exact: true })).toBeVisible();
  await quickAdd(page, "Drivers -> lb");
  await expect(button(page, "Paused")).toBeVisible();

  await pressButton(page, "Invite");
  const opened = context.waitForEvent("page");
  await pressButton(page, /^Open the candidate/);
  const candidate = await opened;
  await page.keyboard.press("Escape");
  await expect(componentNode(candidate, "Load balancer")).toBeVisible({ timeout: 40_000 });
  await expect(button(page, "Paused")).toBeHidden();
  await quickAdd(candidate, "Load balancer -> api -> postgres");
  await goToPhase(page, "Design");
  await expect.poll(() => utilization(page, "PostgreSQL")).toBeGreaterThan(100);
  await finishInterview(page);
  expect(await copyForAiReview(page)).toMatch(
    /Parking garage.*journey Check in a car: from Drivers, writes.*PostgreSQL needs 3.6×/s,
  );
  await expect(page.getByText("Reference", { exact: true })).toHaveCount(0);
});

test("a remote candidate sees the early drawing, and gets the rates after Scope", async ({ page, browser }) => {
  await page.goto("/#/practise/");
  await page.getByLabel("Your own prompt").fill(prompt);
  await pressButton(page, "Interview someone");
  await page.getByLabel("Your name").fill("Interviewer");
  await button(page, "Start and invite by link").click();
  await expect(button(page, "Close room")).toBeVisible();
  const link = await page.getByLabel("Candidate link").inputValue();
  await page.keyboard.press("Escape");
  await quickAdd(page, "Drivers -> lb");
  await expect(componentNode(page, "Load balancer")).toBeVisible();
  // Without its session storage, the tab is like a new one.
  await page.evaluate(() => sessionStorage.clear());
  await page.reload();
  const candidate = await browser.newPage();
  await candidate.goto(link);
  await candidate.getByLabel("Your name").fill("Candidate");
  await candidate.keyboard.press("Enter");
  await expect(componentNode(candidate, "Load balancer")).toBeVisible({ timeout: 40_000 });
  expect(await dumpStorage(candidate)).not.toMatch(/ratePerSecond|at peak/);
  await goToPhase(page, "Design");
  await expect(currentPhase(candidate)).toContainText("Design");
  await expect.poll(() => dumpStorage(candidate)).toContain("ratePerSecond");
  await quickAdd(candidate, "Load balancer -> api -> postgres");
  await finishInterview(candidate);
  expect(await copyForAiReview(page)).toContain("“Drivers find spots” requests succeed | Met");
  await showView(page, "Summary");
  await region(page, "Results").getByRole("radio", { name: "Senior" }).press("Space");
  const results = region(candidate, "Results");
  await expect(results).toBeVisible({ timeout: 40_000 });
  await expect(results).not.toContainText("Senior");
  await pressButton(page, "Share full question");
  await expect(results).toContainText("Level given by Interviewer: Senior", { timeout: 40_000 });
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
  expect(await copyForAiReview(candidate)).toMatch(/Diagram \d+ of \d+/);
  await pressButton(candidate, "Export");
  const returned = await captureDownload(candidate, () => pressButton(candidate, "Download recording"));
  await candidate.close();

  await openRecording(page, returned.bytes);
  await expect(button(page, "Try this question")).toBeVisible();
  await showView(page, "Summary");
  await expect(region(page, "Results").getByRole("radio", { name: "Senior" })).toBeVisible();
  await showView(page, "Reference");
  await expect(page.getByText("Cassandra").filter({ visible: true }).first()).toBeVisible();
});
