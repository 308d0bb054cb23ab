import { expectNoBarriers } from "./support/barriers.ts";
import { loadDial, part, storedDesign, utilization } from "./support/editor.ts";
import {
  beginInterview,
  button,
  chooseQuestion,
  clock,
  drawLine,
  finish,
  goToPhase,
  press,
  region,
} from "./support/interview.ts";
import { expect, test } from "./support/test.ts";

test("a candidate asks questions, estimates, and draws with metrics hidden, then gets an evaluation", async ({
  page,
}) => {
  const stored = async () => (await storedDesign(page, "URL shortener")).text;
  await chooseQuestion(page);
  await expectNoBarriers(page, "the question picker", "dialog");
  await press(page, "Start");
  await expect(part(page, "Browsers")).toBeVisible();
  await press(page, "Load");
  await press(page, "Budget");
  await page.keyboard.insertText("No limit");
  await page.keyboard.press("Enter");
  await expect.poll(stored).toMatch(/clicks 10 per day.*No limit/s);
  expect(await stored()).not.toMatch(/ratePerSecond|latencyTargets/);

  await press(page, "Next: Estimate");
  await page.getByLabel("Peak redirects per second").fill("35k");
  await press(page, "Compare");
  await expect(region(page, "Estimates")).toContainText(/within 1%/);
  await expect.poll(stored).toContain('"ratePerSecond": 34722');

  await press(page, "Next: Design");
  await drawLine(page, "Browsers -> api x1 -> postgres");
  await expect(region(page, "Interview")).toContainText("Follow a link: connected");
  await page.keyboard.press("=");
  await expect(page.getByText("Press Shift+R to show them").first()).toBeVisible();
  expect(await utilization(page, "API")).toBeNaN();
  await expect(loadDial(page)).toBeHidden();
  await expectNoBarriers(page, "the interview toolbar and prompt card");

  await page.keyboard.press("Shift+R");
  await expect(region(page, "Evaluation")).toContainText(/Load limit: 0\.0\d+× peak/);
  await expect.poll(() => utilization(page, "API")).toBeGreaterThan(100);
  await finish(page);
  const missing = region(page, "Unmet requirements");
  await expect(button(missing, /^Not met: Clicks are counted asynchronously/)).toBeVisible();
  expect(await missing.getByRole("listitem").count()).toBeLessThanOrEqual(5);
  await expect(button(page, /^Communication no suggested score/)).toBeVisible();
});

test("the interview timer counts past the phase limit, and resumes after a reload", async ({ page }) => {
  await page.clock.install();
  await beginInterview(page);
  await goToPhase(page, "Design");
  await page.clock.fastForward("13:00");
  const usedUp = page.getByText("Time is up for the high-level design.");
  await expect(usedUp.first()).toBeVisible();
  await page.clock.fastForward("30:00");
  await expect(clock(page)).toHaveText("Design · 43 of 13 min");
  await press(page, "Pause timer");
  await page.clock.fastForward("01:00:00");
  await press(page, "Resume timer");
  await goToPhase(page, "Estimate");
  await page.clock.fastForward("02:00");
  await expect(clock(page)).toHaveText("Estimate · 2 of 4 min");
  await goToPhase(page, "Design");
  await page.clock.fastForward("01:00");
  await expect(clock(page)).toHaveText("Design · 44 of 13 min");
  await expect(usedUp).toHaveCount(0);
  await drawLine(page, "Browsers -> api");
  await expect.poll(async () => (await storedDesign(page, "URL shortener")).nodeCount).toBe(2);
  await page.reload();
  await expect(clock(page)).toHaveText("Design · 44 of 13 min");
  await expect(loadDial(page)).toBeHidden();
});
