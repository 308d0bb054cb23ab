import type { Locator, Page } from "@playwright/test";
import { expectAccessible } from "./support/accessibility.ts";
import { confirmPaths } from "./support/confirm-paths.ts";
import { componentNode, loadSlider, storedDesign, utilization } from "./support/editor.ts";
import {
  askClarifyingQuestion,
  button,
  chooseQuestion,
  currentPhase,
  finishInterview,
  goToPhase,
  pressButton,
  quickAdd,
  region,
  revealMetrics,
  showAnswersAfterEachStep,
  startInterview,
} from "./support/interview.ts";
import { waitForScores } from "./support/interview-review.ts";
import { expect, test } from "./support/test.ts";

test.describe.configure({ timeout: 120_000 });

const journeys = [
  { name: "View the seat map", latency: "200 ms", availability: "99.9%", consistency: "Eventual" },
  { name: "Hold seats", latency: "300 ms", availability: "99.9%", consistency: "Strong" },
  { name: "Pay for held seats", latency: "4 s", availability: "99.5%", consistency: "Strong" },
];

const level = (page: Page): Locator => region(page, "Level reached").getByRole("heading", { level: 2 });

async function design(
  page: Page,
  entity: string,
  endpoints: readonly string[],
  lines: readonly string[],
): Promise<void> {
  await goToPhase(page, "Entities");
  await page.getByLabel("New entity").fill(`${entity}: id`);
  await pressButton(page, "Add");
  await pressButton(page, "Lock answer");
  await goToPhase(page, "API");
  for (const [index, endpoint] of endpoints.entries()) {
    await page.getByLabel("New endpoint").fill(endpoint);
    await pressButton(page, "Add");
    await page.getByLabel(`Journey of ${endpoint}`).selectOption({ index: index + 1 });
  }
  await pressButton(page, "Lock answer");
  await goToPhase(page, "Design");
  await quickAdd(page, "Fans -> api gateway -> event service -> redis cache, postgres");
  for (const line of lines) await quickAdd(page, line);
  await quickAdd(page, "booking service -> kafka -> email worker -> sendgrid");
  await quickAdd(page, "postgres -> postgres replica");
  await confirmPaths(page);
  await page.getByRole("combobox", { name: entity, exact: true }).selectOption("PostgreSQL");
}

/** Answers two deep dives, and doesn't predict the result of the second one's test. */
async function goDeep(page: Page, booking: string, waitingRoom: string): Promise<void> {
  await goToPhase(page, "Deep dive");
  await pressButton(page, /^Preventing double booking/);
  await page.getByRole("textbox", { name: "Choice" }).fill(booking);
  await pressButton(page, "Lock answer");
  await pressButton(region(page, "Next topic"), /^Waiting room/);
  await page.getByRole("textbox", { name: "Choice" }).fill(waitingRoom);
  await pressButton(page, "Run test");
  await pressButton(page, "I don't know");
  await expect(region(page, "Deep dive test")).toContainText(/Your design passes|Not passing yet/);
  await pressButton(page, "End test");
  await expect(region(page, "Model answer")).toHaveCount(0);
  await pressButton(page, "Lock answer");
}

async function wrapUp(page: Page): Promise<void> {
  await goToPhase(page, "Wrap up");
  await page.getByLabel("Bottleneck at 10× the load").selectOption("PostgreSQL");
  await pressButton(page, "Lock answer");
  await expect(
    region(page, "Checks").locator("li", { hasText: "You named the bottleneck" }).getByRole("img"),
  ).toHaveAccessibleName("Met:");
  await finishInterview(page);
  await expect(level(page)).toBeVisible({ timeout: 60_000 });
}

test("an attempt that skips steps and has no idea stays below mid, even with yes on every checklist", async ({
  page,
}) => {
  await chooseQuestion(page, "Ticket booking", "Senior");
  await showAnswersAfterEachStep(page);
  await expectAccessible(page, "the question picker", "dialog");
  await pressButton(page, "Start");
  await design(page, "Thing", ["GET /a", "POST /b", "POST /c"], ["api gateway -> booking service -> postgres, stripe"]);
  await page.getByLabel("Which component is your waiting room?").selectOption("API gateway");
  await goDeep(page, "no idea", "no idea");
  await expect(region(page, "Model answer")).toContainText(/Options.*Sources/s);
  await region(page, "Checklist").getByRole("radio", { name: "Yes" }).first().press("Space");
  await expectAccessible(page, "a locked deep dive");
  await wrapUp(page);
  await pressButton(page, /^Model answers and \d+ checklists/);
  for (const confirm of await button(page, "Yes to the rest").all()) await confirm.press("Enter");
  await expect(button(page, "Model answers")).toBeVisible();
  await expect(level(page)).toHaveText("Level reached Junior");
  await expect(region(page, "Level reached")).toContainText(/Problem navigation.* the level down/);
});

