import type { Page } from "@playwright/test";
import type { Position } from "#src/core/design/document.ts";
import { centerOf, midpointOf } from "#src/core/design/geometry/box.ts";
import { boxOf, componentNodes, connections, currentZoom, openEmptyDesign } from "./support/canvas.ts";
import { chooseTool } from "./support/style.ts";
import { expect, test } from "./support/test.ts";
import { createTouchInput } from "./support/touch.ts";

test.use({
  storageState: { cookies: [], origins: [] },
  hasTouch: true,
  isMobile: true,
  viewport: { width: 1366, height: 1024 },
  contextOptions: { reducedMotion: "reduce" },
});

/** Drags between two points, or taps one. */
type Stroke = (from: Position, to?: Position) => Promise<void>;

async function createFinger(page: Page): Promise<Stroke> {
  const touch = await createTouchInput(page, { secondsApart: 0.2 });
  return async (from, to) => {
    if (to === undefined) return page.touchscreen.tap(from.x, from.y);
    await touch("touchStart", from);
    for (const point of [midpointOf(from, to), to]) await touch("touchMove", point);
    await touch("touchEnd");
  };
}

async function createPen(page: Page): Promise<Stroke> {
  const input = await page.context().newCDPSession(page);
  const pen = { pointerType: "pen", button: "left", buttons: 1, clickCount: 1 } as const;
  return async (from, to = from) => {
    await input.send("Input.dispatchMouseEvent", { type: "mouseMoved", pointerType: "pen", ...from });
    await input.send("Input.dispatchMouseEvent", { type: "mousePressed", ...pen, ...from });
    for (const point of [midpointOf(from, to), to])
      await input.send("Input.dispatchMouseEvent", { type: "mouseMoved", ...pen, ...point });
    await input.send("Input.dispatchMouseEvent", { type: "mouseReleased", ...pen, ...to, buttons: 0 });
  };
}

for (const [device, createStroke] of Object.entries({ finger: createFinger, pen: createPen })) {
  test(`a ${device} draws with every tool, connects, and pans`, async ({ page }) => {
    await openEmptyDesign(page);
    const stroke = await createStroke(page);
    const annotations = page.locator(".react-flow__node-annotation");
    const add = async (name: string, from: Position, to?: Position) => {
      await stroke(from, to);
      const editor = page.locator(".react-flow__node").getByRole("textbox");
      await expect(editor).toBeFocused();
      await editor.fill(name);
      await editor.blur();
    };

    await chooseTool(page, "Add component or shape", "Ellipse");
    await add("Start", { x: 240, y: 240 }, { x: 400, y: 360 });
    const ellipse = componentNodes(page).first();
    const drawn = await boxOf(ellipse);
    expect(drawn).toMatchObject({ width: 160, height: 120 });
    await chooseTool(page, "Add component or shape");
    await add("Orders", { x: 700, y: 300 });
    await stroke(centerOf(await boxOf(componentNodes(page).last().locator("[data-side=left]"))), centerOf(drawn));
    await expect(connections(page)).toHaveCount(1);

    await chooseTool(page, "Add container", "Region");
    await add("EU", { x: 540, y: 200 }, { x: 880, y: 400 });
    await expect(page.getByRole("group", { name: /^EU, region with 1 component/ })).toBeVisible();
    await chooseTool(page, "Add text");
    await add("Title", { x: 240, y: 520 });
    await chooseTool(page, "Add note");
    await add("Remark", { x: 700, y: 560 });
    await chooseTool(page, "Arrow");
    await stroke({ x: 240, y: 680 }, { x: 440, y: 680 });
    await expect(page.locator(".react-flow__node-arrow")).toHaveCount(1);
    await chooseTool(page, "Pen");
    await stroke({ x: 600, y: 740 }, { x: 800, y: 780 });
    await expect(annotations).toHaveCount(3);
    await page.keyboard.press("e");
    await stroke({ x: 700, y: 720 }, { x: 700, y: 800 });
    await expect(annotations).toHaveCount(2);
    expect(await boxOf(ellipse)).toEqual(drawn);

    await chooseTool(page, "Hand tool");
    await stroke(centerOf(drawn), { ...centerOf(drawn), x: centerOf(drawn).x + 100 });
    await expect.poll(async () => (await boxOf(ellipse)).x).toBeCloseTo(drawn.x + 100, 0);

    await chooseTool(page, "Pen");
    const touch = await createTouchInput(page);
    const fingers = (span: number) => [-span, span].map((offset) => ({ x: 600 + offset, y: 760 }));
    await touch("touchStart", ...fingers(100));
    for (const span of [80, 60]) await touch("touchMove", ...fingers(span));
    await touch("touchEnd");
    await expect.poll(() => currentZoom(page)).toBeCloseTo(0.6, 1);
    await expect(annotations).toHaveCount(2);
  });
}
