import type { Page } from "@playwright/test";
import { expectAccessible } from "./support/accessibility.ts";
import { componentNode, loadSlider, storedDesign, utilization } from "./support/editor.ts";
import {
  answerTopic,
  button,
  chooseQuestion,
  confirmRoutes,
  conversation,
  currentPhase,
  finishInterview,
  goToPhase,
  pressButton,
  quickAdd,
  region,
  revealMetrics,
  send,
  startInterview,
  tickEveryPoint,
} from "./support/interview.ts";
import { areaScore } from "./support/interview-review.ts";
import { expect, test } from "./support/test.ts";

test.describe.configure({ timeout: 120_000 });

const lastTurn = (page: Page) => conversation(page).getByRole("log").locator("> *").last();
const status = (page: Page) => conversation(page).getByRole("status");

async function goDeep(page: Page, question: string, prose: string, approach: string): Promise<void> {
  await answerTopic(page, question, prose, approach);
  await tickEveryPoint(page);
}

test("a chat design without delivery is asked about it first, and the review lists what stayed wrong", async ({
  page,
}) => {
  await chooseQuestion(page, "Chat app", "Senior");
  await expectAccessible(page, "the question picker", "dialog");
  await pressButton(page, "Start");
  await send(page, "How many users are there?");
  await expect(lastTurn(page)).toContainText("10 million daily active users");
  await pressButton(page, "Start designing");
  await quickAdd(page, "Mobile and desktop apps -> load balancer -> websocket server -> cassandra, redis");
  await quickAdd(page, "websocket server ~> kafka -> notification worker -> FCM");
  await confirmRoutes(page);
  await pressButton(page, /^In memory, under a key that expires/);
  await expect(lastTurn(page)).toContainText(/Kafka.* What would you change\?/);
  await send(page, "I'd add Redis pub/sub.");
  await expect(lastTurn(page)).toContainText("show me on the canvas");
  await expect(status(page)).toHaveText("Answer by changing the diagram.");
  await pressButton(page, "Move on");
  await goDeep(page, "chat", "The load balancer keeps each user on one server.", "Sticky load balancing");
  await expect(conversation(page)).toContainText("Your approach doesn't work here.");
  await pressButton(page, /^It keeps working/);
  await pressButton(page, /^(Move on|Continue)$/);
  const prose = "WebSockets use TCP, so messages are never lost or duplicated.";
  await goDeep(page, "chat", prose, "Rely on TCP's delivery guarantee");
  await finishInterview(page);
  await expect(areaScore(page, "Follow-ups")).toHaveText("0 of 3", { timeout: 60_000 });
  for (const text of ["Sticky load balancing", "TCP", "recipient's connection server"])
    await expect(region(page, "Next steps")).toContainText(text);
});

test("a careful ride-hailing attempt gets three topics, and repairs a failure", async ({ page }) => {
  await startInterview(page, "Ride-hailing", "Senior");
  await pressButton(page, "Start designing");
  for (const line of [
    "Riders -> API gateway -> Ride service -> Google Maps, Rides DB with a standby",
    "Drivers -> API gateway -> Location service -> Redis geo index",
    "Ride service ~> Match queue -> Matching service (worker)",
    "Matching service -> Redis geo index, Driver lock (cache), Rides DB, Notification service",
    "Notification service -> FCM",
  ])
    await quickAdd(page, line);
  await confirmRoutes(page);

  await goDeep(page, "ride-hailing", "Keep the latest positions in Redis.", "In-memory index by geographic cell");
  await expect(componentNode(page, "Driver lock")).toContainText("Down", { timeout: 30_000 });
  await expectAccessible(page, "a prediction in the conversation");
  await pressButton(page, /background work stalls/);
  await expect(lastTurn(page)).toContainText("Right.");
  await expect(status(page)).toContainText("Fix it on the canvas.");
  await quickAdd(page, "Driver lock with a standby");
  await pressButton(page, "Continue");
  await expect(conversation(page)).toContainText("Your repair works.");

  await goDeep(page, "ride-hailing", "Lock the driver while the offer is open.", "Distributed lock with a TTL");
  await pressButton(page, /^It keeps working/);
  await expect(lastTurn(page)).toContainText(/Not quite\..*fare/is);
  await expect(status(page)).toContainText("Fix it on the canvas.");
  await pressButton(page, "Move on");

  await goDeep(page, "ride-hailing", "Queue the requests of each area.", "Durable queue per area");
  await pressButton(page, "See my review");
  await expect(areaScore(page, "Follow-ups")).toHaveText("3 of 3", { timeout: 60_000 });
  await expect(areaScore(page, "Failures")).toHaveText("1 of 2");
  await pressButton(page, "All designs");
  await page.getByRole("link", { name: "Practice" }).click();
  await expect(region(page, "Your interviews")).toContainText(/Diagram \d+ of \d+/);
});