test("a careful attempt with two slips reaches senior in every view", async ({ page }) => {
  await chooseQuestion(page, "Ticket booking", "Senior");
  await pressButton(page, "Start");
  for (const [index, { name }] of journeys.entries()) await page.getByLabel(`Feature ${index + 1}`).fill(name);
  await pressButton(page, "Lock answer");
  for (const { name } of journeys) await page.getByRole("combobox", { name }).selectOption(name);
  await expect(region(page, "Model answer").or(region(page, "Checklist"))).toHaveCount(0);

  await pressButton(page, "Next: Clarify");
  await askClarifyingQuestion(page, "How many users do we have?", "Users");
  await askClarifyingQuestion(page, "What's the read/write ratio?", "Load");
  await askClarifyingQuestion(page, "Can the seat map be stale?", "Consistency");
  for (const { name, latency, availability, consistency } of journeys) {
    const targets = page.getByRole("group", { name, exact: true });
    await targets.getByLabel("p99 latency").fill(latency);
    await targets.getByLabel("Availability").fill(availability);
    await targets.getByLabel("Consistency").selectOption(consistency);
  }
  await pressButton(page, "Lock answer");
  await expectAccessible(page, "a locked step");

  await pressButton(page, "Next: Estimate");
  await page.getByLabel("Peak seat map requests").fill("100k / 5");
  await page.getByLabel("Peak purchases").fill("100k / 100 / 5");
  await page.getByLabel("Minutes until the tour sells out").fill("90");
  await pressButton(page, "Lock estimates");
  await design(
    page,
    "Booking",
    ["GET /seats", "POST /holds", "POST /payments"],
    [
      "api gateway -> booking service -> ticket lock redis, postgres, stripe",
      "api gateway -> waiting room service -> waiting queue redis",
    ],
  );
  await expectAccessible(page, "the interview toolbar and side pane");
  await goDeep(
    page,
    "A lock that expires plus a unique constraint, not a long transaction. It adds a second store.",
    "A queue with signed admission tokens is fairer than a rate limit, but fans have to wait.",
  );
  await wrapUp(page);
  await expect(level(page)).toHaveText("Level reached Senior");
  await pressButton(page, /^Model answers and/);
  await expect(region(page, "Functional requirements").getByText("Non-goals")).toBeVisible();
  await waitForScores(page);
  await expect(button(region(page, "Level reached: Senior"), "Technical depth Senior")).toBeVisible();
  await pressButton(page, "All designs");
  await page.getByRole("link", { name: "Practice" }).click();
  await expect(region(page, "Your interviews")).toContainText("Reached senior");
});

