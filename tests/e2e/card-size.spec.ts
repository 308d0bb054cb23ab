import { drag } from "./support/canvas.ts";
import { componentNode, dropFile, openHome, runCommand } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

test("a card resizes by mouse, by keyboard, and for its description", async ({ page }) => {
  const nodes = [{ id: "api", kind: "service", name: "API", position: { x: 0, y: 0 } }];
  await openHome(page);
  await dropFile(page, "api.plimsoll.json", JSON.stringify({ format: "plimsoll", version: 1, nodes }));
  const card = componentNode(page, "API");
  await card.click();
  await page.keyboard.press("Alt+Shift+ArrowDown");
  await expect(card).toHaveCSS("height", "84px");

  await drag(page, card.locator(".handle.bottom.right"), { by: { x: -200, y: 150 }, steps: 4 });
  await expect(card).toHaveCSS("width", "120px");
  await runCommand(page, "Reset size");
  await expect(card).toHaveCSS("width", "194px");

  await runCommand(page, "Edit description");
  await expect(page.getByRole("textbox", { name: "Edit description" })).toBeFocused();
  await page.keyboard.type("Auth\nTLS\nLogs");
  await page.keyboard.press("Escape");
  await expect(card).toHaveCSS("height", "108px");
  await expect(card).toHaveAccessibleName(/Auth TLS Logs/);
  await page.keyboard.press("Control+z");
  await expect(card).toHaveCSS("height", "76px");
});
