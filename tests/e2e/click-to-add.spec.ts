import { boxOf, openEmptyDesign } from "./support/canvas.ts";
import { componentNode } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("a component picked from the palette follows the pointer, and Shift-click places several", async ({ page }) => {
  await openEmptyDesign(page);
  const entry = page.getByLabel("Component palette").getByRole("button", { name: "Queue", exact: true });
  await entry.click();
  const preview = page.locator("[class*=_carried_]");
  await expect(preview).toBeHidden();
  await page.mouse.move(460, 200);
  const { x, y, width, height } = await boxOf(preview);
  expect([Math.round(x + width / 2), Math.round(y + height / 2)]).toEqual([460, 200]);

  await page.keyboard.down("Shift");
  await page.mouse.click(460, 200);
  await page.mouse.click(460, 320);
  await page.keyboard.up("Shift");
  await expect(entry).toHaveAttribute("aria-pressed", "true");
  await page.mouse.click(460, 440);
  await expect(entry).toHaveAttribute("aria-pressed", "false");
  await expect(preview).toHaveCount(0);
  for (const name of ["Queue", "Queue 2", "Queue 3"]) await expect(componentNode(page, name)).toBeVisible();
});
