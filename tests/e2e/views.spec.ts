import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { readPdf, stripWhitespace } from "../slow/read-pdf.ts";
import { groupedShop } from "../support/design/grouped-shop.ts";
import { expectNoViolations } from "./support/accessibility.ts";
import { journeyRow } from "./support/analysis-pane.ts";
import { addComponent, componentNodes, coveredComponents, currentZoom, drag, settledBoxOf } from "./support/canvas.ts";
import { componentNode, dropFile, openHome, runCommand } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

const tabs = (page: Page) => page.getByRole("tablist", { name: "Views" }).getByRole("tab");
const openTab = (page: Page) => tabs(page).and(page.getByRole("tab", { selected: true }));
const positions = (page: Page) =>
  componentNodes(page).evaluateAll((nodes) => nodes.map(({ dataset, style }) => `${dataset["id"]} ${style.transform}`));

async function openShop(page: Page): Promise<void> {
  await openHome(page);
  await dropFile(page, "shop.plimsoll.json", JSON.stringify(groupedShop));
  await expect(componentNode(page, "Checkout")).toHaveAccessibleName(/63%/);
}

test("a journey's view has its own layout and notes, shares a new cache, and gets a PDF page", async ({
  page,
  browserName,
}, testInfo) => {
  await openHome(page);
  await dropFile(page, "billing.plimsoll.json", readFileSync("tests/support/realistic/billing-31-final.plimsoll.json"));
  await expect(componentNodes(page)).toHaveCount(31);
  await expect(tabs(page)).toHaveCount(0);
  const before = await positions(page);

  await journeyRow(page, "View dashboard").click();
  await page.getByRole("button", { name: "Open view" }).click();
  await expect(tabs(page)).toHaveText(["Everything", "View dashboard"]);
  await expect(componentNodes(page)).toHaveCount(8);
  await expect.poll(() => coveredComponents(page)).toEqual([]);
  await expectNoViolations(page, "a view", "[aria-label=Canvas]");

  const laidOut = await positions(page);
  await drag(page, componentNode(page, "Billing API"), { by: { x: 0, y: -60 }, steps: 4 });
  await expect.poll(() => positions(page)).not.toEqual(laidOut);
  await addComponent(page, "Add Cache");
  await expect(componentNodes(page)).toHaveCount(9);
  await page.locator(".react-flow__pane").dblclick({ position: { x: 140, y: 130 } });
  await page.getByRole("textbox", { name: "Edit text" }).fill("Cache for 60 s");
  await page.keyboard.press("Escape");

  await tabs(page).first().click();
  await expect(componentNodes(page)).toHaveCount(32);
  expect(await positions(page)).toEqual(expect.arrayContaining(before));
  await expect(page.getByText("Cache for 60 s")).toHaveCount(0);

  await page.evaluate(() => void Object.assign(window, { print: () => undefined }));
  await runCommand(page, "Export image");
  await page.getByRole("combobox", { name: "View to export" }).selectOption("All views");
  await page.getByRole("button", { name: "Save as PDF" }).click();
  await expect(page.locator("#printed-image")).toBeAttached();
  // Only Chromium can print to a file.
  if (browserName !== "chromium") return;
  const { pages } = await readPdf(await page.pdf({ preferCSSPageSize: true, path: testInfo.outputPath("views.pdf") }));
  const pagesWith = (text: string) => pages.map((each) => stripWhitespace(each).includes(stripWhitespace(text)));
  expect(pagesWith("Cache for 60 s")).toEqual([false, true]);
  expect(pagesWith("Ledger Postgres")).toEqual([true, false]);
});

