import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator, Page } from "@playwright/test";
import { runCli } from "../support/run-cli.ts";
import { expectAccessible } from "./support/accessibility.ts";
import { detailPage, openPage, openTab } from "./support/analysis-pane.ts";
import {
  captureDownload,
  componentNode,
  loadSlider,
  openTemplate,
  runCommand,
  savedIndicator,
  storedDesign,
} from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

/** At 2,000 req/s, this template simulates quickly. */
const template = "Three-tier web application in two zones";
/** The timeout is long because simulations compete for CPU with other tests. */
const longTimeout = { timeout: 45_000 };

function panel(page: Page): Locator {
  return detailPage(page, "Simulation");
}

async function openSimulation(page: Page): Promise<void> {
  await openTemplate(page, template);
  await openPage(page, "Simulation");
}

async function fillIn(page: Page, field: string, value: string): Promise<void> {
  const box = panel(page).getByRole("textbox", { name: field });
  await box.fill(value);
  await box.press("Enter");
}

/** Simulates four 10 s runs, enough to estimate p99, and waits for the results. */
async function run(page: Page): Promise<void> {
  await fillIn(page, "Simulated time", "10");
  await fillIn(page, "Runs", "4");
  await panel(page).getByRole("button", { name: "Run", exact: true }).click();
  await expect(
    panel(page).getByRole("heading", { name: /% of requests completed, p99 [\d.,]+ ± [\d.]+\s(ms|s)$/u }),
  ).toBeVisible(longTimeout);
}

async function watch(page: Page): Promise<void> {
  await panel(page).getByRole("button", { name: "Watch", exact: true }).click();
  await expect(page.getByRole("region", { name: "Simulation playback" })).toBeVisible();
  await expect(panel(page).getByRole("heading", { name: /requests completed/ })).toBeVisible(longTimeout);
}

test("simulation results are compared with the analytic model and with an earlier run", async ({ page }) => {
  await openSimulation(page);

  await test.step("a run shows confidence intervals and request traces", async () => {
    await expect(panel(page).getByRole("heading", { name: "Not simulated yet" })).toBeVisible();
    await run(page);
    await expect(page.getByRole("status").filter({ hasText: "Simulation finished" })).toHaveText(
      /requests completed, p99/,
    );
    await expect(panel(page)).toContainText(
      /Simulated 10\ss × 4 runs at 1× peak load.*the analytic model predicts [\d.]+\sms/u,
    );

    const table = panel(page).getByRole("table", { name: /^Analytic model vs\. simulation: / });
    const p99 = table.getByRole("row", { name: /^p99 / });
    await expect(p99).toContainText(/[\d.]+\sms.*[\d.]+ ± [\d.]+\sms/u);
    const offered = table.getByRole("row", { name: /^Request rate / });
    await expect(offered).toContainText("matches");
    const subjectPicker = panel(page).getByRole("combobox", { name: "Show metrics for" });
    await subjectPicker.selectOption({ label: "Application A" });
    await expect(panel(page).getByRole("row", { name: /^Busy servers / })).toContainText(/\d%/u);

    const requests = panel(page).getByRole("grid").filter({ hasText: "Arrived at" });
    await requests.getByRole("row").nth(2).click();
    await expect(requests.getByRole("row").nth(2)).toHaveAttribute("aria-selected", "true");
    const steps = panel(page).getByRole("list", { name: "Request spans" });
    await expect(steps.getByRole("listitem").nth(1)).toContainText(/queueing .*, service /);
    await panel(page)
      .getByRole("region", { name: "Request traces" })
      .getByRole("button", { name: "Show as table" })
      .click();
    await expect(panel(page).getByRole("table", { name: "Request spans" })).toContainText("Queueing");
  });

  await test.step("two runs appear side by side", async () => {
    await loadSlider(page).press("PageUp");
    await panel(page).getByRole("button", { name: "Run", exact: true }).click();
    await expect(panel(page)).toContainText(/at 2× peak load/u, longTimeout);
    await expect(panel(page).getByRole("heading", { name: /requests completed, p99/ })).toBeVisible(longTimeout);
    const region = panel(page).getByRole("region", { name: "Compare runs" });
    await region.getByRole("combobox", { name: "Earlier run" }).selectOption({ index: 1 });
    const throughput = region.getByRole("row", { name: /^throughput/ }).first();
    await expect(throughput).toContainText(/\+1.*\/s/u);
    await expect(region).toContainText(/metrics differ significantly/);
    await expect(panel(page).getByRole("figure", { name: /^Offered load and throughput/ })).toBeVisible();
  });
});

