import type { Locator, Page } from "@playwright/test";
import { expectNoViolations } from "./support/accessibility.ts";
import { componentNode, designName, savedIndicator } from "./support/editor.ts";
import { InputCounter } from "./support/input-counter.ts";
import { expect, test } from "./support/test.ts";
import { whatIfPanel } from "./support/what-if.ts";

/** The first result waits for two workers to start, one after the other. */
const afterStartup = { timeout: 30_000 };

const button = (page: Page, name: string | RegExp): Locator => page.getByRole("button", { name });
const resultRow = (page: Page, name: RegExp): Locator =>
  page.getByRole("table", { name: "Results" }).getByRole("row", { name });

test("a student tries every fix and opens the design in six actions, with the same numbers", async ({ page }) => {
  const input = new InputCounter(page);
  await page.goto("/#/practice");
  await input.clickOn(page.getByRole("tab", { name: "Five-minute practice" }));
  await input.clickOn(page.getByRole("link", { name: /^Queues/ }));
  await expect(page.getByRole("heading", { level: 1, name: "Orders pile up during a sale" })).toBeFocused(afterStartup);
  await expect(page).toHaveURL(/#\/lesson\/queues$/);
  await expect(componentNode(page, "Consumer")).toContainText("4 overloaded, 4 idle");
  await expect(button(page, "Clear marks")).toBeHidden();
  await expect(page.getByRole("figure", { name: "Backlog over time" })).toBeVisible();

  await input.clickOn(button(page, "Run 16 consumers"));
  await expect(page.getByRole("heading", { name: "Why it doesn't work" })).toBeVisible();
  await expect(componentNode(page, "Consumer")).toContainText("4 overloaded, 12 idle");
  await expect(button(page, "Next lesson")).toBeHidden();

  await input.clickOn(button(page, "Use 16 partitions"));
  await expect(page.getByRole("heading", { name: "Why it works" })).toBeVisible();
  await expect(componentNode(page, "Consumer")).toContainText("75% busy");
  await expect(button(page, "Next lesson")).toBeVisible();
  await expectNoViolations(page, "a solved lesson");

  await input.clickOn(button(page, "Run 6 Kafka brokers"));
  // 600 orders arrive and 400 leave per second, for 600 seconds.
  await expect(resultRow(page, /^Peak backlog/).getByRole("cell")).toHaveText(["≤ 1,000", "120,000", "120,000"]);

  await input.clickOn(button(page, "Open in the editor"));
  await expect(designName(page)).toHaveValue("Queues: Run 6 Kafka brokers");
  await expect(savedIndicator(page)).toBeVisible();
  await expect(componentNode(page, "Orders")).toContainText("×6");
  await expect(whatIfPanel(page).getByRole("row", { name: /^Peak backlog/ })).toContainText("120,000", afterStartup);
  expect(input.actions).toBeLessThanOrEqual(6);
});

test("a link opens a simulated lesson, which the editor replays, and which leads to the next", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("/#/lesson/cache-stampedes");
  const simulation = page.getByRole("region", { name: "Simulation" });
  await expect(simulation).toContainText("Simulation finished", afterStartup);
  const summary = await simulation.getByText(/^[\d,]+ of [\d]+,\d+/).innerText();
  const rate = await resultRow(page, /^Database queries/)
    .getByRole("cell")
    .nth(1)
    .innerText();
  const database = componentNode(page, "Database");
  await expect(database).toContainText("Overloaded");
  await expect(database).toContainText(rate);
  const failed = await resultRow(page, /^Failed requests/)
    .getByRole("cell")
    .nth(1)
    .innerText();
  await expect(componentNode(page, "Visitors")).toContainText(failed);
  const p99 = await resultRow(page, /p99/).getByRole("cell").nth(1).innerText();
  await expect(simulation).toContainText(p99);
  await expectNoViolations(page, "a simulated lesson");
  await button(page, /^Stop/).click();
  await expect(simulation).toBeHidden();
  await expect(database).toContainText(rate);
  await button(page, "Open in the editor").click();
  await expect(designName(page)).toHaveValue("Cache stampedes");
  await expect(simulation).toContainText(summary, afterStartup);

  await page.goBack();
  await button(page, "Coalesce concurrent misses").press("Enter");
  await expect(button(page, "Coalesce concurrent misses Works")).toHaveAttribute("aria-pressed", "true");
  await expect(simulation).toContainText(/Failed requests\s*0 of 60,/, afterStartup);
  await button(page, "Next lesson").press("Enter");
  await expect(componentNode(page, "Replicas")).toContainText("Stale reads", afterStartup);
  await button(page, "All lessons").click();
  await expect(page.getByRole("list", { name: "Lessons" })).toBeVisible();

  await page.goto("/#/lesson/unknown");
  await expect(page.getByText("Can't find this lesson")).toBeVisible();
});
