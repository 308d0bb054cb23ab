import type { Page } from "@playwright/test";
import { componentNodes, coveredComponents, settledBoxOf } from "./support/canvas.ts";
import { clickMenuItem, componentNode, openTemplate, renameDesign, runCommand } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test.use({ storageState: { cookies: [], origins: [] } });

/** Viewport sizes in CSS pixels. Browser zoom of 200% halves a 1440 × 900 window. */
const viewports = [
  ["a phone", 390, 844],
  ["a phone in landscape", 844, 390],
  ["200% zoom on a laptop", 720, 450],
  ["a tablet", 820, 1180],
  ["a narrow window", 1024, 640],
  ["a small laptop", 1280, 720],
  ["a laptop", 1440, 900],
  ["a wide screen", 1920, 1080],
] as const;

for (const pointer of ["mouse", "finger"] as const) {
  test.describe(`with a ${pointer}`, () => {
    test.use(pointer === "finger" ? { hasTouch: true, isMobile: true } : {});

    test(`no control is covered or clipped at any viewport size with a ${pointer}`, async ({ page }) => {
      await openTemplate(page);
      await renameDesign(page, "A design name that is much too long for the top bar of a laptop");
      await runCommand(page, "Analysis pane");
      await componentNode(page, "Redirect API").click();
      for (const [name, width, height] of viewports) {
        await page.setViewportSize({ width, height });
        // The selection toolbar appears after the layout settles.
        await settledBoxOf(page.getByRole("banner"));
        expect(await findCoveredControls(page), name).toEqual([]);
        if (height >= 500) continue;
        const dock = page.getByRole("button", { name: "Load and quick add" });
        await dock.click();
        await expect(page.getByRole("slider", { name: "Load" })).toBeInViewport({ ratio: 1 });
        expect(await findCoveredControls(page), `${name}, with the dock expanded`).toEqual([]);
        await dock.click();
        await expect(page.getByRole("slider", { name: "Load" })).toBeHidden();
      }
    });
  });
}

/**
 * Lists controls outside the canvas that overlap or extend past the viewport. Ignores scrollable and nested controls.
 */
function findCoveredControls(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const controls = [
      ...document.querySelectorAll<HTMLElement>("button, input, textarea, select, [role=slider], a[href]"),
    ]
      .filter(
        (element) => element.closest(".react-flow") === null && element.checkVisibility({ visibilityProperty: true }),
      )
      .map((element) => ({ element, box: element.getBoundingClientRect() }))
      .filter(({ box }) => box.width > 2 && box.height > 2);
    const nameOf = (element: HTMLElement) =>
      element.getAttribute("aria-label") ?? (element.textContent.trim() || element.tagName);
    const problems: string[] = [];
    for (const { element, box } of controls) {
      const scrolls = element.closest("[role=tabpanel], [aria-label='Component palette']") !== null;
      if (scrolls) continue;
      const isClipped = box.left < -1 || box.top < -1 || box.right > innerWidth + 1 || box.bottom > innerHeight + 1;
      if (isClipped) problems.push(`${nameOf(element)} extends past the viewport`);
      for (const other of controls) {
        if (other.element === element || element.contains(other.element) || other.element.contains(element)) continue;
        const overlapX = Math.min(box.right, other.box.right) - Math.max(box.left, other.box.left);
        const overlapY = Math.min(box.bottom, other.box.bottom) - Math.max(box.top, other.box.top);
        if (overlapX > 1 && overlapY > 1) problems.push(`${nameOf(element)} and ${nameOf(other.element)}`);
      }
    }
    return problems;
  });
}

test("at 1280 × 720, the palette shows every label beside the pane, and the diagram refits around them", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openTemplate(page);
  const palette = page.getByRole("complementary", { name: "Component palette" });
  for (const label of ["Client", "Shard", "Replica", "Queue", "More"])
    await expect(palette.getByText(label, { exact: true })).toBeInViewport({ ratio: 1 });
  const count = await componentNodes(page).count();
  const expectUncovered = async () => {
    const { width } = await settledBoxOf(componentNode(page, "Redirect API"));
    await expect(componentNodes(page)).toHaveCount(count);
    expect(await coveredComponents(page)).toEqual([]);
    return width;
  };
  const cardWidth = await expectUncovered();

  await page.getByRole("button", { name: "Simulate", exact: true }).click();
  await expect(page.locator("[data-player]")).toBeVisible();
  expect(await expectUncovered()).toBeLessThan(cardWidth);
  await page.keyboard.press("Escape");
  await expect.poll(expectUncovered).toBeCloseTo(cardWidth, 0);

  await runCommand(page, "Analysis pane");
  await page.keyboard.press("Control+0");
  await settledBoxOf(componentNode(page, "Redirect API"));
  await runCommand(page, "Analysis pane");
  await expect(expectUncovered).toPass();

  await runCommand(page, "Text pane");
  await expect(page.getByRole("complementary", { name: "Text", exact: true })).toBeVisible();
  await expect(palette).toBeInViewport();
  for (const name of ["Zoom to fit", "Auto layout"])
    await expect(page.getByRole("toolbar", { name: "View" }).getByRole("button", { name })).toBeInViewport();
  await clickMenuItem(page, "Preferences");
  // A submenu stays open only if the pointer moves toward it.
  await page.getByRole("menuitemcheckbox", { name: "Component palette" }).click({ steps: 10 });
  await expect(palette).toHaveCount(0);
});
