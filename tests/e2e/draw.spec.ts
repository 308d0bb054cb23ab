import type { Page } from "@playwright/test";
import {
  addComponent,
  boxOf,
  componentNodes,
  connections,
  drag,
  openEmptyDesign,
  settledBoxOf,
} from "./support/canvas.ts";
import { componentNode } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";
import { clearDesign, undoAll } from "./support/undo.ts";

const paletteButton = (page: Page, title: string) =>
  page.getByLabel("Component palette").getByRole("button", { name: title, exact: true });

test("the pointer can place, connect, move, rename, copy, and delete components, with full undo and redo", {
  tag: "@quick",
}, async ({ page }) => {
  await openEmptyDesign(page);

  await paletteButton(page, "Client").click();
  await page.mouse.click(400, 300);
  await expect(componentNode(page, "Client")).toBeVisible();
  await paletteButton(page, "Service").dragTo(page.locator(".react-flow__pane"), {
    targetPosition: { x: 480, y: 420 },
  });
  await expect(componentNode(page, "Service")).toBeVisible();

  await componentNode(page, "Client").hover();
  await componentNode(page, "Client").locator('[data-side="right"]').hover();
  await page.mouse.down();
  const service = await boxOf(componentNode(page, "Service"));
  await page.mouse.move(service.x + 20, service.y + 20, { steps: 6 });
  await page.mouse.move(service.x + 90, service.y + 60, { steps: 3 });
  await page.mouse.up();
  await expect(page.getByRole("group", { name: /^Client to Service/ })).toHaveCount(1);

  await componentNode(page, "Service").hover();
  await componentNode(page, "Service").locator('[data-side="bottom"]').hover();
  await page.mouse.down();
  await page.mouse.move(500, 640, { steps: 6 });
  await page.mouse.up();
  await page.getByRole("option", { name: "Cache", exact: true }).click();
  await expect(page.getByRole("group", { name: /^Service to Cache/ })).toHaveCount(1);

  const before = await boxOf(componentNode(page, "Service"));
  await drag(page, componentNode(page, "Service"), { by: { x: 64, y: -96 } });
  await expect
    .poll(async () => Math.abs((await boxOf(componentNode(page, "Service"))).y - before.y + 96))
    .toBeLessThan(8);

  await componentNode(page, "Service").dblclick({ position: { x: 100, y: 62 } });
  await page.keyboard.type("Redirect API");
  await page.keyboard.press("Enter");
  await expect(componentNode(page, "Redirect API")).toBeFocused();

  await page.keyboard.press("ControlOrMeta+a");
  await page.evaluate(copyAndPaste);
  await expect(componentNodes(page)).toHaveCount(6);
  await expect(connections(page)).toHaveCount(4);
  await page.keyboard.press("Delete");
  await expect(componentNodes(page)).toHaveCount(3);

  await undoAll(page);
  await expect(componentNodes(page)).toHaveCount(0);
  await redoAll(page);
  await expect(componentNodes(page)).toHaveCount(3);
  await expect(connections(page)).toHaveCount(2);
  await expect(componentNode(page, "Redirect API")).toBeVisible();
});

test("the keyboard can add, connect, move, duplicate, and delete components, with full undo and redo", async ({
  page,
}) => {
  await openEmptyDesign(page);

  await addComponent(page, "client");
  await expect(componentNode(page, "Client")).toBeFocused();

  // Ctrl+Arrow suggests the next component. Enter adds the first suggestion and starts renaming it.
  await page.keyboard.press("Control+ArrowRight");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("group", { name: /^Client to Service/ })).toHaveCount(1);
  await page.keyboard.type("Redirect API");
  await page.keyboard.press("Enter");
  await expect(componentNode(page, "Redirect API")).toBeFocused();

  await page.keyboard.press("Escape");
  await addComponent(page, "redis, one shard");
  await expect(componentNodes(page)).toHaveCount(3);

  await componentNode(page, "Redirect API").focus();
  await page.keyboard.press("Enter");
  await page.keyboard.press("-");
  await page.keyboard.type("redis");
  await page.keyboard.press("Enter");
  await expect(connections(page)).toHaveCount(2);
  await page.keyboard.press("Escape");
  await expect(page.getByRole("group", { name: /^Redirect API to Redis/ })).toHaveCount(1);

  await componentNode(page, "Redirect API").focus();
  const before = await boxOf(componentNode(page, "Redirect API"));
  await page.keyboard.press("Shift+ArrowDown");
  await page.keyboard.press("ArrowRight");
  await expect.poll(async () => Math.round((await boxOf(componentNode(page, "Redirect API"))).y - before.y)).toBe(8);
  await page.keyboard.press("Alt+ArrowLeft");
  await expect(componentNode(page, "Client")).toBeFocused();

  // Zoom to fit, because offscreen components aren't in the DOM.
  await page.keyboard.press("Shift+1");
  await page.keyboard.press("Control+d");
  await expect(componentNodes(page)).toHaveCount(4);
  await page.keyboard.press("Delete");
  await expect(componentNodes(page)).toHaveCount(3);

  await undoAll(page);
  await expect(componentNodes(page)).toHaveCount(0);
  await redoAll(page);
  await expect(componentNodes(page)).toHaveCount(3);
  await expect(connections(page)).toHaveCount(2);
});

