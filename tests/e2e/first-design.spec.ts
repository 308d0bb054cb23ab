import type { Locator, Page } from "@playwright/test";
import { expectAccessible, expectNoViolations } from "./support/accessibility.ts";
import { analysisTab, journeyRow, metricTile, openTab, paneSection } from "./support/analysis-pane.ts";
import {
  analysisButton,
  boxOf,
  componentNodes,
  connections,
  coveredComponents,
  openEmptyDesign,
} from "./support/canvas.ts";
import * as tasks from "./support/core-tasks.ts";
import {
  componentNode,
  designName,
  numberIn,
  renameDesign,
  savedIndicator,
  storedDesign,
  storedDesigns,
} from "./support/editor.ts";
import { InputCounter } from "./support/input-counter.ts";
import { expect, test } from "./support/test.ts";

test.use({ storageState: { cookies: [], origins: [] }, viewport: { width: 1440, height: 900 } });

/** Runs a task as a test step, and asserts that it takes at most `limit` clicks, drags, and typed values. */
function withinActions(page: Page, limit: number, title: string, task: (input: InputCounter) => Promise<void>) {
  return test.step(title, async () => {
    const input = new InputCounter(page);
    await task(input);
    expect(input.actions, "actions").toBeLessThanOrEqual(limit);
  });
}

test("on a first visit, one click opens an analyzed design, which is unchanged after a reload", {
  tag: "@quick",
}, async ({ page }) => {
  await page.goto("/#/templates");
  const template = page.getByRole("button", { name: /^URL shortener/ });
  const promised = await numberIn(template.getByText(/^Max throughput/));
  await page.goto("/");
  await expect(page.getByRole("heading", { name: /^Design a system\./ })).toBeVisible();
  await withinActions(page, 1, "open a template", (input) => input.clickOn(template));

  const maxThroughput = metricTile(page, "Max throughput");
  await expect.poll(() => numberIn(maxThroughput).catch(() => null)).toBe(promised);
  await tasks.expectOverview(page, "Redirect API");
  await expect(savedIndicator(page)).toBeVisible();
  await expect(page).toHaveTitle("URL shortener – Plimsoll");
  const stored = await storedDesign(page, "URL shortener");
  // Offscreen components aren't in the DOM. One of the nodes is a region.
  await expect(componentNodes(page)).toHaveCount(stored.nodeCount - 1);

  await page.setViewportSize({ width: 1280, height: 720 });
  await expect.poll(() => coveredComponents(page)).toEqual([]);
  await expect(componentNodes(page)).toHaveCount(stored.nodeCount - 1);
  await page.reload();
  await expect.poll(() => numberIn(maxThroughput).catch(() => null)).toBe(promised);
  await tasks.expectOverview(page, "Redirect API");
  await expect(savedIndicator(page)).toBeVisible();
  expect(await storedDesigns(page)).toEqual([stored]);

  await test.step("a closed pane stays closed, but only in this design", async () => {
    await analysisButton(page).click();
    await page.reload();
    await expect(analysisButton(page)).toHaveAttribute("aria-pressed", "false");
    await page.getByRole("button", { name: "All designs" }).click();
    await page.getByRole("button", { name: /^Chat application/ }).click();
    await expect(maxThroughput).toBeVisible();
  });
});

test("drawing 8 components by mouse and reading their metrics and risks takes at most 20 actions", async ({ page }) => {
  await openEmptyDesign(page);
  const input = new InputCounter(page);
  const centerOf = async (target: Locator) => {
    const { x, y, width, height } = await boxOf(target);
    return { x: x + width / 2, y: y + height / 2 };
  };
  const dragTo = async (source: Locator, to: { readonly x: number; readonly y: number }) => {
    const from = await centerOf(source);
    await input.drag(from, { x: to.x - from.x, y: to.y - from.y });
  };
  const components = [
    ["Client", 230, 200, null],
    ["Load balancer", 230, 400, "Client"],
    ["API gateway", 500, 400, "Load balancer"],
    ["Service", 770, 400, "API gateway"],
    ["Cache", 1040, 200, "Service"],
    ["Relational database", 1040, 400, "Service"],
    ["Queue", 770, 620, "Service"],
    ["Worker", 1040, 620, "Queue"],
  ] as const;
  for (const [name, x, y] of components) {
    await dragTo(page.getByLabel("Component palette").getByRole("button", { name, exact: true }), { x, y });
    await expect(page.getByRole("textbox", { name: `Name of ${name}` })).toBeFocused();
  }
  for (const [name, x, y, caller] of components) {
    if (caller === null) continue;
    await componentNode(page, caller).hover();
    await dragTo(componentNode(page, caller).locator('[data-side="right"]'), { x, y });
    await expect(page.getByRole("group", { name: new RegExp(`^${caller} to ${name}`) })).toHaveCount(1);
    await expect(page.getByRole("textbox", { name: /^Name of/ })).toHaveCount(0);
  }
  await expect(analysisButton(page)).toHaveAttribute("aria-pressed", "false");

  await input.clickOn(componentNode(page, "Client"));
  await input.clickOn(page.getByRole("textbox", { name: "Requests per second" }));
  await input.enter("1k");
  await expect(metricTile(page, "Max throughput")).toContainText(/\d\s?req\/s/u);
  await expect(paneSection(page, "Top risks").getByText(/^Relational database outage/)).toBeInViewport();
  await input.clickOn(paneSection(page, "Journeys").getByRole("rowheader").getByRole("button").first());
  await expect(page.getByRole("list", { name: /^Steps of / })).toBeVisible();
  expect(input.actions).toBeLessThanOrEqual(20);

  await expect(componentNodes(page)).toHaveCount(8);
  await expect(connections(page)).toHaveCount(7);
  await expect.poll(() => coveredComponents(page)).toEqual([]);
});

