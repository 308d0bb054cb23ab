import type { Locator, Page } from "@playwright/test";
import { analysisTab, inspectorPane, journeyRow, metricTile, paneSection } from "./support/analysis-pane.ts";
import { componentNodes, connections } from "./support/canvas.ts";
import * as tasks from "./support/core-tasks.ts";
import {
  componentNode,
  currentLoad,
  designName,
  loadSlider,
  openTemplate,
  runCommand,
  savedIndicator,
  utilization,
} from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

// Without transitions, focus styles apply at once.
test.use({
  storageState: { cookies: [], origins: [] },
  viewport: { width: 1440, height: 900 },
  contextOptions: { reducedMotion: "reduce" },
});

/** The most presses of Tab that any step may need. F6 covers longer distances. */
const maxTabStops = 20;

test("a user can open a template, scale its bottleneck, and export it with only the keyboard", async ({ page }) => {
  await page.goto("/");
  await expect(page.getByRole("button", { name: /^URL shortener/ })).toBeVisible();
  await tabTo(page, page.getByRole("button", { name: /^URL shortener/ }));
  await page.keyboard.press("Enter");
  await expect(designName(page)).toHaveValue("URL shortener");
  await tasks.expectOverview(page, "Redirect API");
  const before = await utilization(page, "Redirect API");

  await test.step("find the bottleneck by name", async () => {
    await page.keyboard.press("Control+K");
    await page.keyboard.type("Redirect API");
    await page.keyboard.press("Enter");
    await expect(inspectorPane(page)).toContainText("Redirect API");
    await expect(componentNode(page, "Redirect API")).toBeFocused();
  });

  const instances = tasks.inspectorField(page, "Instances");
  const count = Number(await instances.inputValue());
  await test.step("double its instances", async () => {
    await focusInspector(page);
    await tabTo(page, instances);
    await enter(page, String(2 * count));
    await expect.poll(() => utilization(page, "Redirect API")).toBeCloseTo(before / 2, -0.3);
  });

  await test.step("increase and decrease the load", async () => {
    await tabTo(page, loadSlider(page), "Shift+F6");
    await page.keyboard.press("ArrowRight");
    expect(await currentLoad(page)).toBe(1.1);
    await page.keyboard.press("PageUp");
    expect(await currentLoad(page)).toBe(2);
    await expect.poll(() => utilization(page, "Redirect API")).toBeGreaterThan(before * 0.9);
    await page.keyboard.press("End");
    expect(await currentLoad(page)).toBe(100);
    await expect(page.getByRole("group", { name: /overloaded/ }).first()).toBeVisible();
    await page.keyboard.press("Home");
    expect(await currentLoad(page)).toBe(0.1);
  });

  await test.step("undo and redo the instance change", async () => {
    await page.keyboard.press("Control+Z");
    await expect(componentNode(page, "Redirect API")).toHaveAccessibleName(new RegExp(`, ${count} × `));
    await page.keyboard.press("Control+Shift+Z");
    await expect(componentNode(page, "Redirect API")).toHaveAccessibleName(new RegExp(`, ${2 * count} × `));
    await expect(savedIndicator(page)).toBeVisible();
  });

  await test.step("open and close the shortcut list, then export the design", async () => {
    const shareButton = page.getByRole("button", { name: "Share", exact: true });
    await tabTo(page, page.getByLabel("Component palette").getByRole("button").first(), "F6");
    await tabTo(page, shareButton, "Shift+Tab");
    await page.keyboard.press("?");
    await expect(page.getByRole("dialog", { name: "Keyboard shortcuts" })).toContainText("Undo");
    await page.keyboard.press("Escape");
    await expect(shareButton).toBeFocused();
    const pendingDownload = page.waitForEvent("download");
    await runCommand(page, "Export as PNG");
    expect((await pendingDownload).suggestedFilename()).toContain("URL shortener");
  });
});

