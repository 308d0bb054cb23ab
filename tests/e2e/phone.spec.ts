import { readFileSync } from "node:fs";
import { deflateRawSync } from "node:zlib";
import type { Page } from "@playwright/test";
import { expectAccessible } from "./support/accessibility.ts";
import { boxOf, componentNodes, settledBoxOf } from "./support/canvas.ts";
import { legibleNames } from "./support/card-names.ts";
import { componentNode, openTemplate } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";
import { createTouchInput } from "./support/touch.ts";

const food = readFileSync(new URL("../support/realistic/designs/food.plimsoll.json", import.meta.url));

test.use({ storageState: { cookies: [], origins: [] }, hasTouch: true, isMobile: true });

const verdict = (page: Page) => page.getByRole("region", { name: "Verdict" }).getByRole("button");

async function expectVerdict(page: Page): Promise<void> {
  await expect(verdict(page)).toHaveText(/^(Handles|Meets|Misses) /, { timeout: 30_000 });
  await expect(verdict(page)).toBeInViewport({ ratio: 1 });
}

async function checkShareLink(page: Page, width: number, height: number) {
  await page.setViewportSize({ width, height });
  await page.goto(`/#/shared/d1.${deflateRawSync(food).toString("base64url")}`);
  await expectVerdict(page);
  const tiles = page.getByRole("region", { name: "Summary" }).getByRole("button");
  await expect(tiles).toHaveText([/\d req\/s/, /p99 latency \d/, /\d%/, /\$\d/], { timeout: 30_000 });
  for (const tile of await tiles.all()) await expect(tile).toBeInViewport({ ratio: 1 });
  await expect.poll(() => legibleNames(page)).toEqual(expect.arrayContaining(["Customer app", "Courier app", "CDN"]));
  await expect(page.getByRole("toolbar", { name: "Add a component" })).toHaveCount(0);
  await expect(page.getByRole("button", { name: "Undo" })).toHaveCount(0);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);

  const touch = await createTouchInput(page, { secondsApart: 0.2 });
  const card = componentNode(page, "Load balancer");
  await test.step("one finger pans, even from a card, and two fingers zoom", async () => {
    const before = await settledBoxOf(card);
    const [x, y] = [before.x + 20, before.y + 10];
    await touch("touchStart", { x, y });
    for (const moved of [30, 60, 100]) await touch("touchMove", { x: x - moved, y });
    await touch("touchEnd");
    await expect.poll(async () => (await boxOf(card)).x).toBeCloseTo(before.x - 100, -1);
    const fingers = (span: number) => [-span, span].map((offset) => ({ x: x - 100 + offset, y }));
    await touch("touchStart", ...fingers(40));
    for (const span of [60, 80]) await touch("touchMove", ...fingers(span));
    await touch("touchEnd");
    await expect.poll(async () => (await boxOf(card)).width / before.width).toBeCloseTo(2, 1);
  });

  await card.tap();
  const selection = page.getByRole("toolbar", { name: "Actions for Load balancer" });
  await expect(selection.getByRole("definition")).toHaveText([/\d%/, /\d/, /\d/, /\$\d/]);
  await expectAccessible(page, "a share link on a phone");

  await page.getByRole("button", { name: "Zoom to fit" }).tap();
  await expect(componentNodes(page)).toHaveCount(29);
  await page.getByRole("navigation", { name: "Analysis tabs" }).getByRole("button", { name: "Cost" }).tap();
  await expect(page.getByRole("tab", { name: "Cost", selected: true })).toBeInViewport();
  await page.getByRole("button", { name: "Close analysis pane" }).tap();
  await tiles.first().tap();
  await expect(page.getByText(/^The peak request rate/)).toBeVisible();
}

test("a share link on a phone shows the verdict, four tiles, and a legible diagram", ({ page }) =>
  checkShareLink(page, 390, 844));

test("a share link works on a small phone", ({ page }) => checkShareLink(page, 360, 640));

test("a share link works in landscape", ({ page }) => checkShareLink(page, 844, 390));

test("a design on a phone leads with its verdict, and docks its tools", async ({ page }) => {
  await openTemplate(page);
  await page.setViewportSize({ width: 390, height: 844 });
  await page.reload();
  await expectVerdict(page);
  await verdict(page).tap();
  await expect(page.getByRole("tab", { name: "Overview", selected: true })).toBeInViewport();
  await page.getByRole("button", { name: "Close analysis pane" }).tap();
  await page.getByRole("toolbar", { name: "Add a component" }).getByRole("button", { name: "Service" }).tap();
  await expect(componentNode(page, "Service")).toBeVisible();
});
