import type { Page } from "@playwright/test";
import { boxOf, drag, openEmptyDesign } from "./support/canvas.ts";
import { componentNode } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

const drawings = (page: Page) => page.getByRole("group", { name: "Drawing", exact: true });

async function drawStroke(page: Page, from: readonly [number, number], to: readonly [number, number]): Promise<void> {
  await page.mouse.move(...from);
  await page.mouse.down();
  await page.mouse.move((from[0] + to[0]) / 2, from[1] + 40, { steps: 6 });
  await page.mouse.move(...to, { steps: 6 });
  await page.mouse.up();
}

test("the pen draws, the wheel still pans, the eraser removes only ink, and each edit can be undone", async ({
  page,
}) => {
  await openEmptyDesign(page);
  await page.keyboard.press("/");
  await page.keyboard.type("client");
  await page.keyboard.press("Enter");
  await page.keyboard.press("Escape");
  const client = componentNode(page, "Client");
  await expect(client).toBeVisible();
  const { x, y, width, height } = await boxOf(client);

  await page.keyboard.press("p");
  await page.getByRole("button", { name: "Violet" }).click();
  // Drawing across a component doesn't move or select it.
  await drawStroke(page, [x - 60, y + height / 2], [x + width + 60, y + height / 2]);
  await expect(drawings(page)).toHaveCount(1);
  expect(await boxOf(client)).toEqual({ x, y, width, height });
  await page.mouse.wheel(0, 50);
  await expect.poll(async () => (await boxOf(client)).y).toBeLessThan(y);
  await page.mouse.wheel(0, -50);
  await expect.poll(async () => (await boxOf(client)).y).toBeCloseTo(y, 0);

  await page.mouse.move(x - 80, y - 80);
  await page.mouse.down();
  await page.mouse.move(x, y - 90, { steps: 4 });
  await page.keyboard.press("Escape");
  await page.mouse.up();
  await expect(drawings(page)).toHaveCount(1);

  await page.keyboard.press("e");
  await drawStroke(page, [x + width + 40, y - 40], [x + width + 40, y + height + 60]);
  await expect(drawings(page)).toHaveCount(0);
  await expect(client).toBeVisible();
  await page.mouse.click(x + width / 2, y + height / 2);
  await expect(client).toHaveCount(0);
  await page.keyboard.press("Control+z");
  await page.keyboard.press("Control+z");
  await expect(client).toBeVisible();
  await expect(drawings(page)).toHaveCount(1);

  const undo = page.getByRole("button", { name: /^Undo/ });
  const lastStep = await undo.getAttribute("aria-label");
  await page.keyboard.press("k");
  await drag(page, client, { by: { x: 90, y: 50 } });
  expect(await undo.getAttribute("aria-label")).toBe(lastStep);
  expect(await boxOf(client)).toEqual({ x, y, width, height });
});
