import type { Locator } from "@playwright/test";
import { boxOf, componentNodes, openEmptyDesign, settledBoxOf } from "./support/canvas.ts";
import { componentNode, storedDesigns } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";
import { clearDesign } from "./support/undo.ts";

test("components from the palette can be placed by click or by drag, and then selected", async ({ page }) => {
  await openEmptyDesign(page);

  await test.step("a component picked from the palette follows the pointer, and Shift-click places several", async () => {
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
    for (const name of ["Queue 1", "Queue 2", "Queue 3"]) await expect(componentNode(page, name)).toBeVisible();
  });

  await clearDesign(page);
  const palette = page.getByLabel("Component palette");
  const list = page.getByRole("region", { name: "All components" });
  const button = (parent: Locator, name: string) => parent.getByRole("button", { name, exact: true });
  const preview = page.locator("[data-placement-preview]");
  const startDrag = async (source: Locator, x: number, y: number) => {
    await source.hover();
    await page.mouse.down();
    await page.mouse.move(x, y, { steps: 3 });
  };

  await test.step("Escape or a drop outside the canvas cancels the drag", async () => {
    await startDrag(button(palette, "Cache"), 500, 300);
    await expect(preview).toHaveText("Cache");
    await page.keyboard.press("Escape");
    await expect(preview).toHaveCount(0);
    await page.mouse.up();
    await startDrag(button(palette, "Cache"), 500, 10);
    await page.mouse.up();
    await expect(button(palette, "Cache")).toHaveAttribute("aria-pressed", "false");
    await expect(componentNodes(page)).toHaveCount(0);
  });

  await test.step("the list of all components lets a drop through to the canvas under it", async () => {
    await button(palette, "More components").click();
    await startDrag(button(list, "Client"), 300, 500);
    await page.mouse.up();
    await expect(page.getByRole("textbox", { name: "Name of Client" })).toBeFocused();
    await expect(list).toBeHidden();
    await page.keyboard.press("Escape");
  });

  await test.step("a pen drags a component", async () => {
    const input = await page.context().newCDPSession(page);
    const { x, y } = await boxOf(button(palette, "Worker"));
    const pen = { pointerType: "pen", button: "left", buttons: 1, clickCount: 1, y: y + 20 } as const;
    await input.send("Input.dispatchMouseEvent", { ...pen, type: "mousePressed", x: x + 20 });
    await input.send("Input.dispatchMouseEvent", { ...pen, type: "mouseMoved", x: 700 });
    await input.send("Input.dispatchMouseEvent", { ...pen, type: "mouseReleased", x: 700, buttons: 0 });
    await expect(page.getByRole("textbox", { name: "Name of Worker" })).toBeFocused();
    await page.keyboard.press("Escape");
  });

  await test.step("only the click's own modifier extends the selection", async () => {
    const selected = page.locator(".react-flow__node.selected");
    await page.locator("body").dispatchEvent("keydown", { key: "Shift", code: "ShiftLeft", shiftKey: true });
    await componentNode(page, "Client").click();
    await expect(selected).toHaveText([/Client/]);
    await componentNode(page, "Worker").click({ modifiers: ["Shift"] });
    await expect(selected).toHaveCount(2);
    await componentNode(page, "Client").click();
    await expect(selected).toHaveText([/Client/]);
  });

  await test.step("a component that is dropped on a group joins it", async () => {
    await button(palette, "More components").click();
    await startDrag(button(list, "Region"), 650, 540);
    await page.mouse.up();
    await page.keyboard.press("Escape");
    const { x, y, width, height } = await settledBoxOf(page.locator(".react-flow__node-container"));
    await startDrag(button(palette, "Cache"), x + width / 2, y + height / 2);
    await page.mouse.up();
    await expect
      .poll(async () => (await storedDesigns(page))[0]?.text)
      .toMatch(/"kind": ?"cache"[^{}]*"parent": ?"region/);
  });
});
