import { analysisTab, inspectorPane, metricTile, paneSection } from "./support/analysis-pane.ts";
import { boxOf, openEmptyDesign } from "./support/canvas.ts";
import { componentNode, loadSlider, openTemplate, runCommand, utilization } from "./support/editor.ts";
import { quickAdd } from "./support/interview.ts";
import { expect, test } from "./support/test.ts";

test("the inspector fills the pane, leads with the fix, and returns to the analysis", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openEmptyDesign(page);
  await quickAdd(page, "users reads 3600/s -> api x2 -> database (workload: typical)");
  await expect.poll(() => utilization(page, "API")).toBe(90);
  const api = componentNode(page, "API");
  const inspector = inspectorPane(page);
  const status = inspector.getByRole("region", { name: "Status" });
  const fix = inspector.getByRole("button", { name: /^Apply/ }).first();
  const tabs = await boxOf(analysisTab(page, "Overview"));
  await api.click();
  await expect(status).toContainText(/It gets 3,600\sreq\/s and can handle about 4,000\./);
  await expect(analysisTab(page, "Overview")).toBeHidden();
  expect((await boxOf(inspector)).y).toBeLessThanOrEqual(tabs.y);
  await expect(fix).toBeInViewport();
  await expect(inspector).toContainText(/It gets.*Apply.*Capacity.*Product.*Cost.*Metrics/);

  await test.step("a stepper stays under the pointer when the fixes disappear", async () => {
    const more = inspector.getByRole("button", { name: "Increase instances" });
    await more.click();
    const box = await boxOf(more);
    await expect(status).toContainText("60% utilization");
    await expect(fix).toHaveCount(0);
    expect(await boxOf(more)).toEqual(box);
    await page.keyboard.press("Control+z");
    await status.hover();
  });

  await fix.click();
  await expect.poll(() => utilization(page, "API")).toBeLessThanOrEqual(70);
  await inspector.getByRole("button", { name: "Close inspector" }).press("Enter");
  await expect(analysisTab(page, "Overview")).toBeFocused();
  await page.keyboard.press("Control+z");
  await expect.poll(() => utilization(page, "API")).toBe(90);
  await expect(inspector).toHaveCount(0);

  for (const leave of [
    () => loadSlider(page).press("ArrowLeft"),
    () => runCommand(page, "Overview"),
    () => api.press("Escape"),
    () => page.mouse.click(400, 90),
  ]) {
    await api.click();
    await expect(status).toBeVisible();
    await leave();
    await expect(metricTile(page, "Max throughput")).toBeVisible();
    await expect(inspector).toHaveCount(0);
  }
});

test("the inspector shows any selection", async ({ page }) => {
  await openTemplate(page);
  const inspector = inspectorPane(page);

  await test.step("a click on the empty canvas closes the design's settings", async () => {
    await runCommand(page, "Design settings");
    await expect(inspector.getByRole("heading", { name: "Design settings" })).toBeVisible();
    await page.locator(".react-flow__pane").click({ position: { x: 4, y: 4 } });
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
    await runCommand(page, "Analysis pane");
    await expect(inspector).toHaveCount(0);
    await runCommand(page, "Utilization by component");
    await expect(
      paneSection(page, "Utilization by component").getByText("Redirect API", { exact: true }),
    ).toBeInViewport();
    await expect(inspector).toHaveCount(0);
  });
});
