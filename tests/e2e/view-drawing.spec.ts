import type { Page } from "@playwright/test";
import type { DesignEdge, DesignNode } from "#src/core/design/document.ts";
import type { View } from "#src/core/design/views/view.ts";
import { componentNodes, copySelection, drag, pasteText, settledBoxOf } from "./support/canvas.ts";
import { componentNode, dropFile, openHome, savedIndicator, storedDesign } from "./support/editor.ts";
import { button, pressButton, quickAdd } from "./support/interview.ts";
import { dragBetween } from "./support/style.ts";
import { collectPageErrors, expect, test } from "./support/test.ts";

test.use({ viewport: { width: 1440, height: 900 }, reducedMotion: "reduce", actionTimeout: 20_000 });

const at = (x: number, y: number) => ({ x, y });
const shop = {
  format: "plimsoll",
  version: 1,
  name: "Shop",
  nodes: [
    { id: "web", kind: "client", name: "Shoppers", position: at(2000, 1000) },
    { id: "api", kind: "service", name: "Checkout", position: at(2300, 1000) },
    { id: "db", kind: "relational-database", name: "Orders", position: at(2600, 1000) },
  ],
  edges: [
    { id: "a", source: "web", target: "api" },
    { id: "b", source: "api", target: "db" },
  ],
  views: [{ id: "data", name: "Data", members: ["api", "db"] }],
};

const tab = (page: Page, name: string) => page.getByRole("tab", { name, exact: true });

async function openView(page: Page): Promise<void> {
  await openHome(page);
  await dropFile(page, "shop.plimsoll.json", JSON.stringify(shop));
  await tab(page, "Data").click();
  await expect(componentNodes(page)).toHaveCount(2);
}

/** Checks that the main diagram has its original geometry, and returns the stored view. */
async function expectMainUnchanged(page: Page): Promise<View | undefined> {
  await expect(savedIndicator(page)).toBeVisible();
  const { text } = await storedDesign(page, "Shop");
  const stored: { nodes: DesignNode[]; edges: DesignEdge[]; views: View[]; annotations?: [] } = JSON.parse(text);
  const geometry = ({ id, position, size }: DesignNode) => ({ id, position, size });
  expect(stored.nodes.slice(0, 3).map(geometry)).toEqual(shop.nodes.map(geometry));
  expect(stored.edges.filter(({ route }) => route)).toEqual([]);
  expect(stored.annotations ?? []).toEqual([]);
  return stored.views[0];
}

test("drawing in a view leaves the main diagram's geometry unchanged", async ({ page }) => {
  test.slow();
  await openView(page);
  const orders = componentNode(page, "Orders");
  const pressToEdit = async (key: string, label: string) => {
    await page.keyboard.press(key);
    await expect(page.getByRole("button", { name: `Undo: ${label}` })).toBeVisible();
  };

  await test.step("move, resize, and reroute", async () => {
    const { y } = await settledBoxOf(orders);
    await drag(page, orders, { by: at(60, 160), steps: 5 });
    expect((await settledBoxOf(orders)).y).toBeGreaterThan(y + 140);
    await orders.click();
    await pressToEdit("Alt+Shift+ArrowRight", "Resize");
    await pressToEdit("Shift+ArrowDown", "Move");
    await page.locator(".react-flow__edge").press("Enter");
    await page.getByRole("slider", { name: /^Connection segment/ }).focus();
    await pressToEdit("ArrowLeft", "Reroute");
    await page.mouse.click(300, 700);
  });

  await test.step("annotate and paste", async () => {
    await page.keyboard.press("n");
    await page.mouse.click(350, 250);
    await page.locator("textarea:focus").fill("Keep for seven years");
    await page.keyboard.press("Control+Enter");
    await page.mouse.click(300, 700);
    await page.getByRole("button", { name: "Pen", exact: true }).click();
    await dragBetween(page, at(600, 180), at(700, 220));
    await page.keyboard.press("Escape");
    await orders.click();
    const { plain, html } = await copySelection(page);
    await page.mouse.click(400, 720);
    await pasteText(page, plain, html);
    await expect(componentNodes(page)).toHaveCount(3);
  });

  await test.step("quick add shows a hidden component, and the eraser hides it again", async () => {
    await quickAdd(page, "Shoppers");
    const { x, y } = await settledBoxOf(componentNode(page, "Shoppers"));
    await page.keyboard.press("0");
    await page.mouse.click(x + 40, y + 25);
    await expect(componentNodes(page)).toHaveCount(3);
    await page.keyboard.press("Escape");
  });

  const view = await expectMainUnchanged(page);
  expect(view?.annotations?.map(({ type }) => type)).toEqual(["note", "freehand"]);
  expect(view?.edges).toMatchObject([{ id: "b", route: [{}] }]);

  await test.step("Find opens the view that has a note", async () => {
    await tab(page, "Everything").click();
    await expect(componentNodes(page)).toHaveCount(4);
    await page.keyboard.press("Control+f");
    await page.getByRole("option", { name: /seven years.*note in Data/ }).click();
    await expect(page.locator(".react-flow__node.selected")).toContainText("seven years");
    await expect(tab(page, "Data")).toHaveAttribute("aria-selected", "true");
  });
});

test("participants have their own views until one follows the other", async ({ page: ada, browser, faults }) => {
  test.slow();
  const other = await browser.newContext();
  await collectPageErrors(other, faults);
  const ben = await other.newPage();
  await openView(ada);
  await pressButton(ada, "Share");
  await ada.getByRole("tab", { name: /^Collaborate/ }).click();
  await ada.getByLabel("Your name").fill("Ada");
  await button(ada, "Open room").click();
  await ben.goto(await ada.getByLabel("Room link").inputValue());
  await ada.keyboard.press("Escape");
  await ben.getByLabel("Your name").fill("Ben");
  await ben.keyboard.press("Enter");
  await expect(tab(ben, "Everything")).toHaveAttribute("aria-selected", "true");
  await componentNode(ada, "Orders").click();
  await pressButton(ben, "Participants");
  await expect(ben.getByText("Selected: Orders")).toBeVisible();
  await expect(ben.locator("[data-pointer]")).toHaveCount(0);

  await pressButton(ben, "Follow Ada");
  await ben.keyboard.press("Escape");
  await expect(ben.locator("[data-pointer]")).toHaveCount(1);
  for (const name of ["Everything", "Data", "Everything"]) {
    await tab(ada, name).click();
    await expect(tab(ben, name)).toHaveAttribute("aria-selected", "true");
  }
  await expect(button(ben, "Stop following Ada")).toBeVisible();
  await tab(ben, "Data").click();
  await expect(button(ben, "Stop following Ada")).toBeHidden();
  await drag(ben, componentNode(ben, "Orders"), { by: at(0, 160), steps: 5 });
  await expect.poll(async () => (await expectMainUnchanged(ada))?.nodes?.length).toBe(2);
  await expect(tab(ada, "Everything")).toHaveAttribute("aria-selected", "true");
  await other.close();
});