test("facts, hints, and metrics appear only on request, and a draft survives a reload", async ({ page }) => {
  await startInterview(page);
  await send(page, "What's the read/write ratio?");
  await pressButton(page, "Not what I meant");
  await pressButton(page, "Users");
  await expect(lastTurn(page)).toContainText(/100.million/);
  await send(page, "Is cost a concern?");
  await expect(lastTurn(page)).toContainText("I found no fact that matches");
  await expect(button(conversation(page), "Latency")).toBeVisible();
  expect((await storedDesign(page, "URL shortener")).text).not.toMatch(/ratePerSecond|latencyTargets/);

  await pressButton(page, "Start designing");
  await quickAdd(page, "Browsers -> api x1 -> postgres");
  for (const count of [1, 2]) {
    await pressButton(page, "Hint");
    await expect(conversation(page).getByText(/^Hint:/)).toHaveCount(count);
  }
  await pressButton(page, "Hint");
  await pressButton(page.getByRole("alertdialog"), "Show solution");
  await expect(lastTurn(page)).toContainText("Solution:");

  await confirmRoutes(page);
  await expect(lastTurn(page)).toContainText(/At peak load, PostgreSQL needs [\d,.]+× its capacity/);
  await page.getByLabel("Ask a question").fill("Can links expire");
  await page.reload();
  await expect(page.getByLabel("Ask a question")).toHaveValue("Can links expire");
  await expect(status(page)).toHaveText("Answer by changing the diagram.");
  await page.keyboard.press("=");
  await expect(page.getByText("Press Shift+R to show them").first()).toBeVisible();
  expect(await utilization(page, "API")).toBeNaN();
  await expect(loadSlider(page)).toBeHidden();

  await revealMetrics(page);
  await expect.poll(() => utilization(page, "PostgreSQL")).toBeGreaterThan(100);
  await page.getByRole("tab", { name: "Checks" }).click();
  await expect(page.getByRole("tabpanel", { name: "Checks" })).toContainText(/is overloaded at peak load/);
  await page.getByRole("tab", { name: "Analysis" }).click();
  await page.getByRole("button", { name: "What if…" }).click();
  await expect(page.getByRole("menuitem", { name: "Traffic grows", disabled: true })).toBeVisible();
});

test("the timer pauses, counts past the limit, and resumes after a reload", async ({ page }) => {
  await page.clock.install();
  await startInterview(page);
  await goToPhase(page, "Design");
  await page.clock.fastForward("13:01");
  await pressButton(page, /^31:/);
  await page.clock.fastForward("01:00:00");
  await pressButton(page, "Paused");
  await page.clock.fastForward("34:00");
  await quickAdd(page, "Browsers -> api");
  await expect.poll(async () => (await storedDesign(page, "URL shortener")).nodeCount).toBe(2);
  await page.reload();
  await expect(currentPhase(page)).toHaveText("Design");
  await expect(button(page, /^\+2:/)).toBeVisible();
});
