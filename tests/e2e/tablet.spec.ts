import type { Page } from "@playwright/test";
import { boxOf, cards, connections, openEmptyDesign, restingBoxOf } from "./support/canvas.ts";
import { openTemplate, part } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test.use({
  storageState: { cookies: [], origins: [] },
  hasTouch: true,
  isMobile: true,
  viewport: { width: 820, height: 1180 },
});

const next = (page: Page, title: string) =>
  page.getByRole("toolbar", { name: /^Actions for/ }).getByRole("button", { name: `Add ${title} next` });

test("a three-tier design takes three taps on a tablet", async ({ page }) => {
  await openEmptyDesign(page);
  await page.getByRole("toolbar", { name: "Add a component" }).getByRole("button", { name: "Client" }).tap();
  await next(page, "Service").tap();
  await next(page, "Relational database").tap();
  await expect(cards(page)).toHaveCount(3);
  await expect(connections(page)).toHaveCount(2);
  await expect(part(page, "Client")).toBeVisible();
  await expect(page.getByRole("group", { name: /^Client to Service/ })).toHaveCount(1);
  await expect(page.getByRole("group", { name: /^Service to Relational database/ })).toHaveCount(1);
});

test("the next component is placed below if the diagram already fills the tablet's width", async ({ page }) => {
  await openEmptyDesign(page);
  await page.getByRole("toolbar", { name: "Add a component" }).getByRole("button", { name: "Client" }).tap();
  const kinds = ["Load balancer", "Service", "Relational database", "Read replica"];
  for (const kind of kinds) await next(page, kind).tap();
  const [database, replica] = [await boxOf(part(page, "Relational database")), await boxOf(part(page, "Read replica"))];
  expect(replica.x).toBeCloseTo(database.x, 0);
  expect(replica.y).toBeGreaterThan(database.y + database.height);
});

test("touch input can drag in a component, show its metrics, and open an analysis tab", async ({ page }) => {
  await openTemplate(page);
  const service = page.getByRole("toolbar", { name: "Add a component" }).getByRole("button", { name: "Service" });
  const from = await boxOf(service);
  // Fixed timestamps make this a fast fling on any machine. The next tap must still register.
  const finger = await fingersOn(page, { secondsApart: 0.016 });
  const start = { x: from.x + from.width / 2, y: from.y + from.height / 2 };
  await finger("touchStart", start);
  for (const share of [0.2, 0.6, 1]) await finger("touchMove", { ...start, y: start.y + (130 - start.y) * share });
  await finger("touchEnd");
  const dropped = await boxOf(part(page, "Service"));
  expect(dropped.y).toBeLessThan(130);
  expect(dropped.y + dropped.height).toBeGreaterThan(130);
  await expect(page.getByRole("textbox", { name: "Name of Service" })).toBeFocused();

  await part(page, "Redirect API").tap();
  const sheet = page.getByRole("toolbar", { name: "Actions for Redirect API" });
  await expect(sheet).toContainText(/Utilization54%/u);
  await page.getByRole("navigation", { name: "Analysis tabs" }).getByRole("button", { name: "Cost" }).tap();
  const cost = page.getByRole("tabpanel", { name: "Cost" });
  await expect(cost.getByRole("heading", { name: /\/month$/ })).toBeInViewport();
  await expect(part(page, "Browsers")).toBeInViewport();
  await page.getByRole("button", { name: "Close analysis pane" }).tap();
  await expect(cost).toHaveCount(0);
});

test("a second finger cancels a drag and starts a pinch zoom", async ({ page }) => {
  await openTemplate(page);
  const card = part(page, "Redirect API");
  const placeOf = () => card.evaluate(({ style }) => style.transform);
  const [before, place] = [await restingBoxOf(card), await placeOf()];
  const fingers = await fingersOn(page);
  const [x, y] = [before.x + before.width / 2, before.y + before.height / 2];
  await fingers("touchStart", { x, y });
  for (const down of [20, 40]) await fingers("touchMove", { x, y: y + down });
  await expect.poll(placeOf).not.toBe(place);
  await fingers("touchStart", { x, y: y + 40 }, { x, y: y - 160 });
  for (const more of [25, 50]) await fingers("touchMove", { x, y: y + 40 + more }, { x, y: y - 160 - more });
  await fingers("touchEnd");
  await expect.poll(placeOf).toBe(place);
  const zoomed = await restingBoxOf(card);
  expect(zoomed.width / before.width).toBeCloseTo(1.5, 1);

  const middle = { x: zoomed.x + zoomed.width / 2, y: zoomed.y + zoomed.height / 2 };
  await fingers("touchStart", middle);
  for (const up of [20, 40, 60]) await fingers("touchMove", { ...middle, y: middle.y - up });
  await fingers("touchEnd");
  await expect(page.getByRole("button", { name: /^Undo.*Move Redirect API/i })).toBeEnabled();
  // The component moves as far as the finger, apart from snapping.
  expect(Math.abs(zoomed.y - 60 - (await boxOf(card)).y)).toBeLessThan(6);
});

test("a long press on a component opens its menu", async ({ page }) => {
  await openTemplate(page);
  // Emulates Safari, which sends no contextmenu event for a long press.
  await page.evaluate(() =>
    window.addEventListener("contextmenu", (event) => event.isTrusted && event.stopImmediatePropagation(), true),
  );
  const { x, y, width, height } = await restingBoxOf(part(page, "Redirect API"));
  const finger = await fingersOn(page);
  await finger("touchStart", { x: x + width / 2, y: y + height / 2 });
  const lock = page.getByRole("menuitem", { name: /^Lock/ });
  await expect(lock).toBeVisible();
  await finger("touchEnd");
  await lock.tap();
  await expect(page.getByRole("button", { name: /^Undo.*Lock/i })).toBeEnabled();
});

async function fingersOn(page: Page, pace?: { readonly secondsApart: number }) {
  const touch = await page.context().newCDPSession(page);
  let timestamp = Date.now() / 1000;
  return (type: "touchStart" | "touchMove" | "touchEnd", ...touchPoints: { x: number; y: number }[]) => {
    timestamp += pace?.secondsApart ?? 0;
    return touch.send("Input.dispatchTouchEvent", { type, touchPoints, ...(pace === undefined ? {} : { timestamp }) });
  };
}
