import { inspectorPane } from "./support/analysis-pane.ts";
import { analysisButton, boxOf, componentNodes, connections, openEmptyDesign, pasteText } from "./support/canvas.ts";
import { componentNode, openTemplate } from "./support/editor.ts";
import { dragBetween, drawBox, setStyle, styleBar } from "./support/style.ts";
import { expect, test } from "./support/test.ts";
import { clearDesign } from "./support/undo.ts";

// The selection toolbar has a component's settings only if the analysis pane is closed, as it is in a design without traffic.
test.use({ storageState: { cookies: [], origins: [] } });

test("the selection toolbar offers common actions and covers no component", async ({ page }) => {
  await openTemplate(page);
  const api = componentNode(page, "Redirect API");
  await expect(api).toHaveAccessibleName(/utilization/);
  await analysisButton(page).click();
  await api.click();
  const bar = page.getByRole("toolbar", { name: "Actions for Redirect API" });
  await expect(bar).toBeVisible();
  const toolbarBox = await boxOf(bar);
  for (const node of await componentNodes(page).all()) {
    const { x, y, width, height } = await boxOf(node);
    const isDisjoint =
      x >= toolbarBox.x + toolbarBox.width ||
      toolbarBox.x >= x + width ||
      y >= toolbarBox.y + toolbarBox.height ||
      toolbarBox.y >= y + height;
    expect(isDisjoint).toBe(true);
  }

  await bar.getByRole("button", { name: "Add instance to Redirect API" }).click();
  await expect(api).toHaveAccessibleName(/service, 5 × c7g/);
  expect(await boxOf(bar)).toEqual(toolbarBox);
  await bar.getByRole("button", { name: "Add next" }).click();
  await expect(page.getByRole("dialog", { name: "Add a component after Redirect API" })).toBeVisible();
  await expect(bar).toHaveCount(0);
  await page.keyboard.press("Escape");
  await expect(bar).toBeVisible();

  await bar.getByRole("button", { name: "Component type: Service" }).click();
  await expect(page.getByRole("combobox", { name: "Change Redirect API to" })).toBeFocused();
  await page.keyboard.type("worker");
  await page.keyboard.press("Enter");
  await expect(bar.getByRole("button", { name: "Component type: Worker" })).toBeVisible();

  await bar.getByRole("button", { name: "Settings" }).click();
  await expect(inspectorPane(page)).toContainText("Redirect API");
  await expect(bar.getByRole("button", { name: /^Color:/ })).toBeVisible();
  await expect(bar.locator("[data-swatch]")).toHaveCount(1);
  await expect(bar.getByRole("button", { name: "Settings" })).toHaveCount(0);
});