test("editing journeys, failing a cache, fixing a risk, and sharding each take a few actions", async ({ page }) => {
  // The simulation plays in real time.
  test.slow();
  await tasks.openSketch(page);

  await withinActions(page, 4, "add a write journey with an SLO", async (input) => {
    await input.clickOn(page.getByRole("button", { name: "Add journey" }));
    await expect(tasks.journeyField(page, "Rate of New journey")).toBeFocused();
    await input.enter("500");
    await input.clickOn(tasks.journeyField(page, "p99 SLO of New journey"));
    await input.enter("300");
    await tasks.expectWritesAndSlo(page);
  });

  await withinActions(page, 1, "find a journey's slowest step", async (input) => {
    await input.clickOn(journeyRow(page, "API"));
    await tasks.expectSlowestStep(page);
  });
  await page.getByRole("button", { name: "Deselect journey" }).click();

  await withinActions(page, 4, "list the single points of failure, and watch Redis fail", async (input) => {
    await input.clickOn(analysisTab(page, "Risks"));
    await tasks.expectSinglePointsOfFailure(page);
    await input.clickOn(page.getByRole("button", { name: tasks.cacheRisk }));
    await input.clickOn(tasks.riskCard(page).getByRole("button", { name: "What if it fails" }));
    await input.clickOn(page.getByRole("button", { name: "Simulate", exact: true }));
    await tasks.expectCacheOutage(page);
  });
  await tasks.player(page).getByRole("button", { name: "Stop" }).click();
  await openTab(page, "Overview");

  await withinActions(page, 2, "apply a top risk's fix", async (input) => {
    await input.clickOn(tasks.cacheRiskButton(page));
    await input.clickOn(tasks.riskCard(page).getByRole("button", { name: "Apply fix" }));
    await tasks.expectCacheRiskFixed(page);
  });

  await openTab(page, "Overview");
  await withinActions(page, 3, "change a guessed hit ratio", async (input) => {
    await input.clickOn(tasks.questionsButton(page));
    await expect(page.getByRole("button", { name: "Confirm" })).toBeEnabled();
    await input.clickOn(tasks.hitRatioField(page));
    await input.enter("0");
    await tasks.expectEveryRequest(page);
  });

  await withinActions(page, 6, "show 8 shards with 2 read replicas each, one of them hot", async (input) => {
    await input.clickOn(page.getByRole("textbox", { name: "Quick add" }));
    await input.enter("postgres (8 shards) with 2 read replicas");
    await input.clickOn(componentNode(page, "PostgreSQL"));
    await input.clickOn(tasks.inspectorField(page, "Hot shard share"));
    await input.enter("40%");
    await input.clickOn(page.getByRole("button", { name: "Expand shards" }));
    await tasks.expectHotShard(page);
  });
});

test("a design is listed with a thumbnail, and can be renamed, duplicated, trashed, and restored", async ({ page }) => {
  await page.goto("/");
  const template = page.getByRole("button", { name: /^URL shortener/ });
  await expect(template.locator("svg, img").first()).toBeVisible();
  await expectNoViolations(page, "the empty home page");
  await template.click();
  await expect(savedIndicator(page)).toBeVisible();
  await page.getByRole("button", { name: "All designs" }).click();
  const card = page.getByRole("listitem").filter({ has: page.getByRole("link", { name: "Open URL shortener" }) });
  await expect(card).toContainText("12 components");
  await expect(card.getByRole("link").locator("svg, img").first()).toBeVisible();
  await expect(page.getByRole("heading", { name: "Recent designs" })).toBeVisible();
  await expectNoViolations(page, "the home page with a design");

  await page.getByRole("button", { name: "More actions for URL shortener" }).click();
  await expect(page.getByRole("menuitem", { name: "Rename" })).toBeVisible();
  // Menus render at the end of the body, outside any landmark, so only the WCAG rules apply.
  await expectAccessible(page, "a design's menu", "[role=menu]");
  await page.getByRole("menuitem", { name: "Rename" }).click();
  await renameDesign(page, "Links");
  await page.getByRole("button", { name: "More actions for Links" }).click();
  await page.getByRole("menuitem", { name: "Duplicate" }).click();
  await expect(page.getByRole("link", { name: "Open Links (copy)" })).toBeVisible();

  await page.getByRole("button", { name: "More actions for Links", exact: true }).click();
  await page.getByRole("menuitem", { name: "Move to trash" }).click();
  await expect(page.getByRole("link", { name: "Open Links", exact: true })).toHaveCount(0);
  await page.getByRole("button", { name: "Undo", exact: true }).click();
  await page.getByRole("link", { name: "Open Links", exact: true }).click();

  await expect(designName(page)).toHaveValue("Links");
  const [original, copy] = [await storedDesign(page, "Links"), await storedDesign(page, "Links (copy)")];
  expect(copy.text).toBe(original.text.replace('"name": "Links"', '"name": "Links (copy)"'));

  await page.getByRole("button", { name: "All designs" }).click();
  await page.getByRole("button", { name: "More actions for Links (copy)" }).click();
  await page.getByRole("menuitem", { name: "Move to trash" }).click();
  await page.getByRole("button", { name: "Trash 1" }).click();
  await expectNoViolations(page, "the trash, with a message");
});
