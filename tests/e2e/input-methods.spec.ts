import type { Locator, Page } from "@playwright/test";
import { overlaps } from "#src/core/design/geometry/box.ts";
import { sampleOf } from "../support/sample-size.ts";
import { boxOf, componentNodes, connections, openEmptyDesign, settledBoxOf } from "./support/canvas.ts";
import { componentNode } from "./support/editor.ts";
import { type InterviewDesign, interviewDesigns } from "./support/interview-designs.ts";
import { expect, test } from "./support/test.ts";

// Each test uses one input method, and saves light and dark screenshots with its results.

test.use({
  actionTimeout: 20_000,
  storageState: { cookies: [], origins: [] },
  contextOptions: { reducedMotion: "reduce" },
});
test.describe.configure({ timeout: 240_000 });

/** The quick test run samples the designs. Each input method starts at its own offset, so it draws a different one. */
const designsFrom = (first: number) =>
  sampleOf([...interviewDesigns.slice(first), ...interviewDesigns.slice(0, first)], 3);

for (const design of designsFrom(0)) {
  test(`draws ${design.name} by keyboard`, async ({ page }) => {
    await openEmptyDesign(page);
    await page.keyboard.press("/");
    for (const line of design.lines) {
      await page.keyboard.insertText(line);
      await page.keyboard.press("Enter");
    }
    await page.keyboard.press("Escape");
    await page.keyboard.press("Shift+Digit1");
    await expectCompleteDiagram(page, design);
  });
}

for (const design of designsFrom(1)) {
  test(`draws ${design.name} by mouse`, async ({ page }) => {
    await page.setViewportSize({ width: 1920, height: 1080 });
    await openEmptyDesign(page);
    await page
      .getByRole("complementary", { name: "Component palette" })
      .getByText("Client", { exact: true })
      .first()
      .click();
    await page.mouse.click(460, 400);
    await page.mouse.click(460, 800);
    await drawWithPointer(page, design, (target) => target.click());
    await expectCompleteDiagram(page, design);
  });
}

for (const design of designsFrom(2)) {
  test.describe(() => {
    test.use({ hasTouch: true, isMobile: true, viewport: { width: 820, height: 1180 } });
    test(`draws ${design.name} by touch`, async ({ page }) => {
      await openEmptyDesign(page);
      await page.getByRole("toolbar", { name: "Common components" }).getByRole("button", { name: "Client" }).tap();
      await page.touchscreen.tap(220, 300);
      await page.touchscreen.tap(220, 800);
      await drawWithPointer(page, design, (target) => target.tap());
      await expectCompleteDiagram(page, design);
    });
  });
}

async function drawWithPointer(page: Page, { calls }: InterviewDesign, activate: (target: Locator) => Promise<void>) {
  // Target the icon, because the name might be in edit mode.
  const select = (name: string) => activate(componentNode(page, name).locator("svg").first());
  for (const [from, kind] of calls) {
    await select(from);
    await activate(
      page.getByRole("toolbar", { name: `Actions for ${from}` }).getByRole("button", { name: "Add next", exact: true }),
    );
    const option = (name: string) => page.getByRole("option", { name, exact: true });
    await expect(option("All components")).toBeVisible();
    if ((await option(kind).count()) === 0) await activate(option("All components"));
    await activate(option(kind));
  }
  await select("Client");
  await activate(page.getByRole("textbox", { name: "Requests per second" }));
  await activate(page.getByRole("button", { name: "1k/s" }));
  await expect(connections(page)).toHaveCount(calls.length);
}

/** Asserts that metrics are shown, all components are in view, and none overlap. */
async function expectCompleteDiagram(page: Page, { calls }: InterviewDesign): Promise<void> {
  await expect(page.getByRole("group", { name: /[1-9].*utilization/ }).first()).toBeVisible();
  await settledBoxOf(componentNodes(page).first());
  for (const colorScheme of ["light", "dark"] as const) {
    await page.emulateMedia({ colorScheme });
    await page.screenshot({ path: test.info().outputPath(`${colorScheme}.png`), animations: "disabled" });
  }
  await expect(componentNodes(page)).toHaveCount(calls.length + 1);
  for (const node of await componentNodes(page).all()) await expect(node).toBeInViewport({ ratio: 0.99 });
  const boxes = await Promise.all((await componentNodes(page).all()).map(boxOf));
  expect(boxes.filter((box) => boxes.some((other) => other !== box && overlaps(box, other)))).toEqual([]);
}