test("the selection toolbar styles, aligns, and groups items", async ({ page }) => {
  await openEmptyDesign(page);

  await test.step("drawn shapes connect from inside their border, take a style, and move along an axis", async () => {
    await drawBox(page, "Component", { x: 200, y: 200 }, { x: 360, y: 440 }, "Edge");
    await drawBox(page, "Diamond", { x: 600, y: 360 }, { x: 760, y: 520 }, "Valid");
    const diamond = componentNodes(page).last();
    expect(await boxOf(componentNodes(page).first())).toMatchObject({ width: 160, height: 240 });
    const start = await boxOf(diamond);

    await page.keyboard.down("Shift");
    await dragBetween(page, { x: 680, y: 440 }, { x: 760, y: 470 });
    await page.keyboard.up("Shift");
    await expect.poll(() => boxOf(diamond)).toEqual({ ...start, x: start.x + 80 });
    await expect(diamond).toHaveClass(/selected/);

    await dragBetween(page, { x: start.x + 122, y: start.y + 42 }, { x: 280, y: 300 });
    await expect(connections(page)).toHaveCount(1);
    await setStyle(page, "Color", "Orange");
    const barBox = await boxOf(styleBar(page));
    await setStyle(page, "Line shape", "Curved");
    expect(await boxOf(styleBar(page))).toEqual(barBox);

    await page.keyboard.press("ArrowLeft");
    await page.keyboard.press("Enter");
    await expect(page.getByRole("menuitemcheckbox", { name: "Default color" })).toBeFocused();
    await page.keyboard.press("End");
    await expect(page.getByRole("menuitemcheckbox", { name: "Violet" })).toBeFocused();
    await page.keyboard.press("Enter");
    await expect(styleBar(page).getByRole("button", { name: "Color: Violet" })).toBeFocused();
    await page.keyboard.press("Tab");
    await expect(styleBar(page).locator(":focus")).toHaveCount(0);
    await diamond.focus();
    await expect(styleBar(page)).toBeVisible();
    await page.keyboard.press("F6");
    await expect(styleBar(page).getByRole("button").first()).toBeFocused();
  });

  await test.step("the selection toolbar aligns components and groups them in a region", async () => {
    await clearDesign(page);
    await pasteText(page, "api -> redis, pg");
    await page.keyboard.press("Escape");
    const [api, database] = [componentNode(page, "API"), componentNode(page, "PostgreSQL")];
    await api.click();
    await database.click({ modifiers: ["Shift"] });
    const verticalOffset = async () => Math.abs((await boxOf(api)).y - (await boxOf(database)).y);
    expect(await verticalOffset()).toBeGreaterThan(20);
    await styleBar(page).getByRole("button", { name: "Arrange" }).click();
    const bar = page.getByRole("dialog", { name: "Arrange" });
    await expect(bar.getByRole("button", { name: "Distribute horizontally" })).toBeDisabled();
    await bar.getByRole("button", { name: "Align bottom" }).click();
    await expect.poll(verticalOffset).toBeLessThan(1);
    await expect(bar).toBeVisible();
    await bar.getByRole("button", { name: /^Group/ }).click();
    const outlined = page.waitForFunction(() => document.querySelectorAll("[data-taken-in]").length === 2);
    await page.getByRole("menuitem", { name: /^Region/ }).click();
    await outlined;
    await expect(page.getByRole("button", { name: /^Undo.*region around 2 components/ })).toBeEnabled();
    await expect(page.getByLabel("Name of Region", { exact: true })).toBeFocused();
    await page.keyboard.press("Enter");
    await styleBar(page).getByRole("button", { name: "Container type: Region" }).click();
    await page.getByRole("menuitemcheckbox", { name: "Frame" }).click();
    await expect(styleBar(page).getByRole("button", { name: "Container type: Frame" })).toBeVisible();
  });
});

test("the selection toolbar stays beside the palette with both panes open", async ({ page }) => {
  await openEmptyDesign(page);
  await pasteText(page, "Web -> Orders service -> Orders DB");
  await page.getByRole("button", { name: "Text", exact: true }).click();
  // The text editor takes the focus when it has loaded, which hides the toolbar.
  await expect(page.getByRole("textbox", { name: "Design text" })).toBeFocused();
  await analysisButton(page).click();
  await componentNode(page, "Web").click();
  await page.keyboard.press("ControlOrMeta+a");
  const palette = await boxOf(page.getByRole("toolbar", { name: "Common components" }));
  await expect.poll(async () => (await boxOf(styleBar(page))).x).toBeGreaterThan(palette.x + palette.width);
});

test("the icon grid opens upward from a toolbar near the bottom of the window", async ({ page }) => {
  await openEmptyDesign(page);
  await drawBox(page, "Component", { x: 400, y: 630 }, { x: 600, y: 700 }, "Orders");
  await componentNode(page, "Orders").click();
  await styleBar(page).getByRole("button", { name: "Icon", exact: true }).click();
  await expect(page.getByRole("button", { name: "Your image…" })).toBeInViewport({ ratio: 1, timeout: 30_000 });
});
