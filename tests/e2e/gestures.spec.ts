import type { Page } from "@playwright/test";
import { inspectorPane } from "./support/analysis-pane.ts";
import { addComponent, boxOf, componentNodes, connections, drag, openEmptyDesign } from "./support/canvas.ts";
import { componentNode, runCommand } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

// Reduced motion makes viewport changes instant.
test.use({ contextOptions: { reducedMotion: "reduce" } });

async function drawClientAndService(page: Page): Promise<void> {
  await openEmptyDesign(page);
  await addComponent(page, "client");
  await expect(componentNode(page, "Client")).toBeFocused();
  await page.keyboard.press("Control+ArrowRight");
  await page.keyboard.press("Enter");
  await page.keyboard.press("Enter");
  await expect(componentNode(page, "Service")).toBeFocused();
}

const positionOf = async (page: Page, name: string) => {
  const { x, y } = await boxOf(componentNode(page, name));
  return { x: Math.round(x), y: Math.round(y) };
};

/** Allows 1 px, because pointer coordinates are integers and component positions are not. */
async function isNear(
  page: Page,
  name: string,
  { x, y }: { readonly x: number; readonly y: number },
): Promise<boolean> {
  const position = await positionOf(page, name);
  return Math.abs(position.x - x) <= 1 && Math.abs(position.y - y) <= 1;
}