test("a user can draw 9 components and read their metrics with only the keyboard", async ({ page }) => {
  await page.goto("/");
  await tabTo(page, page.getByRole("button", { name: /^Blank canvas/ }));
  await page.keyboard.press("Enter");
  await expect(page.getByRole("heading", { name: "Draw a system" })).toBeVisible();
  const acceptName = async (name: string): Promise<void> => {
    await expect(page.getByRole("textbox", { name: `Name of ${name}` })).toBeFocused();
    await page.keyboard.press("Enter");
    await expect(componentNode(page, name)).toBeFocused();
  };
  const addNext = async (direction: string, name: string): Promise<void> => {
    await page.keyboard.press(`Control+Arrow${direction}`);
    await expect(page.getByRole("combobox", { name: /^Suggested after / })).toBeFocused();
    await enter(page, name);
    await acceptName(name);
  };
  await tabTo(page, page.getByLabel("Component palette").getByRole("button", { name: "Client", exact: true }), "F6");
  await page.keyboard.press("Enter");
  await acceptName("Client");
  for (const name of ["Load balancer", "API gateway", "Service"]) await addNext("Right", name);
  await addNext("Up", "Cache");
  await tabTo(page, componentNode(page, "Service"), "Alt+ArrowDown");
  await addNext("Right", "Relational database");
  await tabTo(page, componentNode(page, "Service"), "Alt+ArrowLeft");
  await addNext("Down", "Queue");
  for (const name of ["Worker", "Object storage"]) await addNext("Right", name);

  await runCommand(page, "Set request rate");
  await expect(page.getByRole("textbox", { name: "Requests per second" })).toBeFocused();
  await enter(page, "1k");
  await expect(metricTile(page, "Max throughput")).toContainText(/\d\s?req\/s/u);
  await expect(paneSection(page, "Top risks").getByText(/^Relational database outage/)).toBeInViewport();
  await page.keyboard.press("Shift+J");
  await expect(page.getByRole("list", { name: /^Steps of / })).toBeVisible();
  await expect(componentNodes(page)).toHaveCount(9);
  await expect(connections(page)).toHaveCount(8);
});