test("a candidate goes through the steps with metrics hidden, then gets an evaluation", { tag: "@prove" }, async ({
  page,
}) => {
  test.slow();
  const storedText = async () => (await storedDesign(page, "URL shortener")).text;
  await chooseQuestion(page);
  await showAnswersAfterEachStep(page);
  await pressButton(page, "Start");
  await expect(componentNode(page, "Browsers")).toBeVisible();
  await page.getByLabel("Feature 1").fill("Open a short link");
  await expect(page.getByText("Follow a link")).toHaveCount(0);
  await expect(region(page, "Model answer")).toHaveCount(0);
  await pressButton(page, "Lock answer");
  await expect(page.getByLabel("Feature 1")).not.toBeEditable();
  await page.getByRole("combobox", { name: "Open a short link" }).selectOption("Follow a link");
  await expect(
    region(page, "Checks")
      .locator("li", { hasText: "Your features cover at least half of the journeys" })
      .getByRole("img"),
  ).toHaveAccessibleName("Met:");
  await expect(region(page, "Model answer")).toContainText("Non-goals");

  await pressButton(page, "Next: Clarify");
  await askClarifyingQuestion(page, "What's the read/write ratio?", "Load");
  await pressButton(page, "Not what I meant");
  await pressButton(page, "Users");
  await expect(page.getByRole("list", { name: "Answers" })).toContainText(/^Users 100.million/);
  await page.keyboard.insertText("Is cost a concern?");
  await page.keyboard.press("Enter");
  await expect(page.getByText("No fact matches “Is cost a concern?”")).toBeVisible();
  await page.getByLabel("Your assumption", { exact: true }).fill("No limit");
  await page.keyboard.press("Enter");
  await expect.poll(storedText).toMatch(/clicks 10 per day.*No limit/s);
  expect(await storedText()).not.toMatch(/ratePerSecond|latencyTargets/);
  await page.getByRole("group", { name: "Follow a link" }).getByLabel("p99 latency").fill("1 s");
  await pressButton(page, "Lock answer");
  await expect(region(page, "Checks")).toContainText(/“Follow a link” requires 100\sms, but you set 1\ss/);

  await pressButton(page, "Next: Estimate");
  const redirects = page.getByLabel("Peak redirects per second");
  await redirects.fill("1B/day *");
  await pressButton(page, "Lock estimates");
  await expect(redirects).toBeFocused();
  await expect(redirects).toHaveAccessibleDescription("Finish the calculation with a number.");
  await pressButton(page, "Estimate later");
  await expect(currentPhase(page)).toContainText("Entities");
  await goToPhase(page, "Estimate");
  await expect(redirects).toHaveValue("1B/day *");
  await redirects.fill("1B/day * 3");
  await page.reload();
  await expect(redirects).toHaveValue("1B/day * 3");
  await pressButton(page, "Lock estimates");
  await expect(region(page, "Estimation")).toContainText(/within 1%/);
  await expect.poll(storedText).toContain('"ratePerSecond": 34722');

  await pressButton(page, "Next: Entities");
  await page.getByLabel("New entity").fill("Link: code, longUrl");
  await pressButton(page, "Add");
  await pressButton(page, "Lock answer");
  await expect(region(page, "Checks")).toContainText("You identify Link by code.");

  await pressButton(page, "Next: API");
  await page.getByLabel("New endpoint").fill("POST /links");
  await pressButton(page, "Add");
  await pressButton(page, "Lock answer");
  await expect(region(page, "Checks")).toContainText("“Follow a link” has no endpoint.");

  await pressButton(page, "Next: Design");
  await quickAdd(page, "Browsers -> api x1 -> postgres");
  await confirmPaths(page);
  await expect(region(page, "Routes")).toContainText("2 of 2 confirmed");
  await page.evaluate(() => document.activeElement instanceof HTMLElement && document.activeElement.blur());
  await page.keyboard.press("=");
  await expect(page.getByText("Press Shift+R to show them").first()).toBeVisible();
  expect(await utilization(page, "API")).toBeNaN();
  await expect(loadSlider(page)).toBeHidden();
  await expect(page.getByRole("button", { name: "What if…" })).toBeHidden();

  await revealMetrics(page);
  await expect(region(page, "Evaluation")).toContainText(/(API|PostgreSQL) is overloaded at peak load/);
  await expect.poll(() => utilization(page, "PostgreSQL")).toBeGreaterThan(100);
  await page.getByRole("tab", { name: "Analysis" }).click();
  await page.getByRole("button", { name: "What if…" }).click();
  await expect(page.getByRole("menuitem", { name: "Traffic grows", disabled: true })).toContainText(
    "The interview hides the scaling plan",
  );
  await page.keyboard.press("Escape");

  await goToPhase(page, "Wrap up");
  await page.getByLabel("Plan for 10× the load").fill("Shard the database, and put a CDN in front.");
  await expect(region(page, "Scaling plan for 10×")).toHaveCount(0);
  await page.getByLabel("Bottleneck at 10× the load").selectOption("PostgreSQL");
  await pressButton(page, "Lock answer");
  await expect(
    region(page, "Checks").locator("li", { hasText: "You named the bottleneck" }).getByRole("img"),
  ).toHaveAccessibleName("Met:");
  await expect(region(page, "Your answer and the plan")).toContainText(
    "You named PostgreSQL, which the plan also changes first",
    { timeout: 30_000 },
  );
  await expect(region(page, "Your answer and the plan")).toContainText("You mention sharding");
  await finishInterview(page);
  await expect(region(page, "Next steps").getByRole("listitem")).toHaveCount(3);
  await pressButton(page, /^Not met: Every requirement/);
  const clicks = region(page, "Details").getByRole("listitem").filter({ hasText: "Clicks are counted asynchronously" });
  await expect(clicks.getByRole("img", { name: "Not met:" })).toBeVisible();
  await expect(button(page, /^Communication Not assessed/)).toBeVisible();
});

test("the interview timer counts past the phase limit, and resumes after a reload", { tag: "@prove" }, async ({
  page,
}) => {
  await page.clock.install();
  await startInterview(page);
  await goToPhase(page, "Design");
  await page.clock.fastForward("13:00");
  const timeUpNotice = page.getByText("Time is up for the high-level design.");
  await expect(timeUpNotice.first()).toBeVisible();
  await page.clock.fastForward("30:00");
  await expect(currentPhase(page)).toHaveText("Design · 43 of 12 min");
  await pressButton(page, "Pause timer");
  await page.clock.fastForward("01:00:00");
  await pressButton(page, "Resume timer");
  await goToPhase(page, "Estimate");
  await page.clock.fastForward("02:00");
  await expect(currentPhase(page)).toHaveText("Estimate · 2 of 3 min");
  await goToPhase(page, "Design");
  await page.clock.fastForward("01:00");
  await expect(currentPhase(page)).toHaveText("Design · 44 of 12 min");
  await expect(timeUpNotice).toHaveCount(0);
  await quickAdd(page, "Browsers -> api");
  await expect.poll(async () => (await storedDesign(page, "URL shortener")).nodeCount).toBe(2);
  await page.reload();
  await expect(currentPhase(page)).toHaveText("Design · 44 of 12 min");
  await expect(loadSlider(page)).toBeHidden();
});