test("a selection and nested groups open as views", async ({ page }) => {
  await openShop(page);

  await test.step("an unsaved view grows, shrinks, and leads to the bottleneck without an edit", async () => {
    const sessions = componentNode(page, "Sessions");
    await runCommand(page, "Sessions");
    const before = await settledBoxOf(sessions);
    await page.keyboard.press("Shift+3");
    await expect(openTab(page)).toHaveText("Sessions");
    await page.keyboard.press("Escape");
    await expect(tabs(page)).toHaveCount(0);
    expect(await settledBoxOf(sessions)).toEqual(before);

    const zoom = await currentZoom(page);
    await sessions.click();
    await page.keyboard.press("Shift+3");
    await page.getByRole("button", { name: "Cart has 1 connection outside this view. Add Gateway." }).click();
    await expect(componentNodes(page)).toHaveCount(3);
    await sessions.click();
    await page.keyboard.press("Delete");
    await expect(componentNodes(page)).toHaveCount(2);
    await page.getByRole("button", { name: "Show Checkout in Everything" }).click();
    await expect(componentNode(page, "Checkout")).toBeInViewport({ ratio: 0.9 });
    await expect.poll(() => currentZoom(page)).toBeCloseTo(zoom);
    await expect(page.getByRole("button", { name: /^Undo: / })).toHaveCount(0);
  });

  await test.step("nested groups open as views, which can be saved, renamed, moved, and deleted", async () => {
    await page.keyboard.press("Escape");
    await page.keyboard.press("Shift+1");
    await runCommand(page, "Collapse all groups");
    for (const name of ["Orders", "Data"]) {
      await expect(componentNode(page, name)).toHaveAccessibleName(/collapsed group/);
      await componentNode(page, name).click();
      await page.getByRole("toolbar").getByRole("button", { name: "Open as view" }).click();
      await expect(openTab(page)).toHaveText(name);
    }
    const crumbs = page.getByRole("navigation", { name: "Breadcrumb" }).getByRole("button");
    await expect(crumbs).toHaveText(["Everything", "Orders"]);
    await crumbs.last().click();
    await page.getByRole("button", { name: "Save view" }).click();

    await page.getByRole("button", { name: "New view" }).click();
    await page.getByRole("menuitem", { name: "Empty" }).click();
    await page.getByRole("button", { name: "Add to view…" }).click();
    await page.getByRole("option", { name: /Mailer/ }).click();
    await expect(componentNodes(page)).toHaveCount(1);
    const choose = async (name: string) => {
      await openTab(page).click({ button: "right" });
      await page.getByRole("menuitem", { name }).click();
    };
    const renames = [() => choose("Rename view"), () => page.keyboard.press("F2"), () => openTab(page).dblclick()];
    for (const [index, rename] of renames.entries()) {
      await rename();
      await expect(page.getByRole("textbox", { name: "View name" })).toBeFocused();
      await page.keyboard.type(`Mail ${index}\n`);
      await expect(openTab(page)).toHaveText(`Mail ${index}`);
      await expect(openTab(page)).toBeFocused();
    }
    await choose("Move view left");
    await expect(tabs(page)).toHaveText(["Everything", "Mail 2", "Orders"]);
    await choose("Delete view");
    await expect(tabs(page)).toHaveText(["Everything", "Orders"]);
    await page.keyboard.press("Control+z");
    await expect(openTab(page)).toHaveText("Mail 2");
  });
});

test("a what-if view shows its answer whenever its tab is open", async ({ page }) => {
  await openHome(page);
  const scenarios = [{ id: "outage", name: "Cart outage", effects: [{ type: "down", target: "cart" }] }];
  await dropFile(page, "shop.plimsoll.json", JSON.stringify({ ...groupedShop, scenarios }));
  const cart = componentNode(page, "Cart");
  await expect(cart).toBeVisible();
  await runCommand(page, "New view: Cart outage");
  await expect(openTab(page)).toHaveText("Callers of Cart");
  await expect(cart).toContainText("Down");
  await tabs(page).first().click();
  await expect(cart).not.toContainText("Down");
  await tabs(page).last().click();
  await expect(cart).toContainText("Down");
  await page.reload();
  await expect(cart).toContainText("Down");
  await page.keyboard.press("Alt+z");
  await page.getByRole("button", { name: "2: Callers of Cart" }).click();
  await expect(page.getByRole("region", { name: "Slide" })).toContainText("Cart is down");
  await expect(cart).toContainText("Down");
  await page.getByRole("button", { name: "Previous slide" }).click();
  await expect(cart).not.toContainText("Down");
});