test("modifier keys change drags and the wheel, and a dragged component stays under the pointer", async ({ page }) => {
  await drawClientAndService(page);

  await test.step("Space or the middle button pans the view", async () => {
    const undo = page.getByRole("button", { name: /^Undo/ });
    const lastStep = await undo.getAttribute("aria-label");
    const client = await positionOf(page, "Client");
    const service = await positionOf(page, "Service");

    await page.keyboard.down("Space");
    await drag(page, componentNode(page, "Service"), { by: { x: -40, y: 64 } });
    await page.keyboard.up("Space");
    await expect.poll(() => positionOf(page, "Service")).toEqual({ x: service.x - 40, y: service.y + 64 });
    expect(await positionOf(page, "Client")).toEqual({ x: client.x - 40, y: client.y + 64 });

    await drag(page, componentNode(page, "Service"), { by: { x: 40, y: -64 }, button: "middle" });
    await expect.poll(() => positionOf(page, "Service")).toEqual(service);
    expect(await positionOf(page, "Client")).toEqual(client);
    expect(await undo.getAttribute("aria-label")).toBe(lastStep);

    // Without a drag, Space selects the focused component.
    await page.keyboard.press("Escape");
    await componentNode(page, "Client").focus();
    await page.keyboard.press("Space");
    await expect(inspectorPane(page).getByRole("heading", { name: "Client", level: 2 })).toBeVisible();
  });

  await test.step("Alt drags a copy without its connections", async () => {
    const service = await positionOf(page, "Service");
    await page.keyboard.down("Alt");
    await drag(page, componentNode(page, "Service"), { by: { x: -96, y: 128 } });
    await page.keyboard.up("Alt");
    await expect(componentNodes(page)).toHaveCount(3);
    await page.keyboard.press("Enter");
    await page.keyboard.type("Copy");
    await page.keyboard.press("Enter");
    await expect(componentNode(page, "Copy")).toBeFocused();
    expect(await positionOf(page, "Service 1")).toEqual(service);
    await expect(connections(page)).toHaveCount(1);
    await expect(page.getByRole("group", { name: /^Client to Service/ })).toHaveCount(1);
  });

  await test.step("the wheel pans, and zooms with Ctrl or by preference", async () => {
    const zoom = page.getByRole("toolbar", { name: "View" });
    const service = await positionOf(page, "Service 1");
    await componentNode(page, "Service 1").hover();
    await page.mouse.wheel(0, 100);
    await expect.poll(() => positionOf(page, "Service 1")).toEqual({ x: service.x, y: service.y - 100 });
    await expect(zoom).toHaveText("100%");
    await page.keyboard.down("Control");
    await page.mouse.wheel(0, 100);
    await page.keyboard.up("Control");
    await expect(zoom).not.toHaveText("100%");
    await page.keyboard.press("Control+0");
    await expect(zoom).toHaveText("100%");
    await page.keyboard.press("Control+k");
    await page.keyboard.type("zoom with mouse wheel");
    await page.keyboard.press("Enter");
    await page.mouse.wheel(0, -120);
    await expect(zoom).toHaveText("115%");
  });

  await componentNode(page, "Copy").press("Delete");
  await expect(componentNodes(page)).toHaveCount(2);
  await runCommand(page, "snapping");

  await test.step("a drag follows the pointer at any speed and zoom, until Escape cancels the drag", async () => {
    const zoom = page.getByRole("toolbar", { name: "View" });
    for (const [key, percent] of [
      ["Control+0", "100%"],
      ["Control+-", /^[5-9]\d%$/],
    ] as const) {
      await page.keyboard.press(key);
      await expect(zoom).toHaveText(percent);
      for (const steps of [1, 3]) {
        const { x, y } = await positionOf(page, "Service 1");
        await drag(page, componentNode(page, "Service 1"), { by: { x: -80, y: 60 }, steps });
        await expect.poll(() => isNear(page, "Service 1", { x: x - 80, y: y + 60 })).toBe(true);
        await page.keyboard.press("Control+z");
        await expect.poll(() => isNear(page, "Service 1", { x, y })).toBe(true);
      }
    }

    await page.keyboard.press("Control+a");
    const [client, service] = [await positionOf(page, "Client"), await positionOf(page, "Service 1")];
    await drag(page, componentNode(page, "Service 1"), { by: { x: 0, y: 90 }, steps: 1 });
    await expect.poll(() => isNear(page, "Service 1", { x: service.x, y: service.y + 90 })).toBe(true);
    expect(await isNear(page, "Client", { x: client.x, y: client.y + 90 })).toBe(true);
    await page.keyboard.press("Control+z");
    await expect.poll(() => isNear(page, "Client", client)).toBe(true);

    const undo = page.getByRole("button", { name: /^Undo/ });
    const lastStep = await undo.getAttribute("aria-label");
    await page.mouse.move(service.x + 100, service.y + 40);
    await page.mouse.down();
    await page.mouse.move(service.x + 20, service.y + 140, { steps: 4 });
    await expect.poll(() => isNear(page, "Service 1", { x: service.x - 80, y: service.y + 100 })).toBe(true);
    await page.keyboard.press("Escape");
    await expect.poll(() => isNear(page, "Service 1", service)).toBe(true);
    await page.mouse.move(service.x - 20, service.y + 180, { steps: 4 });
    await page.mouse.up();
    expect(await isNear(page, "Service 1", service)).toBe(true);
    expect(await isNear(page, "Client", client)).toBe(true);
    expect(await undo.getAttribute("aria-label")).toBe(lastStep);
  });

  await test.step("a drag follows the pointer while the view pans at the edge of the canvas", async () => {
    await page.keyboard.press("Control+0");
    await expect(page.getByRole("toolbar", { name: "View" })).toHaveText("100%");
    await page.locator(".react-flow__pane").click({ position: { x: 8, y: 8 } });
    await expect(page.locator(".react-flow__node.selected")).toHaveCount(0);
    const canvasBox = await boxOf(page.locator(".react-flow"));
    const [client, service] = [await positionOf(page, "Client"), await positionOf(page, "Service 1")];
    const from = { x: service.x + 100, y: service.y + 60 };
    const to = { x: Math.round(canvasBox.x + canvasBox.width) - 4, y: from.y + 80 };
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(to.x, to.y, { steps: 6 });
    await expect.poll(async () => (await positionOf(page, "Client")).x).toBeLessThan(client.x - 60);
    const draggedPosition = { x: service.x + to.x - from.x, y: service.y + to.y - from.y };
    expect(await isNear(page, "Service 1", draggedPosition)).toBe(true);
    await page.keyboard.press("Escape");
    await expect(async () => {
      const { x } = await positionOf(page, "Client");
      await page.waitForTimeout(200);
      expect((await positionOf(page, "Client")).x).toBe(x);
    }).toPass();
    await page.mouse.up();
    const [left, right] = [await positionOf(page, "Client"), await positionOf(page, "Service 1")];
    expect(Math.abs(right.x - left.x - (service.x - client.x))).toBeLessThanOrEqual(1);
    expect(right.y).toBe(left.y + service.y - client.y);
  });
});
