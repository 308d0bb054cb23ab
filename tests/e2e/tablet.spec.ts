import type { Page } from "@playwright/test";
import { boxOf, componentNodes, openEmptyDesign, settledBoxOf } from "./support/canvas.ts";
import { componentNode, openTemplate } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";
import { createTouchInput } from "./support/touch.ts";
import { clearDesign, undoAll } from "./support/undo.ts";

test.use({
  storageState: { cookies: [], origins: [] },
  hasTouch: true,
  isMobile: true,
  viewport: { width: 820, height: 1180 },
});

const paletteButton = (page: Page, name: string) =>
  page.getByRole("toolbar", { name: "Common components" }).getByRole("button", { name });

async function addClient(page: Page): Promise<void> {
  await paletteButton(page, "Client").tap();
  await page.touchscreen.tap(220, 300);
  await page.touchscreen.tap(220, 600);
  await componentNode(page, "Client").locator("svg").first().tap();
}

async function addNext(page: Page, title: string): Promise<void> {
  await page
    .getByRole("toolbar", { name: /^Actions for/ })
    .getByRole("button", { name: "Add next", exact: true })
    .tap();
  await page.getByRole("option", { name: title, exact: true }).tap();
  // A new component starts with its name in edit mode, which hides the toolbar.
  await componentNode(page, title).locator("svg").first().tap();
}

test("taps and swipes add components on a tablet", async ({ page }) => {
  await openEmptyDesign(page);

  await test.step("the next component is placed below if the diagram already fills the tablet's width", async () => {
    await addClient(page);
    const kinds = ["Load balancer", "Service", "Relational database", "Read replica"];
    for (const kind of kinds) await addNext(page, kind);
    const [database, replica] = [
      await boxOf(componentNode(page, "Relational database")),
      await boxOf(componentNode(page, "Read replica")),
    ];
    expect(replica.x).toBeCloseTo(database.x, 0);
    expect(replica.y).toBeGreaterThan(database.y + database.height);
  });

  await test.step("a finger scrolls the list of all components, and drags one out sideways", async () => {
    await clearDesign(page);
    await page.setViewportSize({ width: 820, height: 700 });
    await paletteButton(page, "More").tap();
    const list = page.getByRole("region", { name: "All components" });
    const worker = list.getByRole("button", { name: "Worker", exact: true });
    await worker.scrollIntoViewIfNeeded();
    const finger = await createTouchInput(page, { secondsApart: 0.5 });
    const swipe = async (right: number, down: number) => {
      const { x, y } = await settledBoxOf(worker);
      for (const step of [0, 0.3, 0.6, 1])
        await finger(step === 0 ? "touchStart" : "touchMove", { x: x + 20 + right * step, y: y + 20 + down * step });
      await finger("touchEnd");
    };
    const before = await boxOf(worker);
    await swipe(5, -80);
    await expect.poll(async () => (await boxOf(worker)).y).toBeLessThan(before.y - 30);
    await expect(componentNodes(page)).toHaveCount(0);
    await swipe(450, -30);
    await expect(componentNode(page, "Worker")).toBeVisible();
    await expect(list).toBeHidden();
  });
});