test("the browser and the CLI produce identical simulation results", async ({ page }, { outputDir }) => {
  await openSimulation(page);
  await fillIn(page, "Simulated time", "4");
  await fillIn(page, "Runs", "3");
  await fillIn(page, "Seed", "7");
  await panel(page).getByRole("button", { name: "Run", exact: true }).click();
  const save = panel(page).getByRole("button", { name: "Export results" });
  await expect(save).toBeVisible(longTimeout);
  const { name, bytes } = await captureDownload(page, () => save.click());
  expect(name).toBe(`${template} simulation 1.json`);

  const file = join(outputDir, "design.plimsoll.json");
  mkdirSync(outputDir, { recursive: true });
  writeFileSync(file, (await storedDesign(page, template)).text);
  const options = ["--seconds", "4", "--replications", "3", "--seed", "7", "--json"];
  const { stdout, status } = runCli(["simulate", file, ...options]);
  expect(status).toBe(0);
  const inBrowser: Readonly<Record<string, unknown>> = JSON.parse(bytes.toString());
  const inNode: Readonly<Record<string, unknown>> = JSON.parse(stdout);
  // Ignore two fields that can differ: the event rate depends on the wall clock, and the analytic comparison depends on
  // the JavaScript engine's Math.log.
  const { eventsPerSecond: _browser, comparison: _browserComparison, ...actual } = inBrowser;
  const { eventsPerSecond: _node, comparison: _nodeComparison, ...expected } = inNode;
  expect(actual["events"]).toBeGreaterThan(100_000);
  expect(actual).toEqual(expected);
});

test("failing a component during a live simulation raises the error rate until it recovers", async ({ page }) => {
  await openSimulation(page);
  await watch(page);
  await expect(componentNode(page, "Database")).toHaveAccessibleName(/queued/);
  await componentNode(page, "Database").click();
  await expect(panel(page)).toBeVisible();
  const faultPanel = panel(page).getByRole("region", { name: "Inject a failure" });
  await expect(faultPanel.getByRole("combobox", { name: "Target" })).toHaveValue(/./);
  await faultPanel.getByRole("radio", { name: "Permanent" }).check();
  await faultPanel.getByRole("button", { name: "Take down" }).click();
  await expect(panel(page).getByRole("list", { name: "Event log" })).toContainText("Database is down", longTimeout);
  await expect(componentNode(page, "Database")).toHaveAccessibleName(/failed/, longTimeout);
  await expect(panel(page).getByRole("figure", { name: /^Errors of/ })).toBeVisible(longTimeout);
  await expect(panel(page).getByRole("heading", { level: 2 })).toHaveText(/^Failing: [1-8]?\d[.%]/u, longTimeout);

  await faultPanel.getByRole("button", { name: "Recover" }).click();
  await expect(panel(page).getByRole("list", { name: "Event log" })).toContainText("Database recovered", longTimeout);

  const playbackSlider = page.getByRole("slider", { name: "Playback position" });
  await playbackSlider.press("Home");
  await expect(page.getByRole("button", { name: "Live" })).toHaveAttribute("aria-pressed", "false");
  await expect(componentNode(page, "Database")).not.toHaveAccessibleName(/failed/);
  await page.getByRole("button", { name: "Live" }).click();
  await panel(page).getByRole("button", { name: "Finish and measure" }).click();
  await expect(panel(page)).toContainText("the analytic model covers only steady states", longTimeout);
  await page.getByRole("button", { name: "Close player" }).click();
  await expect(loadSlider(page)).toBeVisible();

  await test.step("a run includes the active what-if, and closing the player ends the run", async () => {
    const outOfDate = panel(page).getByText("These results are out of date");
    await componentNode(page, "Database").press("x");
    await expect(outOfDate).toBeVisible();
    await watch(page);
    await expect(outOfDate).toBeHidden();
    await expect(panel(page).getByRole("heading", { level: 2 })).toHaveText(/^Failing: /, longTimeout);
    await expect(panel(page)).toContainText("what-if “Database is down”");
    await page.getByRole("button", { name: "End simulation" }).click();
    await expect(panel(page).getByRole("button", { name: "Run", exact: true })).toBeVisible();
  });
});

test("a run can be paused and stopped", async ({ page }) => {
  await openSimulation(page);
  await fillIn(page, "Simulated time", "600");
  await runCommand(page, "Run simulation");
  await expect(panel(page).getByRole("progressbar", { name: "Simulating" })).toHaveAttribute(
    "aria-valuenow",
    /./,
    longTimeout,
  );
  await expect(panel(page).getByRole("figure", { name: /^Offered load and throughput/ })).toBeVisible(longTimeout);
  await panel(page).getByRole("button", { name: "Pause" }).click();
  await expect(panel(page).getByRole("heading", { name: "Paused" })).toBeVisible();
  await panel(page).getByRole("button", { name: "Resume" }).click();
  await panel(page).getByRole("button", { name: "Stop" }).click();
  await expect(panel(page).getByRole("heading", { name: "Stopped early" })).toBeVisible();
  await expect(panel(page).getByRole("button", { name: "Run", exact: true })).toBeVisible();
});

