import type { Locator, Page } from "@playwright/test";
import { expectAccessible } from "./support/accessibility.ts";
import { metricTile, openTab } from "./support/analysis-pane.ts";
import { componentNode, loadSlider, openTemplate, runCommand, savedIndicator, storedDesign } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";
import { newScenario, openQuestion, whatIfPanel } from "./support/what-if.ts";

/** At 2,000 req/s, this template simulates quickly. */
const template = "Three-tier web application in two zones";
/** The timeout is long because simulations compete for CPU with other tests. */
const longTimeout = { timeout: 45_000 };

function player(page: Page): Locator {
  return page.getByRole("region", { name: "Simulation", exact: true });
}

const playhead = (page: Page): Locator => page.getByRole("slider", { name: "Playback position" });
const successChart = (page: Page): Locator => player(page).getByRole("figure", { name: "Successful requests" });

async function simulate(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Simulate", exact: true }).first().click();
  await expect(successChart(page)).toContainText(/req\/s, [\d,]+ offered/u, longTimeout);
}

test("failing a component during a simulation raises the error rate until it recovers", async ({ page }) => {
  await openTemplate(page, template);
  await simulate(page);
  const database = componentNode(page, "Database");
  await expect(successChart(page)).toHaveAttribute("data-alert", "false");
  await database.click();
  await page.keyboard.press("x");
  await expect(player(page).getByRole("heading")).toContainText("Database outage");
  await page.getByRole("button", { name: "Close inspector" }).click();
  await expect(database).toHaveAccessibleName(/down/i, longTimeout);
  await expect(successChart(page)).toHaveAttribute("data-alert", "true", longTimeout);
  await expect(metricTile(page, "Success rate")).toContainText("Save a change, down", longTimeout);

  await player(page).getByRole("button", { name: "Recover" }).click();
  await expect(player(page).getByRole("status")).toContainText("Database recovered", longTimeout);
  await expect(successChart(page)).toHaveAttribute("data-alert", "false", longTimeout);

  await test.step("the finished run has a summary", async () => {
    await player(page).getByRole("radio", { name: "Max" }).check();
    await expect(player(page).getByRole("region", { name: "Run summary" })).toContainText(
      /Failed requests [1-9].*Most failures.*Recovered at/u,
      longTimeout,
    );
    await player(page).getByRole("button", { name: "Stop" }).click();
    await expect(loadSlider(page)).toBeVisible();
  });

  await test.step("an outage follows a healthy start, an edit restarts it, and Escape ends it", async () => {
    await database.click({ button: "right" });
    await page.getByRole("menuitem", { name: "What if it fails" }).click();
    await whatIfPanel(page).getByLabel("Type of failure").selectOption("is down");
    await simulate(page);
    await player(page).getByRole("radio", { name: "10×" }).check();
    await runCommand(page, "Duplicate selection");
    await expect(page.getByText("The design changed, so the simulation restarted.")).toBeVisible();
    await expect(player(page).getByRole("radio", { name: "10×" })).toBeChecked();
    await expect(database).toHaveAccessibleName(/down/i, longTimeout);
    await playhead(page).press("Home");
    await expect(database).not.toHaveAccessibleName(/down/i);
    await page.keyboard.press("Escape");
    await expect(player(page)).toHaveCount(0);
    await expect(loadSlider(page)).toBeVisible();
  });
});

async function dragBy(page: Page, handle: Locator, fraction: number, shift: number): Promise<void> {
  await handle.scrollIntoViewIfNeeded();
  const box = await handle.boundingBox();
  if (box === null) throw new Error("The drag handle isn't visible");
  const at = { x: box.x + box.width * fraction, y: box.y + box.height / 2 };
  await page.mouse.move(at.x, at.y);
  await page.mouse.down();
  await page.mouse.move(at.x + shift / 2, at.y, { steps: 4 });
  await page.mouse.move(at.x + shift, at.y, { steps: 4 });
  await page.mouse.up();
}

async function setField(within: Locator, name: string, value: string): Promise<void> {
  const box = within.getByRole("textbox", { name, exact: true });
  await box.fill(value);
  await box.press("Enter");
}

