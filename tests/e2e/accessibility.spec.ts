import { expectNoBarriers } from "./support/barriers.ts";
import { chooseInMenu, openTemplate, part } from "./support/editor.ts";
import { openPage, openPlace, pageNames, placeNames } from "./support/pages.ts";
import { expect, test } from "./support/test.ts";

test("the home screen has no barriers, empty, with designs and with the trash", { tag: "@long" }, async ({ page }) => {
  await page.goto("/");
  await expect(
    page
      .getByRole("button", { name: /^URL shortener/ })
      .locator("svg, img")
      .first(),
  ).toBeVisible();
  await expectNoBarriers(page, "empty");
  await openTemplate(page);
  await page.getByRole("button", { name: "All designs" }).click();
  await expect(page.getByRole("heading", { name: "Your designs" })).toBeVisible();
  await page.getByRole("button", { name: "More for URL shortener" }).click();
  await expect(page.getByRole("menuitem", { name: "Rename" })).toBeVisible();
  await expectNoBarriers(page, "with a design and its menu");
  await page.getByRole("menuitem", { name: "Move to the trash" }).click();
  await page.getByRole("button", { name: "Trash 1" }).click();
  await expectNoBarriers(page, "the trash, with a message");
});

test("the page about the models has no barriers", { tag: "@long" }, async ({ page }) => {
  await page.goto("/#/fidelity");
  await expect(page.getByRole("heading", { name: "How right the numbers are" })).toBeVisible();
  await expectNoBarriers(page, "fidelity");
});

test("the editor has no barriers, on any place, over the limit or below it", { tag: "@long" }, async ({ page }) => {
  await openTemplate(page);
  await expect(part(page, "Redirect API")).toHaveAccessibleName(/p99/);
  await expectNoBarriers(page, "the whole");
  for (const place of placeNames) {
    await openPlace(page, place);
    await expectNoBarriers(page, place, "[role=tabpanel]");
  }
  await part(page, "Redirect API").click();
  await expect(page.getByRole("textbox", { name: "Instances", exact: true })).toBeVisible();
  await expectNoBarriers(page, "a part and its settings", "[data-region=pane]");
  await page.getByRole("slider", { name: "Load" }).press("End");
  await expect(part(page, "Edge gateway")).toHaveAccessibleName(/overloaded/);
  await openPlace(page, "Summary");
  await expectNoBarriers(page, "overloaded");
});

test("no page of the analysis has barriers", { tag: "@long" }, async ({ page }) => {
  // Every page is examined whole.
  test.slow();
  await openTemplate(page);
  for (const name of pageNames) {
    await openPage(page, name);
    await expectNoBarriers(page, name, "[role=tabpanel]");
  }
});

test("the history of versions has no barriers, with what changed and with a part looked at", { tag: "@long" }, async ({
  page,
}) => {
  await openTemplate(page);
  await part(page, "Link cache").click();
  await page.keyboard.press("Delete");
  await expect(part(page, "Link cache")).toHaveCount(0);
  await page.keyboard.press("Shift+H");
  await expect(page.getByRole("row", { name: /^Largest load .* worse$/ })).toBeVisible();
  await expectNoBarriers(page, "what changed");
  await page.getByRole("group", { name: "Version on the board" }).getByLabel("Before").check();
  await part(page, "Link cache").click();
  await expect(page.getByRole("textbox", { name: "Instances", exact: true })).toBeVisible();
  await expectNoBarriers(page, "a part of an earlier version");
});

test("what figures rest on has no barriers", { tag: "@long" }, async ({ page }) => {
  await openTemplate(page);
  await openPage(page, "Certainty");
  await expect(page.getByRole("heading", { name: /^Rests most on/ })).toBeVisible({ timeout: 45_000 });
  await expectNoBarriers(page, "Certainty", "[role=tabpanel]");
});

test("answers about failures have no barriers", { tag: "@long" }, async ({ page }) => {
  await openTemplate(page);
  await openPage(page, "What if");
  await page.getByRole("button", { name: /^Practise/ }).click({ timeout: 30_000 });
  for (const view of ["Practise", "Answers", "Checklist"]) {
    await page.getByRole("dialog").getByRole("radio", { name: view }).check({ force: true });
    await expect(page.getByRole("dialog").getByRole("heading", { level: 3 })).toBeVisible();
    await expectNoBarriers(page, view, "dialog");
  }
});

test("dialogs and menus have no barriers", { tag: "@long" }, async ({ page }) => {
  await openTemplate(page);
  await page.getByRole("button", { name: "Export at once" }).click();
  await expect(page.getByRole("menuitem").first()).toBeVisible();
  await expectNoBarriers(page, "export", "[role=menu]");
  await page.keyboard.press("Escape");
  await openPage(page, "Capacity");
  await page.getByRole("button", { name: "Plan capacity" }).click();
  await expect(page.getByRole("heading", { name: /your peak/ })).toBeVisible({ timeout: 30_000 });
  await expectNoBarriers(page, "the plan", "dialog");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Control+K");
  await expect(page.getByRole("dialog", { name: "Commands" })).toBeVisible();
  await expectNoBarriers(page, "commands", "dialog[open]");
  await page.keyboard.press("Escape");
  await chooseInMenu(page, "Keyboard shortcuts");
  await expect(page.getByRole("dialog", { name: "Keyboard shortcuts" })).toBeVisible();
  await expectNoBarriers(page, "shortcuts", "dialog[open]");
});

test("the recovery page has no barriers", { tag: "@long" }, async ({ page }) => {
  await openTemplate(page);
  await page.goto("about:blank");
  await page.goto("/#/recover");
  await expect(page.getByRole("heading", { name: "Recover designs" })).toBeVisible();
  await expectNoBarriers(page, "recovery");
});

test.describe("when less motion is asked for", () => {
  test.use({ contextOptions: { reducedMotion: "reduce" } });

  test("nothing moves by itself", { tag: "@long" }, async ({ page }) => {
    await openTemplate(page);
    await expect(part(page, "Redirect API")).toHaveAccessibleName(/p99/);
    await page.getByRole("button", { name: "Export at once" }).click();
    await expect(page.getByRole("menuitem").first()).toBeVisible();
    expect(await page.evaluate(movements)).toEqual([]);
    await page.keyboard.press("Escape");
    await page.keyboard.press("?");
    await expect(page.getByRole("dialog", { name: "Keyboard shortcuts" })).toBeVisible();
    expect(await page.evaluate(movements)).toEqual([]);
  });
});

test("at rest nothing moves, whatever is asked for", async ({ page }) => {
  await openTemplate(page);
  await expect(part(page, "Redirect API")).toHaveAccessibleName(/p99/);
  await expect.poll(() => page.evaluate(() => document.getAnimations().length)).toBe(0);
});

/** Every transition and animation that runs, or would, for longer than a blink. Runs in the page. */
function movements(): readonly string[] {
  const longestSeconds = 0.02;
  const running = document.getAnimations().map((animation) => `running: ${animation.id}`);
  const declared = [...document.querySelectorAll("*")].flatMap((element) => {
    const { animationName, animationDuration, transitionDuration, transitionProperty } = getComputedStyle(element);
    const lasts = (durations: string) => durations.split(",").some((text) => Number.parseFloat(text) > longestSeconds);
    const isMoving = animationName !== "none" && lasts(animationDuration);
    const isChanging = transitionProperty !== "none" && lasts(transitionDuration);
    return isMoving || isChanging ? [`${element.tagName} ${element.getAttribute("class")} ${transitionProperty}`] : [];
  });
  return [...running, ...declared];
}
