import { sampleOf } from "../support/sample-size.ts";
import { expectAccessible } from "./support/accessibility.ts";
import { openPage, openTab, pageNames, tabNames } from "./support/analysis-pane.ts";
import { clickMenuItem, componentNode, openTemplate } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("the home page and the trash have no accessibility violations", { tag: "@prove" }, async ({ page }) => {
  await page.goto("/");
  await expect(
    page
      .getByRole("button", { name: /^URL shortener/ })
      .locator("svg, img")
      .first(),
  ).toBeVisible();
  await expectAccessible(page, "empty");
  await openTemplate(page);
  await page.getByRole("button", { name: "All designs" }).click();
  await expect(page.getByRole("heading", { name: "Your designs" })).toBeVisible();
  await page.getByRole("button", { name: "More actions for URL shortener" }).click();
  await expect(page.getByRole("menuitem", { name: "Rename" })).toBeVisible();
  await expectAccessible(page, "with a design and its menu");
  await page.getByRole("menuitem", { name: "Move to trash" }).click();
  await page.getByRole("button", { name: "Trash 1" }).click();
  await expectAccessible(page, "the trash, with a message");
});

test("the model accuracy page has no accessibility violations", { tag: "@prove" }, async ({ page }) => {
  await page.goto("/#/fidelity");
  await expect(page.getByRole("heading", { name: "Model accuracy" })).toBeVisible();
  await expectAccessible(page, "model accuracy");
});

test("the editor has no accessibility violations on any tab, at normal load or overloaded", async ({ page }) => {
  await openTemplate(page);
  await expect(componentNode(page, "Redirect API")).toHaveAccessibleName(/per second/);
  await expect.poll(() => page.evaluate(() => document.getAnimations().length), "animations while idle").toBe(0);
  await expectAccessible(page, "the whole editor");
  for (const tab of tabNames) {
    await openTab(page, tab);
    await expectAccessible(page, tab, "[role=tabpanel]");
  }
  await componentNode(page, "Redirect API").click();
  await expect(page.getByRole("textbox", { name: "Instances", exact: true })).toBeVisible();
  await expectAccessible(page, "the inspector", "[data-region=pane]");
  await page.getByRole("slider", { name: "Load" }).press("End");
  await expect(componentNode(page, "Edge gateway")).toHaveAccessibleName(/overloaded/);
  await openTab(page, "Summary");
  await expectAccessible(page, "overloaded");
});

test("the analysis detail pages have no accessibility violations", async ({ page }) => {
  // Running axe on each page is slow.
  test.slow();
  await openTemplate(page);
  for (const name of sampleOf(pageNames, 3)) {
    await openPage(page, name);
    await expectAccessible(page, name, "[role=tabpanel]");
  }
});

test("the version history has no accessibility violations", { tag: "@prove" }, async ({ page }) => {
  await openTemplate(page);
  await componentNode(page, "Link cache").click();
  await page.keyboard.press("Delete");
  await expect(componentNode(page, "Link cache")).toHaveCount(0);
  await page.keyboard.press("Shift+H");
  await expect(page.getByRole("row", { name: /^Max throughput .* worse$/ })).toBeVisible();
  await expectAccessible(page, "the list of changes");
  await page.getByRole("group", { name: "Version shown on canvas" }).getByLabel("Before").check();
  await componentNode(page, "Link cache").click();
  await expect(page.getByRole("textbox", { name: "Instances", exact: true })).toBeVisible();
  await expectAccessible(page, "a component of an earlier version");
});

test("dialogs, menus, and the recovery page have no accessibility violations", { tag: "@prove" }, async ({ page }) => {
  await openTemplate(page);

  await test.step("menus and dialogs", async () => {
    await page.getByRole("button", { name: "Export", exact: true }).click();
    await expect(page.getByRole("menuitem").first()).toBeVisible();
    await expectAccessible(page, "export", "[role=menu]");
    await page.keyboard.press("Escape");
    await openPage(page, "Capacity");
    await page.getByRole("button", { name: "Plan capacity" }).click();
    await expect(page.getByRole("heading", { name: /peak load/ })).toBeVisible({ timeout: 30_000 });
    await expectAccessible(page, "the capacity plan", "dialog");
    await page.keyboard.press("Escape");
    await page.keyboard.press("Control+K");
    await expect(page.getByRole("dialog", { name: "Commands" })).toBeVisible();
    await expectAccessible(page, "commands", "dialog[open]");
    await page.keyboard.press("Escape");
    await clickMenuItem(page, "Keyboard shortcuts");
    await expect(page.getByRole("dialog", { name: "Keyboard shortcuts" })).toBeVisible();
    await expectAccessible(page, "shortcuts", "dialog[open]");
  });

  await test.step("the sensitivity analysis", async () => {
    await page.keyboard.press("Escape");
    await openPage(page, "Sensitivity");
    await expect(page.getByRole("heading", { name: /^Most sensitive to/ })).toBeVisible({ timeout: 45_000 });
    await expectAccessible(page, "Sensitivity", "[role=tabpanel]");
  });

  await test.step("the failure drill", async () => {
    await openPage(page, "What-if");
    await page.getByRole("button", { name: /^Practice/ }).click({ timeout: 30_000 });
    for (const view of ["Practice", "Answers", "Checklist"]) {
      await page.getByRole("dialog").getByRole("radio", { name: view }).check({ force: true });
      await expect(page.getByRole("dialog").getByRole("heading", { level: 3 })).toBeVisible();
      await expectAccessible(page, view, "dialog");
    }
  });

  await test.step("the recovery page", async () => {
    await page.goto("about:blank");
    await page.goto("/#/recover");
    await expect(page.getByRole("heading", { name: "Recover designs" })).toBeVisible();
    await expectAccessible(page, "recovery");
  });
});

test.describe("with reduced motion", () => {
  test.use({ contextOptions: { reducedMotion: "reduce" } });

  test("menus and dialogs have no animations or transitions", async ({ page }) => {
    await openTemplate(page);
    await expect(componentNode(page, "Redirect API")).toHaveAccessibleName(/per second/);
    await page.getByRole("button", { name: "Export", exact: true }).click();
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
