import type { Page } from "@playwright/test";
import { expectAccessible } from "./support/accessibility.ts";
import { boxOf, componentNodes, connections, openEmptyDesign, settledBoxOf } from "./support/canvas.ts";
import { componentNode, loadSlider, runCommand, savedIndicator } from "./support/editor.ts";
import { InputCounter } from "./support/input-counter.ts";
import { expect, test } from "./support/test.ts";
import { clearDesign } from "./support/undo.ts";

// With reduced motion, the viewport moves without animation.
test.use({ contextOptions: { reducedMotion: "reduce" } });

const quickAddField = (page: Page) => page.getByRole("textbox", { name: "Quick add" });
const undo = (page: Page) => page.getByRole("button", { name: /^Undo/ });

test("a three-tier design takes 13 keystrokes and no clicks", { tag: "@quick" }, async ({ page }) => {
  await openEmptyDesign(page);
  const input = new InputCounter(page);
  await input.type("web->api->pg");
  await input.press("Enter");
  for (const name of ["Web", "API", "PostgreSQL"]) await expect(componentNode(page, name)).toBeVisible();
  await expect(page.getByRole("group", { name: /^Web to API/ })).toHaveCount(1);
  await expect(page.getByRole("group", { name: /^API to PostgreSQL/ })).toHaveCount(1);
  expect(input).toMatchObject({ keys: 13, clicks: 0, drags: 0 });
  // Quick add stays open and empty, and the next entry continues from the last component.
  await expect(quickAddField(page)).toBeFocused();
  await expect(quickAddField(page)).toHaveValue("");
  await page.keyboard.type("-> replica");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("group", { name: /^PostgreSQL to Replica/ })).toHaveCount(1);
});

test("typing on the canvas adds, renames, and changes components", async ({ page }) => {
  await openEmptyDesign(page);

  await test.step("an 11-component ticket shop takes 93 keystrokes, matches its preview, and is one undo step", async () => {
    const input = new InputCounter(page);
    await input.type("fans->cdn,gw;gw->search api->elastic;gw->booking api->redis,pg,kafka;kafka->mail worker->ses");
    await expect(page.getByText("11 new components, 10 connections").first()).toBeVisible();
    const ghost = page.locator("[data-ghost]", { hasText: "Mail worker" });
    // After typing stops, the viewport moves to fit the whole preview.
    const previewBox = await settledBoxOf(ghost);
    expect(previewBox.y).toBeLessThan(660);
    await input.press("Enter");
    expect(input).toMatchObject({ keys: 93, clicks: 0, drags: 0 });
    await expect(componentNodes(page)).toHaveCount(11);
    await expect(connections(page)).toHaveCount(10);
    const finalBox = await settledBoxOf(componentNode(page, "Mail worker"));
    expect(Math.hypot(finalBox.x - previewBox.x, finalBox.y - previewBox.y)).toBeLessThan(2);
    await expect(page.locator("[data-ghost]")).toHaveCount(0);
    await expect(undo(page)).toHaveAccessibleName(/^Undo: Add /);
    await page.keyboard.press("Escape");
    await page.keyboard.press("Control+z");
    await expect(componentNodes(page)).toHaveCount(0);
  });

  await test.step("typing renames the selection, typing an amount changes its settings, and no tool stays active", async () => {
    await page.keyboard.type("fans -> api -> pg");
    await page.keyboard.press("Enter");
    await page.keyboard.press("Escape");

    await componentNode(page, "PostgreSQL").click();
    await page.keyboard.type("Booking DB");
    await page.keyboard.press("Enter");
    await expect(componentNode(page, "Booking DB")).toBeFocused();

    const input = new InputCounter(page);
    await componentNode(page, "Fans").click();
    await input.type("1k/s");
    await input.press("Enter");
    expect(input.keys).toBe(5);
    await expect(componentNode(page, "Fans")).toHaveAccessibleName(/1,000 per second/u);

    // X starts a simulation after a short delay, but typing two characters in a row enters text instead.
    await componentNode(page, "API").click();
    await page.keyboard.type("x4");
    await page.keyboard.press("Enter");
    await expect(componentNode(page, "API")).toHaveAccessibleName(/4 instances/);

    await page.getByRole("group", { name: /^Fans to API/ }).focus();
    await page.keyboard.press("Enter");
    await page.keyboard.type("HTTPS");
    await page.keyboard.press("Enter");
    await expect(page.getByRole("group", { name: /^Fans to API.*HTTPS/ })).toHaveCount(1);
    await expect(loadSlider(page), "a simulation would replace the slider").toBeVisible();
    await page.keyboard.press("Escape");
    await page.keyboard.press("Control+z");
    await expect(page.getByRole("group", { name: /^Fans to API.*HTTPS/ })).toHaveCount(0);
    await expect(componentNodes(page)).toHaveCount(3);
  });

  await test.step("with single-key shortcuts off, any character starts quick add, and Shift+Enter changes the component type", async () => {
    await clearDesign(page);
    await runCommand(page, "Single-key shortcuts");
    await page.keyboard.press("v");
    await expect(quickAddField(page)).toHaveValue("v");
    await page.keyboard.type("ideo store");
    await page.keyboard.press("Enter");
    await page.keyboard.press("Escape");
    await componentNode(page, "Video store").click();
    await page.keyboard.press("Shift+Enter");
    await expect(page.getByRole("listbox", { name: "Change Video store to" })).toBeVisible();
    await page.keyboard.type("object storage");
    await page.keyboard.press("Enter");
    await expect(componentNode(page, "Video store")).toHaveAccessibleName(/object/i);
    await expect(undo(page)).toHaveAccessibleName("Undo: Change Video store to Object storage");
  });
});

