import type { Page } from "@playwright/test";
import { expectAccessible, expectNoViolations } from "./support/accessibility.ts";
import { allSettings, inspectorPane, openJourney, openSection, openTab, tabNames } from "./support/analysis-pane.ts";
import { openEmptyDesign } from "./support/canvas.ts";
import { pointOn } from "./support/connections.ts";
import * as tasks from "./support/core-tasks.ts";
import { clickMenuItem, componentNode, loadSlider, openTemplate } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";
import { openOutages } from "./support/what-if.ts";

/** Expands every collapsed section of a tab or the inspector, and waits until their content has loaded. */
async function expandSections(page: Page, within: string): Promise<void> {
  const collapsed = page.locator(`${within} h3 > button[aria-expanded=false]`);
  await expect(page.locator(`${within} h3`).first()).toBeVisible();
  while ((await collapsed.count()) > 0) await collapsed.first().click();
  await expect(page.locator(within).locator("[role=progressbar], [aria-busy=true]")).toHaveCount(0, {
    timeout: 45_000,
  });
}

test("the editor has no accessibility violations on any tab, at normal load or overloaded", async ({ page }) => {
  // Running axe on each tab is slow.
  test.slow();
  await openTemplate(page);
  await page.getByRole("button", { name: /^Follow a link/ }).click();
  await expect(page.getByRole("list", { name: /^Steps of / })).toBeVisible();
  await expect.poll(() => page.evaluate(() => document.getAnimations().length), "animations while idle").toBe(0);
  await expectNoViolations(page, "the whole editor");
  for (const tab of tabNames.slice(1)) {
    await openTab(page, tab);
    await expandSections(page, "[data-region=pane]");
    await expectNoViolations(page, tab, "[data-region=pane]");
  }
  await componentNode(page, "Redirect API").click();
  await expect(tasks.inspectorField(page, "Instances")).toBeVisible();
  await openTab(page, "Overview");
  await loadSlider(page).press("End");
  await expect(page.getByRole("group", { name: /overloaded/ }).first()).toBeVisible();
  await expectNoViolations(page, "overloaded");
});

test("the empty canvas, inspectors, shards, questions, and player have no accessibility violations", async ({
  page,
}) => {
  test.slow();
  await page.setViewportSize({ width: 1440, height: 900 });
  await openEmptyDesign(page);
  await expectNoViolations(page, "the empty canvas");
  await tasks.openSketch(page);
  const checkInspector = async (label: string): Promise<void> => {
    await expandSections(page, "[data-region=inspector]");
    await expectNoViolations(page, label, "[data-region=pane]");
  };

  await tasks.questionsButton(page).click({ timeout: 30_000 });
  await expect(page.getByRole("radio").first()).toBeVisible();
  await expectNoViolations(page, "a question");
  await page.getByRole("button", { name: "Back", exact: true }).press("Enter");
  await expect(page.getByRole("tab", { name: "Overview" })).toBeFocused();
  const { x, y } = await pointOn(page.getByRole("group", { name: /^API to PostgreSQL/ }), 0.9);
  await page.mouse.click(x, y);
  await checkInspector("a connection");
  await page.getByRole("button", { name: "Close inspector" }).click();
  await openJourney(page, "API");
  await page.getByRole("button", { name: /^Settings of (Reads|Writes)/ }).click();
  await checkInspector("a journey");
  await inspectorPane(page).getByRole("button", { name: "Design settings" }).click();
  await checkInspector("the design");
  for (const name of ["Users", "API", "PostgreSQL"]) {
    await componentNode(page, name).click();
    await expect(inspectorPane(page).getByRole("heading", { name, exact: true })).toBeVisible();
    await allSettings(page).focus();
    await checkInspector(name);
  }

  await tasks.inspectorField(page, "Shards").fill("8");
  await tasks.inspectorField(page, "Hot shard share").fill("40%");
  await tasks.inspectorField(page, "Replicas").fill("2");
  await page.getByRole("button", { name: "Expand shards" }).click();
  await expect(componentNode(page, "PostgreSQL").getByText("Hot shard", { exact: true })).toBeVisible();
  await page.getByRole("button", { name: "About shard key" }).press("Enter");
  await expectNoViolations(page, "an expanded database, with a setting's help");

  await tasks.openSketch(page);
  await page.getByRole("button", { name: tasks.cacheRisk }).click();
  await tasks.riskCard(page).getByRole("button", { name: "What if it fails" }).click();
  await page.getByRole("button", { name: "Simulate", exact: true }).click();
  await openTab(page, "Risks");
  await tasks.expectCacheOutage(page);
  await tasks.player(page).getByRole("button", { name: "Pause" }).click();
  await expectNoViolations(page, "the player and a risk, during an outage");
  await openTab(page, "Overview");
  await expect(page.getByRole("heading", { name: "Simulating a scenario." })).toBeVisible();
  await expectNoViolations(page, "the tiles, during an outage");
});