test("a simulation runs by keyboard, with reduced motion, and at max speed", async ({ page }) => {
  await openTemplate(page, template);

  await test.step("a simulation supports fault injection and replay by keyboard", async () => {
    await page.getByRole("button", { name: "Simulate", exact: true }).press("Enter");
    await expect(player(page).getByRole("button", { name: "Pause" })).toBeFocused();
    await expect(successChart(page)).toContainText("req/s", longTimeout);
    await runCommand(page, "Database");
    await expect(componentNode(page, "Database")).toBeFocused();
    await runCommand(page, "Fail 50% of requests");
    await expect(player(page).getByRole("status")).toContainText("50% of requests to Database fail", longTimeout);
    await playhead(page).press("Home");
    await expect(playhead(page)).toHaveAttribute("aria-valuetext", /^0\ss of/u);
    await page.keyboard.press("ArrowRight");
    await expect(playhead(page)).toHaveAttribute("aria-valuetext", /^1\ss of/u);
    await page.keyboard.press("Shift+Tab");
    await expect(player(page).getByRole("button", { name: "Play" })).toBeFocused();
    await page.keyboard.press("Enter");
    await expect(playhead(page)).toHaveAttribute("aria-valuetext", /^[2-9]\ss of/u, longTimeout);
    await page.keyboard.press("Escape");
    await expect(page.getByRole("button", { name: "Simulate", exact: true })).toBeFocused();
  });

  await test.step("with reduced motion, requests are not animated, and metrics still update", async () => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    await simulate(page);
    await componentNode(page, "Web server A").click();
    await page.keyboard.press("x");
    await expect(componentNode(page, "Web server A")).toHaveAccessibleName(/down/i, longTimeout);
    await expect(page.getByRole("region", { name: "Canvas" }).locator("canvas")).toHaveCount(0);
    await expect(playhead(page)).not.toHaveAttribute("aria-valuenow", "0");
  });

  await test.step("a run at max speed ends with a summary", async () => {
    await player(page).getByRole("button", { name: "Stop" }).click();
    await openTab(page, "Overview");
    await runCommand(page, "Simulate at max speed");
    await expect(player(page).getByRole("status")).toContainText("Simulation finished", longTimeout);
    await expect(player(page).getByRole("region", { name: "Run summary" })).toContainText("Failed requests");
  });
});

test("a scenario plays accessibly, and can be edited on its timeline", async ({ page }) => {
  // This test runs two scans and a simulation, possibly on a busy machine.
  test.slow();
  await openTemplate(page, template);

  await test.step("the simulation has no accessibility violations", async () => {
    await newScenario(page);
    await expectAccessible(page, "with a scenario", "[role=tabpanel]");
    await page.getByRole("button", { name: "Simulate", exact: true }).click();
    await player(page).getByRole("radio", { name: "10×" }).check();
    await expect(player(page).getByRole("status")).toContainText("is down", longTimeout);
    await player(page).getByRole("button", { name: "Pause" }).click();
    await expectAccessible(page, "playing");
  });

  await player(page).getByRole("button", { name: "Stop" }).click();
  await whatIfPanel(page).getByRole("button", { name: "Delete saved scenario" }).click();
  const panel = whatIfPanel(page);
  const scenarioPanel = panel.getByRole("group", { name: "Timeline", exact: true });

  await test.step("edits can be undone and survive a reload", async () => {
    await newScenario(page);
    const name = panel.getByRole("textbox", { name: "Scenario name" });
    await name.fill("Black Friday");
    await name.press("Enter");
    await scenarioPanel.getByRole("combobox", { name: "Effect" }).selectOption("traffic");
    await setField(scenarioPanel, "Load multiplier", "4");
    await setField(scenarioPanel, "Start", "5");
    await setField(scenarioPanel, "Duration", "20");
    await scenarioPanel.getByRole("button", { name: "Add effect" }).click();
    await scenarioPanel.getByRole("combobox", { name: "Effect" }).selectOption("zone-down");
    await setField(scenarioPanel, "Start", "15");
    await expect(scenarioPanel.getByRole("button", { name: /^Load 4×, at 5\ss, for 20\ss$/u })).toBeVisible();
    const bar = scenarioPanel.getByRole("button", { name: / down, at 15\ss/u });
    await bar.focus();
    await page.keyboard.press("ArrowRight");
    await expect(scenarioPanel.getByRole("button", { name: / down, at 16\ss/u })).toBeVisible();
    await page.getByRole("button", { name: /^Undo: Change Black Friday/ }).click();
    await expect(scenarioPanel.getByRole("button", { name: / down, at (?!16)\d+\ss/u })).toBeVisible();
    await expect(savedIndicator(page)).toBeVisible();

    await page.reload();
    await openQuestion(page, "Black Friday");
    const toggle = panel.getByRole("button", { name: "Timeline", exact: true });
    await toggle.click();
    await expect(
      scenarioPanel.getByRole("list", { name: "Effects of Black Friday" }).getByRole("listitem"),
    ).toHaveCount(2);
    const { text } = await storedDesign(page, template);
    expect(JSON.parse(text).scenarios).toContainEqual(
      expect.objectContaining({
        name: "Black Friday",
        effects: [{ type: "traffic", amount: 4, atMs: 5000, forMs: 20000 }, expect.objectContaining({ type: "down" })],
      }),
    );
    await page.getByRole("button", { name: "Simulate", exact: true }).click();
    await expect(player(page).getByRole("heading")).toContainText("Black Friday");
    await page.keyboard.press("Escape");
    await panel.getByRole("button", { name: "Delete saved scenario" }).click();
    await expect(toggle).toHaveCount(0);
  });

  await test.step("dragging moves or resizes an effect", async () => {
    await newScenario(page);
    await setField(scenarioPanel, "Start", "10");
    await setField(scenarioPanel, "Duration", "10");
    const bar = scenarioPanel.getByRole("button", { name: / down, at/ });
    await expect(bar).toHaveAccessibleName(/at 10\ss, for 10\ss/u);
    await dragBy(page, bar, 0.5, 60);
    await expect(bar).toHaveAccessibleName(/at (?!10)\d+\ss, for 10\ss/u);
    await expect(scenarioPanel.getByRole("group", { name: "Selected effect" })).toBeVisible();
    await dragBy(page, bar, 0.98, -30);
    await expect(bar).toHaveAccessibleName(/for [1-9]\ss/u);
  });
});
