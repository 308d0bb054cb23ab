import { expectAccessible } from "./support/accessibility.ts";
import { runCommand, storedDesign, utilization } from "./support/editor.ts";
import {
  button,
  finishInterview,
  goToPhase,
  pressButton,
  quickAdd,
  region,
  startInterview,
} from "./support/interview.ts";
import { waitForScores } from "./support/interview-review.ts";
import { expect, test } from "./support/test.ts";

test("an idle candidate gets a question, and sees the solution only after answering", async ({ page }) => {
  await page.clock.install();
  await startInterview(page);
  await goToPhase(page, "Design");
  await quickAdd(page, "Browsers -> api x1 -> postgres");
  await goToPhase(page, "Deep dive");
  await page.clock.fastForward("00:10");
  const card = region(page, "Follow-up question");
  await expect(card).toContainText("which component saturates first?");
  await expect(card).not.toContainText("× peak load");
  await expectAccessible(page, "a question");

  await page.keyboard.press("Shift+Q");
  await expect(card.getByRole("radio", { name: "API" })).toBeFocused();
  await page.keyboard.press("Space");
  await page.keyboard.press("Enter");
  await expect(card).toContainText(/Your answer: API\. Correct\..*API saturates at 0\.0\d+× peak load/);
  expect(await utilization(page, "API")).toBeNaN();
  await pressButton(card, "Explain");
  await pressButton(card, "Show on canvas");
  await expect.poll(() => utilization(page, "API")).toBeGreaterThan(100);
  await expectAccessible(page, "an answer");

  await page.keyboard.press("Shift+Q");
  await expect(card.getByLabel("Your estimate")).toBeFocused();
  expect(await utilization(page, "API")).toBeNaN();
  await page.keyboard.insertText("40k");
  await page.keyboard.press("Enter");
  await expect(card).toContainText(/within 5%/);
  await pressButton(card, "Close question");
  await expect(page.locator(".react-flow__node:focus")).toBeVisible();
});

test("a curveball applies until it ends, and its new requirements remain", { tag: "@prove" }, async ({ page }) => {
  await page.clock.install();
  await startInterview(page);
  await goToPhase(page, "Design");
  await quickAdd(page, "Browsers -> api x40 -> redis x20");
  await goToPhase(page, "Stress test");
  await page.clock.fastForward("00:10");
  const card = region(page, "Curveball");
  await expect(card).toContainText("A link appears on TV");
  expect(await utilization(page, "API")).toBeNaN();
  await pressButton(card, "I don't know");
  await expect.poll(() => utilization(page, "API")).toBeGreaterThan(400);
  await expect(card).toContainText("What would you change?");
  await expectAccessible(page, "a curve ball");

  await quickAdd(page, "api x80");
  await page.keyboard.press("Control+z");
  await expect.poll(() => utilization(page, "API")).toBeGreaterThan(400);
  await page.clock.fastForward("03:00");
  await quickAdd(page, "api x400");
  await expect(card).toContainText(/Recovered after [34] min/);
  await pressButton(card, "End curveball");
  await page.keyboard.press("Shift+R");
  await expect.poll(() => utilization(page, "API")).toBeLessThan(10);

  await runCommand(page, "Get a curveball");
  await expect(card).toContainText("the old URL must never be served again");
  await page.keyboard.press("Control+z");
  await expect.poll(() => utilization(page, "API")).toBeGreaterThan(40);
  await expect.poll(async () => (await storedDesign(page, "URL shortener")).text).toContain('"consistency": "strong"');
  await finishInterview(page);
  await waitForScores(page);
  await pressButton(page, /^Reliability/);
  await expect(button(page, /on TV.*minute \d+, recovered after [34] min/)).toBeVisible();
});
