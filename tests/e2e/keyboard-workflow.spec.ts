import type { Locator, Page } from "@playwright/test";
import { analysisTab, inspectorPane } from "./support/analysis-pane.ts";
import {
  componentNode,
  currentLoad,
  designName,
  loadSlider,
  numberIn,
  openTemplate,
  savedIndicator,
  utilization,
} from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

/** Exceeds the number of tab stops on the busiest screen. */
const maxTabStops = 160;

test("a user can open a template, scale its bottleneck, and export it with only the keyboard", async ({ page }) => {
  await page.goto("/");
  await expect(page.getByRole("button", { name: /^URL shortener/ })).toBeVisible();
  await tabTo(page, page.getByRole("button", { name: /^Blank canvas/ }));
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Enter");
  await expect(designName(page)).toHaveValue("URL shortener");
  await expect.poll(() => utilization(page, "Redirect API")).toBeGreaterThan(0);
  const before = await utilization(page, "Redirect API");

  await test.step("find the bottleneck by name", async () => {
    await page.keyboard.press("Control+K");
    await page.keyboard.type("Redirect API");
    await page.keyboard.press("Enter");
    await expect(inspectorPane(page)).toContainText("Redirect API");
    await expect(componentNode(page, "Redirect API")).toBeFocused();
  });

  const capacity = page.getByRole("button", { name: /explain capacity of Redirect API/i });
  const instances = page.getByRole("textbox", { name: "Instances", exact: true });
  const count = Number(await instances.inputValue());
  const ratePerSecond = await numberIn(capacity);
  await test.step("double its instances", async () => {
    await tabTo(page, instances);
    await page.keyboard.type(String(2 * count));
    await page.keyboard.press("Enter");
    await expect.poll(() => numberIn(capacity)).toBe(2 * ratePerSecond);
    await expect.poll(() => utilization(page, "Redirect API")).toBeCloseTo(before / 2, -0.3);
  });

  await test.step("increase and decrease the load", async () => {
    await tabTo(page, loadSlider(page), "Shift+Tab");
    await page.keyboard.press("ArrowRight");
    expect(await currentLoad(page)).toBe(1.1);
    await page.keyboard.press("PageUp");
    expect(await currentLoad(page)).toBe(2);
    await expect.poll(() => utilization(page, "Redirect API")).toBeGreaterThan(before * 0.9);
    await page.keyboard.press("End");
    expect(await currentLoad(page)).toBe(100);
    await expect(componentNode(page, "Edge gateway")).toHaveAccessibleName(/overloaded/u);
    await page.keyboard.press("Home");
    expect(await currentLoad(page)).toBe(0.1);
  });

  await test.step("undo and redo the instance change", async () => {
    await page.keyboard.press("Control+Z");
    await expect.poll(() => numberIn(capacity)).toBe(ratePerSecond);
    await page.keyboard.press("Control+Shift+Z");
    await expect.poll(() => numberIn(capacity)).toBe(2 * ratePerSecond);
    await expect(savedIndicator(page)).toBeVisible();
  });

  await test.step("open and close the shortcut list, then export the design", async () => {
    await tabTo(page, page.getByRole("button", { name: "Export" }), "Shift+Tab");
    await page.keyboard.press("?");
    const help = page.getByRole("dialog", { name: "Keyboard shortcuts" });
    await expect(help).toContainText("Undo");
    await page.keyboard.press("Escape");
    await expect(page.getByRole("button", { name: "Export" })).toBeFocused();
    await page.keyboard.press("Enter");
    await expect(page.getByRole("menuitem").first()).toBeFocused();
    const pendingDownload = page.waitForEvent("download");
    await page.keyboard.press("Enter");
    expect((await pendingDownload).suggestedFilename()).toContain("URL shortener");
  });
});

test("Alt+arrow keys follow connections between components, and focus is visible", async ({ page }) => {
  await page.goto("/");
  await expect(page.getByRole("searchbox", { name: "Search templates" })).toBeVisible();
  await page.keyboard.press("/");
  await page.keyboard.type("read replicas");
  await tabTo(page, page.getByRole("button", { name: /^Primary with read replicas/ }));
  await page.keyboard.press("Enter");
  await expect(designName(page)).toHaveValue("Primary with read replicas");
  const components = page.locator(".react-flow__node");
  await expect(components.first()).toBeVisible();
  await tabTo(page, components.first());
  await expectVisibleFocus(page);
  await page.keyboard.press("Enter");
  await expect(inspectorPane(page).getByRole("textbox").first()).toBeVisible();
  const first = await focusedId(page);
  await page.keyboard.press("Alt+ArrowRight");
  await expect.poll(() => focusedId(page)).not.toBe(first);
  await page.keyboard.press("Alt+ArrowLeft");
  await expect.poll(() => focusedId(page)).toBe(first);
});

test("regions and tooltips are reachable by keyboard", { tag: "@quick" }, async ({ page }) => {
  await openTemplate(page);

  await test.step("F6 cycles through the regions, and the palette is one tab stop", async () => {
    const palette = page.getByRole("complementary", { name: "Component palette" });
    const client = palette.getByRole("button", { name: "Client", exact: true });
    await expect.poll(() => utilization(page, "Redirect API")).toBeGreaterThan(0);
    await client.focus();
    await page.keyboard.press("F6");
    await expect(componentNode(page, "Browsers")).toBeFocused();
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

/** Presses the key until the target has focus. Throws after `maxTabStops` presses. */
async function tabTo(page: Page, target: Locator, key: "Tab" | "Shift+Tab" = "Tab"): Promise<void> {
  for (let stop = 0; stop < maxTabStops; stop += 1) {
    await page.keyboard.press(key);
    if (await target.evaluate((element) => element === document.activeElement)) return;
  }
  throw new Error(`${target} didn't get focus after ${maxTabStops} presses of ${key}`);
}

function focusedId(page: Page): Promise<string | null> {
  return page.evaluate(() => document.activeElement?.getAttribute("data-id") ?? null);
}

/** Asserts that the focused element's style changes when it loses focus. */
async function expectVisibleFocus(page: Page): Promise<void> {
  const styles = await page.evaluate(() => {
    const element = document.activeElement;
    if (!(element instanceof HTMLElement)) return [];
    const readStyle = () => {
      const inside = [element, ...element.querySelectorAll("*")].map((child) => getComputedStyle(child));
      return inside.map(({ outline, boxShadow, borderColor }) => `${outline} ${boxShadow} ${borderColor}`).join("\n");
    };
    const focused = readStyle();
    element.blur();
    const blurred = readStyle();
    element.focus({ focusVisible: true } as FocusOptions);
    return [focused, blurred];
  });
  expect(styles).toHaveLength(2);
  expect(styles[0]).not.toBe(styles[1]);
}