test("a user can edit journeys, fail a cache, fix a risk, and shard with only the keyboard", async ({ page }) => {
  // The simulation plays in real time.
  test.slow();
  await tasks.openSketch(page);
  const activate = async (target: Locator, key = "Tab"): Promise<void> => {
    await tabTo(page, target, key);
    await page.keyboard.press("Enter");
  };

  await test.step("add a write journey with an SLO", async () => {
    await tabTo(page, analysisTab(page, "Overview"), "F6");
    await activate(page.getByRole("button", { name: "Add journey" }));
    await expectVisibleFocus(tasks.journeyField(page, "Rate of New journey"));
    await enter(page, "500");
    await tabTo(page, tasks.journeyField(page, "p99 SLO of New journey"));
    await enter(page, "300");
    await tasks.expectWritesAndSlo(page);
  });

  await test.step("find a journey's slowest step", async () => {
    await activate(journeyRow(page, "API"), "Shift+Tab");
    await tasks.expectSlowestStep(page);
    await page.keyboard.press("Escape");
    await expect(page.getByRole("region", { name: "Selected journey" })).toHaveCount(0);
  });

  await test.step("list the single points of failure, and watch Redis fail", async () => {
    await tabTo(page, analysisTab(page, "Overview"), "Shift+Tab");
    await activate(analysisTab(page, "Risks"), "ArrowRight");
    await tasks.expectSinglePointsOfFailure(page);
    await expectVisibleFocus(analysisTab(page, "Risks"));
    await activate(page.getByRole("button", { name: tasks.cacheRisk }));
    await expectVisibleFocus(tasks.riskCard(page).getByRole("button", { name: tasks.cacheRisk }));
    await activate(tasks.riskCard(page).getByRole("button", { name: "What if it fails" }));
    await expect(page.getByRole("heading", { name: "What if", exact: true })).toBeFocused();
    await tabTo(page, loadSlider(page), "Shift+F6");
    await activate(page.getByRole("button", { name: "Simulate", exact: true }));
    await tasks.expectCacheOutage(page);
    await page.keyboard.press("Escape");
    await expect(tasks.player(page)).toHaveCount(0);
  });

  await test.step("apply a top risk's fix", async () => {
    await runCommand(page, "Show overview");
    await tabTo(page, analysisTab(page, "Overview"), "F6");
    await activate(tasks.cacheRiskButton(page));
    const apply = tasks.riskCard(page).getByRole("button", { name: "Apply fix" });
    await expect(apply).toBeEnabled();
    await activate(apply);
    await tasks.expectCacheRiskFixed(page);
    await expect(page.locator("[data-region=pane] :focus")).toHaveCount(1);
  });

  await test.step("change a guessed hit ratio", async () => {
    await tabTo(page, analysisTab(page, "Risks"), "Shift+Tab");
    await activate(analysisTab(page, "Overview"), "ArrowLeft");
    await activate(tasks.questionsButton(page));
    await expect(page.getByRole("button", { name: "Confirm" })).toBeEnabled();
    await tabTo(page, tasks.hitRatioField(page));
    await enter(page, "0");
    await tasks.expectEveryRequest(page);
  });

  await test.step("show 8 shards with 2 read replicas each, one of them hot", async () => {
    await tabTo(page, componentNode(page, "Users"), "F6");
    await activate(componentNode(page, "PostgreSQL"));
    await focusInspector(page);
    for (const [name, value] of [
      ["Replicas", "2"],
      ["Shards", "8"],
      ["Hot shard share", "40%"],
    ] as const) {
      await tabTo(page, tasks.inspectorField(page, name));
      await enter(page, value);
    }
    await tabTo(page, inspectorPane(page).getByRole("radio", { name: "Primary" }));
    await tabTo(page, inspectorPane(page).getByRole("radio", { name: "Replicas" }), "ArrowRight");
    await activate(page.getByRole("button", { name: "Expand shards" }), "Shift+Tab");
    await tasks.expectHotShard(page);
    await expectVisibleFocus(page.getByRole("button", { name: "Collapse shards" }));
  });
});

test("Alt+arrow keys follow connections between components, and focus is visible", async ({ page }) => {
  await page.goto("/#/templates");
  await expect(page.getByRole("searchbox", { name: "Search templates" })).toBeVisible();
  await page.keyboard.press("/");
  await page.keyboard.type("read replicas");
  await tabTo(page, page.getByRole("button", { name: /^Primary with read replicas/ }));
  await page.keyboard.press("Enter");
  await expect(designName(page)).toHaveValue("Primary with read replicas");
  await expect(componentNodes(page).first()).toBeVisible();
  await tabTo(page, componentNodes(page).first(), "F6");
  await page.keyboard.press("Enter");
  await expect(inspectorPane(page).getByRole("textbox").first()).toBeVisible();
  await page.keyboard.press("Alt+ArrowDown");
  await expectVisibleFocus(componentNode(page, "App servers"));
  await page.keyboard.press("Alt+ArrowUp");
  await expectVisibleFocus(componentNode(page, "Users"));
});

