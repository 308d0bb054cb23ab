import { openEmptyDesign } from "./support/canvas.ts";
import { componentNode, runCommand } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("step numbers replace call numbers on a sketch, in one undo step", async ({ page }) => {
  await openEmptyDesign(page);
  await page.keyboard.press("/");
  await page.keyboard.type("client -> api -> redis, pg");
  await page.keyboard.press("Enter");
  await page.keyboard.press("Escape");
  await componentNode(page, "Client").click();
  await runCommand(page, "Number steps");
  await expect(page.locator("[data-step-of]")).toHaveText(["1", "2", "3"]);
  await page.locator("[data-step-of]").nth(1).locator("path").dblclick();
  await expect(page.getByRole("combobox", { name: "Label of API → Redis" })).toBeFocused();
  await page.keyboard.press("Escape");
  await componentNode(page, "API").click();
  await expect(page.locator("[data-call]")).toHaveCount(0);
  await page.keyboard.press("ControlOrMeta+z");
  await expect(page.locator("[data-step-of]")).toHaveCount(0);
  await componentNode(page, "API").click();
  await expect(page.locator("[data-call]")).toHaveText(["1", "2"]);
});
