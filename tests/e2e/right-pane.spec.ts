import { analysisTab, inspectorPane, metricTile, paneSection } from "./support/analysis-pane.ts";
import { boxOf, componentNodes } from "./support/canvas.ts";
import { componentNode, openTemplate, runCommand, utilization } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("the inspector exists only with a selection, and never moves or covers the tiles", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openTemplate(page);
  await expect.poll(() => utilization(page, "Redirect API")).toBeGreaterThan(0);
  const inspector = inspectorPane(page);
  await expect(inspector).toHaveCount(0);
  const tile = await boxOf(metricTile(page, "Monthly cost"));
  const names = new Set<string>();
  for (let index = 0; index < 6; index += 1) {
    await componentNodes(page).nth(index).click();
    names.add(await inspector.getByRole("heading", { level: 2 }).innerText());
    expect(await boxOf(metricTile(page, "Monthly cost"))).toEqual(tile);
    const gap = (await boxOf(inspector)).y - tile.y - tile.height;
    expect(gap).toBeGreaterThanOrEqual(0);
    expect(gap).toBeLessThan(30);
    await inspector.getByRole("button", { name: "Close inspector" }).click();
    await expect(inspector).toHaveCount(0);
  }
  expect(names.size).toBe(6);
  await page.keyboard.press("/");
  await expect(page.locator('[aria-keyshortcuts="/"]')).toBeFocused();
});

test("the inspector yields to a tab, and shows any selection", { tag: "@prove" }, async ({ page }) => {
  await openTemplate(page);
  const inspector = inspectorPane(page);
  const instances = inspector.getByRole("textbox", { name: "Instances", exact: true });

  await test.step("opening a tab minimizes the inspector until the next selection", async () => {
    await componentNode(page, "Redirect API").click();
    await expect(instances).toBeVisible();
    await analysisTab(page, "Performance").click();
    await expect(instances).toHaveCount(0);
    await expect(inspector.getByRole("heading", { name: "Redirect API" })).toBeVisible();
    await componentNode(page, "Link cache").click();
    await expect(instances).toBeVisible();
    await componentNode(page, "Link cache").press("Escape");
    await expect(inspector).toHaveCount(0);
  });

  await test.step("the inspector shows a connection and a multiple selection", async () => {
    await componentNode(page, "Redirect API").click();
    await inspector.getByRole("button", { name: "Connections", exact: true }).click();
    await inspector.getByRole("button", { name: /^from Edge gateway/ }).click();
    await expect(inspector.getByRole("heading", { name: "Edge gateway → Redirect API" })).toBeVisible();
    await expect(inspector.getByRole("radio", { name: "Sync", exact: true })).toBeChecked();
    await componentNode(page, "Redirect API").click();
    await componentNode(page, "Link cache").click({ modifiers: ["Shift"] });
    await expect(inspector.getByRole("heading", { name: "2 components" })).toBeVisible();
  });

  await test.step("a command opens its section if the pane is closed", async () => {
    await page.getByRole("button", { name: "Analysis", exact: true }).click();
    await expect(analysisTab(page, "Overview")).toHaveCount(0);
    await runCommand(page, "Utilization by component");
    await expect(
      paneSection(page, "Utilization by component").getByText("Redirect API", { exact: true }),
    ).toBeInViewport();
    await expect(inspector.getByRole("button", { name: "Restore inspector" })).toBeVisible();
  });
});
