import { groupedShop } from "../support/design/grouped-shop.ts";
import { connections } from "./support/canvas.ts";
import { componentNode, dropFile, openHome, runCommand, savedIndicator } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

test("a group collapses into one card, and finding a member expands it again", async ({ page }) => {
  await openHome(page);
  await dropFile(page, "shop.plimsoll.json", JSON.stringify(groupedShop));
  const orders = componentNode(page, "Orders");
  const positionOfMailer = () => componentNode(page, "Mailer").evaluate(({ style }) => style.transform);
  const before = await positionOfMailer();

  await orders.getByRole("button", { name: "Collapse group" }).click();
  await expect(orders).toHaveAccessibleName(/4 components, .*200 per second in, Checkout 63% utilization, first limit/);
  await expect(connections(page)).toHaveCount(3);
  await expect(page.getByRole("group", { name: /^Gateway to Orders, 2 connections, 200\sper second/ })).toBeAttached();
  await expect(page.getByRole("button", { name: "Undo: Collapse Orders" })).toBeVisible();
  expect(await positionOfMailer()).not.toBe(before);

  await expect(savedIndicator(page)).toBeVisible();
  await page.reload();
  await expect(orders).toHaveAccessibleName(/collapsed group/);
  await runCommand(page, "Ledger");
  await expect(componentNode(page, "Ledger")).toHaveClass(/selected/);
  await page.keyboard.press("Shift+1");
  await expect.poll(positionOfMailer).toBe(before);

  await page.keyboard.press("Control+z");
  await expect(orders).toHaveClass(/selected/);
  await page.keyboard.press("Shift+E");
  await expect(connections(page)).toHaveCount(6);
});