test("containers and notes can be filled, moved, and deleted", async ({ page }) => {
  await openEmptyDesign(page);

  await test.step("dragging a component into or out of a container is one undo step", async () => {
    await paletteButton(page, "More components").click();
    await paletteButton(page, "Region").click();
    await page.mouse.click(560, 480);
    const region = page.getByRole("group", { name: /^Region, / });
    await expect(region).toHaveAccessibleName("Region, region with 0 components");
    await paletteButton(page, "Service").click();
    await page.mouse.click(420, 200);
    await expect(componentNode(page, "Service")).toBeVisible();

    const target = await boxOf(region);
    const serviceBox = await boxOf(componentNode(page, "Service"));
    await drag(page, componentNode(page, "Service"), {
      by: { x: target.x + 20 - serviceBox.x, y: target.y + 40 - serviceBox.y },
    });
    await expect(region).toHaveAccessibleName("Region, region with 1 component");

    const inside = await boxOf(componentNode(page, "Service"));
    await page.mouse.move(target.x + 40, target.y + 14);
    await page.mouse.down();
    await page.mouse.move(target.x + 40, target.y - 50, { steps: 6 });
    await page.mouse.up();
    await expect.poll(async () => (await boxOf(componentNode(page, "Service"))).y).toBeLessThan(inside.y - 50);
    await page.keyboard.press("ControlOrMeta+z");
    await page.keyboard.press("ControlOrMeta+z");
    await expect(region).toHaveAccessibleName("Region, region with 0 components");

    await page.keyboard.press("Escape");
    await componentNode(page, "Service").focus();
    await page.keyboard.press("Enter");
    await page.keyboard.press("Control+Shift+M");
    await page.keyboard.type("region");
    await page.keyboard.press("Enter");
    await expect(region).toHaveAccessibleName("Region, region with 1 component");
  });

  await test.step("a note can be edited, moved, and deleted, and typing in it triggers no shortcuts", async () => {
    await clearDesign(page);
    await paletteButton(page, "Service").click();
    await page.mouse.click(420, 200);
    await expect(page.locator(".react-flow__node input")).toBeFocused();
    await page.keyboard.press("Enter");
    await page.keyboard.press("n");
    await page.keyboard.press("Enter");
    await expect(page.getByLabel("Edit note")).toBeFocused();
    await page.keyboard.type("never change a note by c, v or f");
    await page.keyboard.press("ControlOrMeta+Enter");
    const note = page.getByRole("group", { name: "Note: never change a note by c, v or f" });
    await expect(note).toBeFocused();
    const before = await boxOf(note);
    await drag(page, note, { by: { x: -96, y: 64 } });
    await expect.poll(async () => Math.abs((await boxOf(note)).x - before.x + 96)).toBeLessThan(10);
    await page.keyboard.press("Delete");
    await expect(note).toHaveCount(0);
    await expect(componentNodes(page)).toHaveCount(1);
  });

  await test.step("the undo label for deleting a region counts its components", async () => {
    await clearDesign(page);
    await addComponent(page, "region");
    const region = page.getByRole("group", { name: /^Region, / });
    await expect(region).toBeVisible();
    const { x, y } = await settledBoxOf(region);
    await page.getByLabel("Component palette").getByRole("button", { name: "Service", exact: true }).click();
    await page.mouse.click(x + 130, y + 80);
    await expect(region).toHaveAccessibleName("Region, region with 1 component");
    await page.mouse.click(x + 40, y + 14);
    await page.keyboard.press("Delete");
    await expect(page.getByRole("button", { name: "Undo: Delete Region and 1 component" })).toBeVisible();
  });
});

async function redoAll(page: Page): Promise<void> {
  const redo = page.getByRole("button", { name: /^Redo/ });
  for (
    let step = 0;
    step < 60 && (await redo.getAttribute("aria-disabled")) !== "true" && (await redo.isEnabled());
    step += 1
  )
    await page.keyboard.press("ControlOrMeta+Shift+z");
}

/** Dispatches copy and paste events without using the system clipboard. Runs in the page. */
function copyAndPaste(): void {
  const clipboardData = new DataTransfer();
  for (const type of ["copy", "paste"]) {
    const event = new ClipboardEvent(type, { clipboardData, bubbles: true, cancelable: true });
    document.body.dispatchEvent(event);
  }
}

test("the view follows a duplicate that lands off-screen", async ({ page }) => {
  await openEmptyDesign(page);
  await paletteButton(page, "Service").click();
  await page.mouse.click(400, 500);
  await componentNode(page, "Service").focus();
  const selected = page.locator(".react-flow__node.selected");
  for (let number = 2; number <= 7; number += 1) {
    await page.keyboard.press("Control+d");
    await expect(selected).toContainText(`Service ${number}`);
  }
  await expect(selected).toBeInViewport({ ratio: 0.5 });
});