test("regions and tooltips are reachable by keyboard", async ({ page }) => {
  await openTemplate(page);

  await test.step("F6 cycles through the regions, and the palette is one tab stop", async () => {
    const palette = page.getByRole("complementary", { name: "Component palette" });
    const client = palette.getByRole("button", { name: "Client", exact: true });
    await expect.poll(() => utilization(page, "Redirect API")).toBeGreaterThan(0);
    await client.focus();
    await page.keyboard.press("F6");
    await expect(componentNodes(page).first()).toBeFocused();
    await page.keyboard.press("F6");
    await expect(loadSlider(page)).toBeFocused();
    await page.keyboard.press("?");
    await expect(page.getByRole("dialog")).toContainText("Focus next pane");
    await page.keyboard.press("Escape");
    await loadSlider(page).focus();
    await page.keyboard.press("F6");
    await expect(analysisTab(page, "Overview")).toBeFocused();
    await page.keyboard.press("F6");
    await expect(client).toBeFocused();
    await page.keyboard.press("Shift+F6");
    await expect(analysisTab(page, "Overview")).toBeFocused();
    await client.focus();
    await page.keyboard.press("ArrowDown");
    await expect(palette.getByRole("button", { name: "Load balancer" })).toBeFocused();
    await page.keyboard.press("End");
    await page.keyboard.press("Enter");
    await expect(page.getByRole("searchbox", { name: "Search components" })).toBeFocused();
    await page.keyboard.press("ArrowDown");
    await expect(palette.getByRole("listitem").first().getByRole("button")).toBeFocused();
    await page.keyboard.press("Escape");
    await expect(palette.getByRole("button", { name: "More components" })).toBeFocused();
  });

  await test.step("an icon shows its tooltip on hover and focus, until Escape", async () => {
    const tools = page.getByRole("toolbar", { name: "Tools" }).getByRole("button");
    const tooltip = page.getByRole("tooltip");
    await page.getByRole("button", { name: "Menu", exact: true }).hover();
    await expect(tooltip).toHaveText("Menu");
    await page.getByRole("button", { name: "All designs" }).hover();
    await expect(tooltip).toHaveCount(0);

    await tools.first().focus();
    await page.keyboard.press("ArrowRight");
    await expect(tools.nth(1)).toBeFocused();
    await expect(tools.nth(1)).toHaveAccessibleDescription(
      new RegExp(`^${await tools.nth(1).getAttribute("aria-label")}`),
    );
    await expect(tooltip).toHaveCount(1);
    await page.keyboard.press("Escape");
    await expect(tooltip).toHaveCount(0);
    await expect(tools.nth(1)).toBeFocused();
  });
});

async function enter(page: Page, text: string): Promise<void> {
  await page.keyboard.type(text);
  await page.keyboard.press("Enter");
}

/** Moves focus from the canvas to the inspector, which is the last region. */
async function focusInspector(page: Page): Promise<void> {
  await expect(inspectorPane(page).getByRole("textbox").first()).toBeVisible();
  await tabTo(page, inspectorPane(page).getByRole("textbox").first(), "F6");
}

/** Presses the key until the target has visible focus. Throws after `maxTabStops` presses. */
async function tabTo(page: Page, target: Locator, key = "Tab"): Promise<void> {
  await expect(target).toBeAttached();
  for (let stop = 0; stop < maxTabStops; stop += 1) {
    if (await target.evaluate((element) => element === document.activeElement)) return expectVisibleFocus(target);
    await page.keyboard.press(key);
    // The canvas moves focus in the next frame.
    await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve))));
  }
  throw new Error(`${target} didn't get focus after ${maxTabStops} presses of ${key}`);
}

/** Asserts that the target has focus, is in view, and looks different without focus. */
async function expectVisibleFocus(target: Locator): Promise<void> {
  await expect(target).toBeFocused();
  await expect(target).toBeInViewport();
  const [focused, blurred] = await target.evaluate((element) => {
    // A field's focus ring is on its parent.
    const elements = [element.parentElement ?? element, element, ...element.querySelectorAll("*")];
    const readStyle = () =>
      elements
        .flatMap((each) => [null, "::before", "::after"].map((pseudo) => getComputedStyle(each, pseudo)))
        .map((style) => [style.outline, style.boxShadow, style.borderColor, style.background, style.stroke])
        .join("\n");
    const before = readStyle();
    element.blur();
    const after = readStyle();
    element.focus({ focusVisible: true } as FocusOptions);
    return [before, after];
  });
  expect(focused === blurred, `${target} looks the same with and without focus`).toBe(false);
}