test("text on the canvas survives Escape and a reload, and one undo removes it", async ({ page }) => {
  await openEmptyDesign(page);
  await page.mouse.dblclick(600, 300);
  await page.keyboard.type("No seat is sold twice");
  await page.keyboard.press("Escape");
  const text = page.getByRole("group", { name: "Text: No seat is sold twice" });
  await expect(text).toBeVisible();
  await expect(savedIndicator(page)).toBeVisible();
  await page.reload();
  await expect(text).toBeVisible();
  await page.keyboard.press("Control+z");
  await expect(text).toHaveCount(0);
});

test("quick add retains its text through Escape and a reload, and Up recalls earlier entries", async ({ page }) => {
  await openEmptyDesign(page);
  await page.keyboard.type("api");
  await page.keyboard.press("Enter");
  await expect(componentNode(page, "API")).toBeVisible();
  await page.keyboard.type("api -> red");
  await page.keyboard.press("Escape");
  await expect(savedIndicator(page)).toBeVisible();
  await page.reload();
  await expect(componentNode(page, "API")).toBeVisible();
  await page.keyboard.press("/");
  await expect(quickAddField(page)).toHaveValue("api -> red");
  await expect(page.getByRole("list", { name: "Suggestions" })).toBeVisible();
  await page.keyboard.press("Tab");
  await expect(quickAddField(page)).toHaveValue("api -> Redis");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("group", { name: /^API to Redis/ })).toHaveCount(1);
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("ArrowUp");
  await expect(quickAddField(page)).toHaveValue("api");
});

