import { groupedShop } from "../support/design/grouped-shop.ts";
import { componentNodes, drag, openEmptyDesign, pasteText, settledBoxOf } from "./support/canvas.ts";
import { captureDownload, componentNode, dropFile, openHome, runCommand } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

test("a focus shows and exports only the neighbors, and protects the rest of the design", async ({ page }) => {
  await openHome(page);
  await dropFile(page, "shop.plimsoll.json", JSON.stringify(groupedShop));
  const bar = page.getByRole("region", { name: "Focus" });
  const [ledger, checkout] = [componentNode(page, "Ledger"), componentNode(page, "Checkout")];
  await ledger.click({ button: "right" });
  await page.getByRole("menuitem", { name: "Focus on selection" }).click();
  await expect(bar).toContainText("Focus: Ledger, 2 of 7 components");
  await expect(componentNodes(page)).toHaveCount(2);
  await expect(checkout).toHaveAccessibleName(/63%/);

  await drag(page, checkout, { by: { x: 0, y: 60 }, steps: 4 });
  await expect(page.getByText("Exit focus to add or move items.").first()).toBeVisible();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Shift+3");
  await expect(bar).toContainText("Checkout, 4 of 7");
  await page.keyboard.press("Control+a");
  await expect(page.locator(".react-flow__node.selected")).toHaveCount(4);
  await componentNode(page, "Orders").getByText("Orders", { exact: true }).click();
  await page.keyboard.press("Delete");
  await expect(page.getByText("This would delete hidden components.").first()).toBeVisible();
  await expect(page.getByRole("button", { name: /^Undo: / })).toHaveCount(0);

  await bar.getByRole("button", { name: "Export" }).click();
  const svg = await captureDownload(page, () => page.getByRole("button", { name: "Download SVG" }).click());
  expect(svg.bytes.toString()).toContain("Focus: Checkout, 4 of 7 components");
  expect(svg.bytes.toString()).not.toContain(">Cart<");
  await page.keyboard.press("Escape");
  await runCommand(page, "Sessions");
  await expect(bar).toBeHidden();

  const sessions = componentNode(page, "Sessions");
  const before = await settledBoxOf(sessions);
  await page.keyboard.press("Shift+3");
  await expect(bar).toContainText("Sessions, 2 of 7");
  await page.keyboard.press("Escape");
  await expect(bar).toBeHidden();
  expect(await settledBoxOf(sessions)).toEqual(before);

  await page.keyboard.press("Shift+J");
  await page.getByRole("button", { name: "Focus on journey" }).click();
  await expect(bar).toContainText("Focus: Buy");
  await page.getByRole("button", { name: "Deselect journey" }).click();
  await expect(bar).toBeHidden();
});

test("similar components collapse into one card as one undo step", async ({ page }) => {
  await openEmptyDesign(page);
  await pasteText(page, ["mail", "audit", "billing"].map((name) => `kafka ~> ${name} worker -> postgres`).join("\n"));
  await expect(componentNodes(page)).toHaveCount(5);
  await runCommand(page, "Collapse similar components");
  await expect(componentNode(page, "workers")).toHaveAccessibleName(/collapsed group, 3 components/);
  await page.getByRole("button", { name: "Undo: Collapse 3 similar components" }).click();
  await expect(componentNodes(page)).toHaveCount(5);
});