test("a design responds to a drag, a tap, a pinch, and a long press", async ({ page }) => {
  await openTemplate(page);

  await test.step("touch input can drag in a component and open an analysis tab", async () => {
    const service = paletteButton(page, "Service");
    const from = await boxOf(service);
    // Fixed timestamps make this a fast fling on any machine. The next tap must still register.
    const finger = await createTouchInput(page, { secondsApart: 0.016 });
    const start = { x: from.x + from.width / 2, y: from.y + from.height / 2 };
    const end = { x: 420, y: 220 };
    await finger("touchStart", start);
    for (const fraction of [0.2, 0.6, 1])
      await finger("touchMove", {
        x: start.x + (end.x - start.x) * fraction,
        y: start.y + (end.y - start.y) * fraction,
      });
    await finger("touchEnd");
    const dropped = await boxOf(componentNode(page, "Service"));
    expect(dropped.y).toBeLessThan(end.y);
    expect(dropped.y + dropped.height).toBeGreaterThan(end.y);
    await expect(page.getByRole("textbox", { name: "Name of Service" })).toBeFocused();

    await page.getByRole("region", { name: "Verdict" }).getByRole("button").tap();
    await page.getByRole("tab", { name: "Cost" }).tap();
    const cost = page.getByRole("tabpanel", { name: "Cost" });
    await expect(cost.getByText(/\$[\d,]+/).first()).toBeInViewport();
    await page.getByRole("button", { name: "Close analysis pane" }).tap();
    await expect(cost).toHaveCount(0);
  });

  await test.step("a second finger cancels a drag and starts a pinch zoom", async () => {
    await undoAll(page);
    await page.keyboard.press("Escape");
    const node = componentNode(page, "Redirect API");
    const readPosition = () => node.evaluate(({ style }) => style.transform);
    const [before, position] = [await settledBoxOf(node), await readPosition()];
    const fingers = await createTouchInput(page);
    const [x, y] = [before.x + before.width / 2, before.y + before.height / 2];
    await fingers("touchStart", { x, y });
    for (const down of [20, 40]) await fingers("touchMove", { x, y: y + down });
    await expect.poll(readPosition).not.toBe(position);
    await fingers("touchStart", { x, y: y + 40 }, { x, y: y - 160 });
    for (const spread of [25, 50]) await fingers("touchMove", { x, y: y + 40 + spread }, { x, y: y - 160 - spread });
    await fingers("touchEnd");
    await expect.poll(readPosition).toBe(position);
    const zoomed = await settledBoxOf(node);
    expect(zoomed.width / before.width).toBeCloseTo(1.5, 1);

    const middle = { x: zoomed.x + zoomed.width / 2, y: zoomed.y + zoomed.height / 2 };
    await fingers("touchStart", middle);
    for (const up of [20, 40, 60]) await fingers("touchMove", { ...middle, y: middle.y - up });
    await fingers("touchEnd");
    await expect(page.getByRole("button", { name: /^Undo.*Move Redirect API/i })).toBeEnabled();
    // The component moves as far as the finger, apart from snapping.
    expect(Math.abs(zoomed.y - 60 - (await boxOf(node)).y)).toBeLessThan(6);
  });

  await test.step("a long press on a component opens its menu", async () => {
    // Emulates Safari, which sends no contextmenu event for a long press.
    await page.evaluate(() =>
      window.addEventListener("contextmenu", (event) => event.isTrusted && event.stopImmediatePropagation(), true),
    );
    const { x, y, width, height } = await settledBoxOf(componentNode(page, "Redirect API"));
    const finger = await createTouchInput(page);
    await finger("touchStart", { x: x + width / 2, y: y + height / 2 });
    const duplicate = page.getByRole("menuitem", { name: /^Duplicate/ });
    await expect(duplicate).toBeVisible();
    await finger("touchEnd");
    await duplicate.tap();
    await expect(page.getByRole("button", { name: /^Undo.*Duplicate/i })).toBeEnabled();
  });

  await test.step("the command palette has the actions that the menu leaves out", async () => {
    await page
      .getByRole("banner")
      .getByRole("button", { name: /command/i })
      .tap();
    await page.getByRole("option", { name: /^Lock/ }).tap();
    await expect(page.getByRole("button", { name: /^Undo.*Lock/i })).toBeEnabled();
  });
});

test("a tablet in landscape has the desktop layout", async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await openEmptyDesign(page);
  await addClient(page);
  await expect(page.getByRole("navigation", { name: "Analysis tabs" })).toHaveCount(0);
  await expect(page.getByRole("toolbar", { name: "Actions for Client" })).not.toContainText(/Utilization|\$0/);
  await addNext(page, "Service");
  await componentNode(page, "Client").locator("svg").first().tap();
  await page.getByRole("textbox", { name: "Requests per second" }).tap();
  // A tap fails if anything covers the button.
  await page.getByRole("button", { name: "1k/s" }).tap();
  await expect(page.getByRole("complementary", { name: "Analysis" })).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole("slider", { name: "Load" })).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole("region", { name: "Verdict" })).toHaveCount(0);
});