test("drawing tools add components in a few actions", async ({ page }) => {
  await openEmptyDesign(page);

  await test.step("a three-tier design takes one click, two drags, and three keystrokes with the mouse", async () => {
    const input = new InputCounter(page);
    await input.press("o");
    await input.click(330, 200);
    for (const name of ["Client", "Service"]) {
      const { x, y, width, height } = await boxOf(componentNode(page, name));
      await page.mouse.move(x + width / 2, y + height / 2);
      const dot = await boxOf(componentNode(page, name).locator('[data-side="bottom"]'));
      await input.drag({ x: dot.x + dot.width / 2, y: dot.y + dot.height / 2 }, { x: 0, y: 110 });
      await expect(page.getByRole("listbox").getByRole("option").first()).toBeVisible();
      await input.press("Enter");
    }
    expect(input).toMatchObject({ keys: 3, clicks: 1, drags: 2 });
    await expect(page.getByRole("group", { name: /^Client to Service/ })).toHaveCount(1);
    await expect(page.getByRole("group", { name: /^Service to Relational database/ })).toHaveCount(1);
  });

  await test.step("typing a product name sets a plain box's type, and one undo keeps the typed name", async () => {
    await clearDesign(page);
    await page.keyboard.press("r");
    await page.mouse.click(480, 300);
    await page.keyboard.type("postgres");
    await page.keyboard.press("Enter");
    await expect(componentNode(page, "PostgreSQL")).toHaveAccessibleName(/database/);
    await expect(undo(page)).toHaveAccessibleName("Undo: Rename to PostgreSQL");
    await page.keyboard.press("Control+z");
    await expect(componentNode(page, "postgres")).toBeVisible();
  });
});

test("quick add is accessible, corrects typos, and takes several lines", async ({ page }) => {
  await openEmptyDesign(page);

  await test.step("the empty canvas, quick add, and its suggestions have no accessibility violations", async () => {
    await expectAccessible(page, "the empty canvas", "main");
    await page.keyboard.type("api x4 -> (postgrse), red");
    await expect(page.getByRole("list", { name: "Suggestions" })).toBeVisible();
    await expectAccessible(page, "quick add", "main");
    await page.keyboard.press("Enter");
    await page.keyboard.press("Escape");
    await componentNode(page, "API").focus();
    await page.keyboard.press("Enter");
    await page.keyboard.press("Control+ArrowRight");
    await expect(page.getByRole("option").first()).toBeVisible();
    await expectAccessible(page, "the next component picker");
  });

  await test.step("quick add suggests a correction for a typo without taking focus", async () => {
    await clearDesign(page);
    await page.keyboard.type("api -> (postgrse)");
    await page.getByRole("button", { name: "PostgreSQL?" }).click();
    await expect(quickAddField(page)).toHaveValue("api -> (PostgreSQL)");
    await expect(quickAddField(page)).toBeFocused();
    await page.keyboard.press("Enter");
    await expect(componentNode(page, "PostgreSQL")).toHaveAccessibleName(/database/);
  });

  await test.step("a journey block takes several lines, and is rejected if it never reaches a caller", async () => {
    await clearDesign(page);
    await quickAddField(page).fill("journey Checkout: writes 60/s { app -> api; cart -> pg }");
    await page.keyboard.press("Enter");
    await expect(page.getByText("“Checkout” never reaches Cart.").first()).toBeVisible();
    await expect(componentNodes(page)).toHaveCount(0);
    await quickAddField(page).fill("journey Checkout: writes 60/s {");
    await page.keyboard.type("\napp -> api -> pg\n}");
    await expect(page.getByText("Adds journey Checkout, 3 new components, 2 connections").first()).toBeVisible();
    await page.keyboard.press("Enter");
    await expect(connections(page)).toHaveCount(2);
    await expect(undo(page)).toHaveAccessibleName(/Add journey Checkout/);
    await quickAddField(page).fill("journey ch");
    await page.keyboard.press("Tab");
    await expect(quickAddField(page)).toHaveValue("journey Checkout: writes 60/s { App -> ");
  });

  await test.step("long text scrolls together with its highlights", async () => {
    await quickAddField(page).fill("web -> api\n".repeat(20));
    await page.keyboard.type("api -> pg");
    const scrolled = () =>
      quickAddField(page).evaluate((field) => [field.scrollTop > 0, Number(field.parentElement?.scrollTop) > 300]);
    await expect.poll(scrolled).toEqual([false, true]);
  });
});