test("a scenario can be edited on its timeline", async ({ page }) => {
  await openSimulation(page);
  const scenarioPanel = panel(page).getByRole("region", { name: "Failure scenario" });

  await test.step("edits can be undone and survive a reload", async () => {
    await scenarioPanel.getByRole("button", { name: "New scenario" }).click();
    const name = scenarioPanel.getByRole("textbox", { name: "Scenario name" });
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
    const bar = scenarioPanel.getByRole("button", { name: /is down, at 15\ss/u });
    await bar.focus();
    await page.keyboard.press("ArrowRight");
    await expect(scenarioPanel.getByRole("button", { name: /is down, at 16\ss/u })).toBeVisible();
    await page.getByRole("button", { name: /^Undo: Change Black Friday/ }).click();
    await expect(scenarioPanel.getByRole("button", { name: /is down, at (?!16)\d+\ss/u })).toBeVisible();
    await expect(savedIndicator(page)).toBeVisible();

    await page.reload();
    await openPage(page, "Simulation");
    await scenarioPanel
      .getByRole("combobox", { name: "Scenario", exact: true })
      .selectOption({ label: "Black Friday" });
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
    await scenarioPanel.getByRole("button", { name: "Remove Black Friday" }).click();
    await expect(scenarioPanel.getByRole("combobox", { name: "Scenario", exact: true })).toHaveValue("");
  });

  await test.step("dragging moves or resizes an effect", async () => {
    await scenarioPanel.getByRole("button", { name: "New scenario" }).click();
    await setField(scenarioPanel, "Start", "10");
    await setField(scenarioPanel, "Duration", "10");
    const bar = scenarioPanel.getByRole("button", { name: /is down, at/ });
    await expect(bar).toHaveAccessibleName(/at 10\ss, for 10\ss/u);
    await dragBy(page, bar, 0.5, 60);
    await expect(bar).toHaveAccessibleName(/at (?!10)\d+\ss, for 10\ss/u);
    await expect(scenarioPanel.getByRole("group", { name: "Selected effect" })).toBeVisible();
    await dragBy(page, bar, 0.98, -30);
    await expect(bar).toHaveAccessibleName(/for [1-9]\ss/u);
  });
});

async function dragBy(page: Page, handle: Locator, fraction: number, shift: number): Promise<void> {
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

test("a live simulation supports fault injection and replay by keyboard", { tag: "@prove" }, async ({ page }) => {
  await openSimulation(page);
  await page.keyboard.press("Control+K");
  await page.keyboard.type("Watch simulation");
  await page.keyboard.press("Enter");
  await expect(panel(page).getByRole("heading", { name: /requests completed/ })).toBeVisible(longTimeout);
  await page.keyboard.press("Control+K");
  await page.keyboard.type("Database");
  await page.keyboard.press("Enter");
  await expect(componentNode(page, "Database")).toBeFocused();
  await page.keyboard.press("Control+K");
  await page.keyboard.type("Fail 50% of requests");
  await page.keyboard.press("Enter");
  await expect(panel(page).getByRole("list", { name: "Event log" })).toContainText(
    /50% of requests to Database fail/u,
    longTimeout,
  );
  const playbackSlider = page.getByRole("slider", { name: "Playback position" });
  await playbackSlider.focus();
  await page.keyboard.press("Home");
  await expect(playbackSlider).toHaveAttribute("aria-valuetext", /^0\sms of/u);
  await page.keyboard.press("ArrowRight");
  await expect(playbackSlider).toHaveAttribute("aria-valuetext", /^1\ss of/u);
  await page.keyboard.press("Shift+Tab");
  await expect(page.getByRole("button", { name: "Play" })).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(playbackSlider).toHaveAttribute("aria-valuetext", /^[2-9][\d.]*\ss of/u, longTimeout);
});

test.describe("with reduced motion", () => {
  test.use({ contextOptions: { reducedMotion: "reduce" } });

  test("requests are not animated, and metrics still update during an outage", async ({ page }) => {
    await openTemplate(page, template);
    const load = await openTab(page, "Load");
    await load.getByRole("combobox", { name: "Scenario" }).selectOption("Web server A fails");
    await load.getByRole("button", { name: "Start live simulation" }).click();
    await expect(componentNode(page, "Database")).toHaveAccessibleName(/queued/, longTimeout);
    await expect(componentNode(page, "Web server A")).toHaveAccessibleName(/failed/, longTimeout);
    const canvas = page.getByRole("region", { name: "Canvas" });
    await expect(canvas.locator("canvas")).toHaveCount(0);
    const playbackSlider = page.getByRole("slider", { name: "Playback position" });
    await expect(playbackSlider).not.toHaveAttribute("aria-valuenow", "0", longTimeout);
  });
});

test("the simulation has no accessibility violations", { tag: "@prove" }, async ({ page }) => {
  // This test runs two full-page scans, two panel scans, and a simulation, possibly on a busy machine.
  test.slow();
  await openSimulation(page);
  await expectAccessible(page, "before");
  await panel(page).getByRole("button", { name: "New scenario" }).click();
  await expectAccessible(page, "with a scenario", "[role=tabpanel]");
  await panel(page).getByRole("combobox", { name: "Scenario", exact: true }).selectOption("");
  await run(page);
  await expectAccessible(page, "measured", "[role=tabpanel]");
  await watch(page);
  await componentNode(page, "Database").click();
  await panel(page).getByRole("button", { name: "Take down" }).click();
  await expect(panel(page).getByRole("list", { name: "Event log" })).toContainText("Database is down", longTimeout);
  await expectAccessible(page, "watched");
});