test("dialogs, menus, and the recovery page have no accessibility violations", async ({ page }) => {
  await openTemplate(page);

  await test.step("menus and dialogs", async () => {
    await page.getByRole("button", { name: "Menu", exact: true }).click();
    await expect(page.getByRole("menuitem").first()).toBeVisible();
    await expectAccessible(page, "the main menu", "[role=menu]");
    await page.keyboard.press("Escape");
    await openSection(page, "Utilization by component");
    await page.getByRole("button", { name: "Plan capacity" }).click();
    await expect(page.getByRole("status").filter({ hasText: /peak load/ })).toBeVisible({ timeout: 30_000 });
    await expectNoViolations(page, "the capacity plan", "[role=tabpanel]");
    await page.keyboard.press("Control+K");
    await expect(page.getByRole("dialog", { name: "Commands" })).toBeVisible();
    await expectNoViolations(page, "commands", "dialog[open]");
    await page.keyboard.press("Escape");
    await clickMenuItem(page, "Keyboard shortcuts");
    await expect(page.getByRole("dialog", { name: "Keyboard shortcuts" })).toBeVisible();
    await expectNoViolations(page, "shortcuts", "dialog[open]");
  });

  await test.step("the failure drill", async () => {
    await page.keyboard.press("Escape");
    await openOutages(page);
    await page.getByRole("button", { name: /^Practice/ }).click({ timeout: 30_000 });
    for (const view of ["Practice", "Answers", "Checklist"]) {
      await page.getByRole("dialog").getByRole("radio", { name: view }).check({ force: true });
      await expect(page.getByRole("dialog").getByRole("heading", { level: 3 })).toBeVisible();
      await expectNoViolations(page, view, "dialog");
    }
  });

  await test.step("the recovery page", async () => {
    await page.goto("about:blank");
    await page.goto("/#/recover");
    await expect(page.getByRole("heading", { name: "Recover designs" })).toBeVisible();
    await expectNoViolations(page, "recovery");
  });
});

test.describe("with reduced motion", () => {
  test.use({ contextOptions: { reducedMotion: "reduce" } });

  test("the first run, menus, and dialogs have no animations or transitions", async ({ page }) => {
    await page.goto("/");
    await expect(page.getByRole("button", { name: /^Blank canvas/ })).toBeVisible();
    expect(await page.evaluate(listAnimations)).toEqual([]);
    await openEmptyDesign(page);
    expect(await page.evaluate(listAnimations)).toEqual([]);
    await page.emulateMedia({ reducedMotion: "no-preference" });
    expect(await page.evaluate(() => document.getAnimations().length), "the dragged tile").toBeGreaterThan(0);
    await page.emulateMedia({ reducedMotion: "reduce" });
    await openTemplate(page);
    await expect(componentNode(page, "Redirect API")).toHaveAccessibleName(/per second/);
    await page.getByRole("button", { name: "Menu", exact: true }).click();
    await expect(page.getByRole("menuitem").first()).toBeVisible();
    expect(await page.evaluate(listAnimations)).toEqual([]);
    await page.keyboard.press("Escape");
    await page.keyboard.press("?");
    await expect(page.getByRole("dialog", { name: "Keyboard shortcuts" })).toBeVisible();
    expect(await page.evaluate(listAnimations)).toEqual([]);
  });
});

/**
 * Lists running animations, and elements that declare an animation or transition longer than 20 ms. Runs in the page.
 */
function listAnimations(): readonly string[] {
  const maxSeconds = 0.02;
  const running = document.getAnimations().map((animation) => `running: ${animation.id}`);
  const declared = [...document.querySelectorAll("*")].flatMap((element) => {
    const { animationName, animationDuration, transitionDuration, transitionProperty } = getComputedStyle(element);
    const exceedsMax = (durations: string) => durations.split(",").some((text) => Number.parseFloat(text) > maxSeconds);
    const hasAnimation = animationName !== "none" && exceedsMax(animationDuration);
    const hasTransition = transitionProperty !== "none" && exceedsMax(transitionDuration);
    return hasAnimation || hasTransition
      ? [`${element.tagName} ${element.getAttribute("class")} ${transitionProperty}`]
      : [];
  });
  return [...running, ...declared];
}
