import { expectAccessible } from "./support/accessibility.ts";
import { confirmPaths } from "./support/confirm-paths.ts";
import { runCommand, storedDesign, utilization } from "./support/editor.ts";
import {
  askClarifyingQuestion,
  button,
  finishInterview,
  goToPhase,
  pressButton,
  quickAdd,
  region,
  revealMetrics,
  startInterview,
} from "./support/interview.ts";
import { waitForScores } from "./support/interview-review.ts";
import { expect, test } from "./support/test.ts";

test("a candidate confirms the routes, then sees each solution only after answering", async ({ page }) => {
  await page.clock.install();
  await startInterview(page);
  await goToPhase(page, "Design");
  await quickAdd(page, "Browsers -> lb -> api -> redis, dynamodb");
  await pressButton(page, "Follow a link Review route");
  await expect(region(page, "Routes")).toContainText("Load balancer, API, Redis, DynamoDB");
  await expect(page.getByRole("img", { name: "Step 3", exact: true })).toBeVisible();
  await expectAccessible(page, "a route");
  await page.getByRole("radio", { name: "Sequence" }).press("Space");
  // The name would end with the call's latency if metrics were shown.
  await expect(page.getByRole("option", { name: /^Step 4: Read, API to DynamoDB, on cache miss$/ })).toBeVisible();
  await confirmPaths(page);

  await pressButton(page, "API Estimate");
  const count = region(page, "Instance count");
  await expect(count.getByLabel("Your estimate")).toBeFocused();
  await expect(page.locator(".react-flow")).not.toContainText(/\d instances/);
  await page.keyboard.insertText("20");
  await page.keyboard.press("Enter");
  await expect(count).toContainText(/close enough.*utilization takes 28/s);
  await pressButton(count, "Close question");

  await goToPhase(page, "Deep dive");
  await page.clock.fastForward("02:10");
  const card = region(page, "Follow-up question");
  await expect(card).toContainText("301 or a 302");
  await expect(card).not.toContainText("A strong answer");
  await expectAccessible(page, "a question");
  await pressButton(card, "Submit");
  await expect(card).toContainText("A strong answer is in the review.");

  await page.keyboard.press("Shift+Q");
  await expect(card).toContainText("DynamoDB fails at peak load");
  await card.getByRole("radio", { name: "An entire journey fails" }).press("Space");
  await page.keyboard.press("Enter");
  await expect(card).toContainText(/Your answer: An entire journey fails\. Correct\./);
  await pressButton(card, "Next question");
  for (const text of ["A strong answer", "Anyone might see the old value"]) {
    await pressButton(card, "I don't know");
    await expect(card).toContainText(text);
    await pressButton(card, "Next question");
  }
  await expect(card.getByLabel("Your estimate")).toBeFocused();
  await page.keyboard.insertText("40k");
  await page.keyboard.press("Enter");
  await expect(card).toContainText(/within 5%/);
  expect(await utilization(page, "DynamoDB")).toBeNaN();
  await pressButton(card, "Show on canvas");
  await expect(page.getByRole("group", { name: /^DynamoDB,.* utilization .* 38,200\sper second/ })).toBeVisible();
  await expectAccessible(page, "an answer");
  await pressButton(card, "Next question");
  await pressButton(card, "I don't know");
  expect(await utilization(page, "DynamoDB")).toBeNaN();
  await pressButton(card, "Explain");
  await pressButton(card, "Close question");
  await expect(page.locator(".react-flow__node:focus")).toBeVisible();

  await quickAdd(page, "api -> id generator");
  await expect(region(page, "Not on a route")).toContainText("No request reaches ID generator.");
  await pressButton(page, "Add to Shorten a link");
  await expect(region(page, "Not on a route")).toBeHidden();
  await quickAdd(page, "id generator -> mysql: on miss");
  await expect(button(page, /^Error: ID generator calls MySQL only on a cache miss/)).toBeVisible();
});

test("a curveball applies until it ends, and its new requirements remain", async ({ page }) => {
  await page.clock.install();
  await startInterview(page);
  await goToPhase(page, "Design");
  await quickAdd(page, "Browsers -> lb -> api x40 -> redis x20, dynamodb");
  await confirmPaths(page);
  await runCommand(page, "Get a curveball");
  const card = region(page, "Curveball");
  await expect(card).toContainText("Your links appear on TV");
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
  await revealMetrics(page);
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

test("a second attempt gets another curveball, shows what changed, and leads to the next question", {
  tag: "@prove",
}, async ({ page }) => {
  async function attempt(sketch: string): Promise<string> {
    await goToPhase(page, "Design");
    await quickAdd(page, sketch);
    await confirmPaths(page);
    await runCommand(page, "Get a curveball");
    const curveball = await region(page, "Curveball").innerText();
    await finishInterview(page);
    return curveball;
  }
  await startInterview(page);
  await goToPhase(page, "Clarify");
  await askClarifyingQuestion(page, "What's the read/write ratio?", "Load");
  expect(await attempt("Browsers -> lb -> api -> dynamodb")).toContain("on TV");
  await pressButton(page, "Practice again");
  expect(await attempt("Browsers -> lb -> api -> redis, dynamodb")).not.toContain("on TV");
  await expect(region(page, "Since your last attempt")).toContainText(/Improved.*cache.*Got worse.*asked about load/);
  await page.goto("./#/practice");
  await expect(region(page, "Your interviews")).toContainText("Problem navigation was your weakest area");
  await pressButton(page, "Start “Rate limiter”");
  await expect(page.getByText("Design a rate limiter").first()).toBeVisible();
});

test("confirmed routes stay as the diagram grows, and a correction in the review is scored", { tag: "@prove" }, async ({
  page,
}) => {
  await startInterview(page);
  await goToPhase(page, "Design");
  await quickAdd(page, "Browsers -> lb -> api -> dynamodb, cassandra");
  await confirmPaths(page);
  await page.getByLabel("Which component is your link store?").selectOption({ label: "Cassandra" });
  await quickAdd(page, "api -> redis");
  await expect(region(page, "Routes")).toContainText("2 of 2 confirmed");
  await expect(region(page, "Not on a route")).toContainText("No request reaches Redis.");
  await finishInterview(page);

  await pressButton(region(page, "Level reached"), /^Solution design/);
  const details = region(page, "Details");
  const cached = details.getByRole("listitem").filter({ hasText: /served from a cache/ });
  await pressButton(cached, "Correct a route or role");
  const route = region(page, "Route of Follow a link");
  await route.getByRole("checkbox", { name: "API → Redis" }).press("Space");
  await route.getByRole("checkbox", { name: "API → Cassandra" }).uncheck();
  await route.getByRole("checkbox", { name: "API → DynamoDB" }).check();
  await page.getByLabel("Which component is your link store?").selectOption({ label: "DynamoDB" });
  await pressButton(page, "Save and score again");
  await expect(cached.getByRole("img", { name: "Met:", exact: true })).toBeVisible({ timeout: 30_000 });
  await expect(cached).toContainText("only some requests reach DynamoDB");
  await expect(button(details, "Correct a route or role").and(page.locator(":focus"))).toBeVisible();
  await page.reload();
  await expect(region(page, "Level reached")).toContainText(
    /corrected the route of "Follow a link".*Redis.*"link store": DynamoDB/,
    { timeout: 30_000 },
  );
});
