import type { Page } from "@playwright/test";
import { analysisTab, detailPage, inspectorPane, openPage, openTab } from "./support/analysis-pane.ts";
import { componentNodes, openEmptyDesign } from "./support/canvas.ts";
import { componentNode, openTemplate, savedIndicator, utilization } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

/**
 * Captures the text and bounds of every element in the analysis tabs, and the bounds of the inspector and its summary
 * rows.
 */
function captureRightPane(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const formatBounds = (element: Element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return `${element.tagName} ${x} ${y} ${width} ${height}`;
    };
    const tabElements = document.querySelectorAll(
      "[role=tablist][aria-label=Analysis] *, [role=tabpanel], [role=tabpanel] *",
    );
    const inspectorRows = document.querySelectorAll("[data-sheet], [data-sheet] [data-line]");
    return [
      ...[...tabElements].map((element) => `${formatBounds(element)} ${element.textContent}`),
      ...[...inspectorRows].map((element) => `${element.getAttribute("data-line")} ${formatBounds(element)}`),
    ];
  });
}

async function clickCanvas(page: Page): Promise<void> {
  await page.locator(".react-flow__pane").click({ position: { x: 8, y: 8 } });
  await expect(page.locator(".react-flow__node.selected")).toHaveCount(0);
}

test("selecting and deselecting ten components changes neither the tab nor the layout of the right pane", async ({
  page,
}) => {
  await openTemplate(page);
  await expect.poll(() => utilization(page, "Redirect API")).toBeGreaterThan(0);
  await componentNode(page, "Redirect API").click();
  await expect(inspectorPane(page).getByRole("heading", { name: "Redirect API" })).toBeVisible();
  // Risks that require a what-if analysis arrive shortly after the others.
  await expect(page.getByRole("progressbar")).toHaveCount(0);
  const before = await captureRightPane(page);
  expect(before.length).toBeGreaterThan(100);
  const names: string[] = [];
  for (let index = 0; index < 10; index += 1) {
    await componentNodes(page).nth(index).click();
    await expect(componentNodes(page).nth(index)).toHaveClass(/selected/);
    const name = await inspectorPane(page).getByRole("heading").first().innerText();
    names.push(name);
    expect(await captureRightPane(page), `after selecting ${name}`).toEqual(before);
    await clickCanvas(page);
    await expect(inspectorPane(page).getByRole("heading").first()).toHaveText(name);
    expect(await captureRightPane(page), `after deselecting ${name}`).toEqual(before);
  }
  expect(new Set(names).size).toBe(10);
});

test("the inspector keeps its height, expands to show settings, and collapses on Escape", async ({ page }) => {
  await openTemplate(page);
  await componentNode(page, "Redirect API").click();
  const resizeHandle = page.getByRole("separator", { name: "Resize inspector" });
  await resizeHandle.press("ArrowUp");
  await resizeHandle.press("ArrowUp");
  const height = await resizeHandle.getAttribute("aria-valuenow");
  await componentNode(page, "Link cache").click();
  expect(await resizeHandle.getAttribute("aria-valuenow")).toBe(height);
  await page.reload();
  expect(await resizeHandle.getAttribute("aria-valuenow")).toBe(height);

  await componentNode(page, "Redirect API").click();
  await inspectorPane(page).getByRole("button", { name: "Rationale" }).click();
  const rationale = inspectorPane(page).getByRole("textbox", { name: /^Why is this component needed/ });
  await expect(rationale).toBeFocused();
  await expect(rationale).toBeInViewport();
  await inspectorPane(page).getByRole("button", { name: "Settings", exact: true }).click();
  await expect(inspectorPane(page).getByRole("textbox", { name: "Instances", exact: true })).toBeInViewport();
  await analysisTab(page, "Load").click();
  await expect(resizeHandle).toHaveAttribute("aria-valuenow", height ?? "");

  await componentNode(page, "Redirect API").press("Escape");
  await expect(inspectorPane(page)).toContainText("Redirect API");
  await page.keyboard.press("Escape");
  await expect(inspectorPane(page)).toHaveCount(0);
  await page.getByRole("button", { name: /^Redirect API.* utilization/ }).click();
  await expect(inspectorPane(page)).toContainText("Arrivals");
});

test("the Traffic tab prompts for a rate if the design has none, and applies the entered value", async ({ page }) => {
  await openEmptyDesign(page);
  await expect(analysisTab(page, "Traffic")).toHaveAttribute("aria-selected", "true");
  const search = page.getByRole("searchbox", { name: "Search components" });
  await search.fill("client");
  await search.press("Enter");
  const rate = page.getByRole("tabpanel").getByRole("textbox");
  await expect(rate).toHaveCount(1);
  await rate.pressSequentially("1.2k");
  await rate.press("Enter");
  await rate.blur();
  await expect(page.getByRole("heading", { name: /^1,200 req\/s$/u })).toBeVisible();
  await expect(page.getByRole("textbox", { name: /^Rate of / })).toHaveValue(/^1.?200$/u);
  await page.reload();
  await expect(savedIndicator(page)).toBeVisible();
  await expect(analysisTab(page, "Summary")).toHaveAttribute("aria-selected", "true");
});

test("the right pane groups minor risks, shows any selection, and opens from a command", async ({ page }) => {
  await openTemplate(page);

  await test.step("minor risks are collapsed below the others", async () => {
    const failures = await openTab(page, "Failures");
    const otherRisks = failures.getByRole("group").filter({ hasText: "Other risks" });
    await expect(otherRisks).not.toHaveAttribute("open");
    const minorRisks = otherRisks.getByRole("listitem");
    await expect(minorRisks.first()).toBeHidden();
    await otherRisks.getByText("Other risks").click();
    await expect(minorRisks.first()).toBeVisible();
    // The cache outage and the cache miss storm are two risks that share one row.
    await expect(failures.getByText(/Also: A miss storm in Link cache overloads/)).toBeVisible();
    const confirmedCount = Number(await analysisTab(page, "Failures").getByText(/^\d+$/).innerText());
    const potentialCount = await failures
      .getByRole("region", { name: "Potential risks" })
      .getByRole("listitem")
      .count();
    const total = confirmedCount + 1 + potentialCount + (await minorRisks.count());
    await expect(await openPage(page, "Risks")).toContainText(`${total} risks from`);
  });

  await test.step("the inspector shows a connection and a multiple selection", async () => {
    await componentNode(page, "Redirect API").click();
    await inspectorPane(page)
      .getByRole("button", { name: /^from Edge gateway/ })
      .click();
    await expect(inspectorPane(page).getByRole("heading", { name: "Edge gateway → Redirect API" })).toBeVisible();
    await expect(inspectorPane(page).getByRole("radio", { name: "Sync", exact: true })).toBeChecked();
    await componentNode(page, "Redirect API").click();
    await componentNode(page, "Link cache").click({ modifiers: ["Shift"] });
    await expect(inspectorPane(page).getByRole("heading", { name: "2 components" })).toBeVisible();
  });

  await test.step("a command opens its page if the pane is closed", async () => {
    await page.getByRole("button", { name: "Analysis pane" }).click();
    await expect(analysisTab(page, "Summary")).toHaveCount(0);
    await page.keyboard.press("Control+K");
    await page.keyboard.type("Show the capacity table");
    await page.keyboard.press("Enter");
    await expect(detailPage(page, "Capacity").getByRole("grid", { name: "Capacity by component" })).toBeVisible();
    await detailPage(page, "Capacity").getByRole("button", { name: "Load", exact: true }).click();
    await expect(page.getByRole("button", { name: "Capacity", exact: true })).toBeFocused();
  });
});
