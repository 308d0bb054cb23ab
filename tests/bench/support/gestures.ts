import { expect, type Page } from "@playwright/test";
import { cardScales } from "#src/analysis/appearance/card-layout.ts";
import { boxOf, currentZoom, wheelZoomTo } from "../../e2e/support/canvas.ts";
import { gridOf, nodesPerRow } from "../bare-canvas/grid.ts";

// Mouse gestures on a large design, used on both the app's canvas and the bare canvas. Each gesture asserts its effect.

export const movesPerGesture = 90;

/** Appears once the design is analyzed. A baseline without a lead sentence has only the tile's text. */
export const metricsText = /^Handles| overloaded\.$| requests fail\.$|^The backlog grows|× the peak load/;

interface Gesture {
  readonly name: string;
  /** Setup that isn't measured. */
  readonly prepare?: (page: Page) => Promise<void>;
  readonly act: (page: Page) => Promise<void>;
}

/** The gestures run in this order. */
export const gestures: readonly Gesture[] = [
  { name: "panning, zoomed to fit", act: pan },
  { name: "zooming in and out", act: zoomInAndOut },
  { name: "dragging one node, zoomed to fit", act: dragMiddle },
  { name: "dragging 50 nodes, zoomed to fit", prepare: selectFifty, act: dragFifty },
  // This zoom has the most text on screen.
  {
    name: "panning at the lowest zoom with names",
    prepare: (page) => zoomTo(page, 1.02 * cardScales.tiny.minZoom),
    act: pan,
  },
  { name: "dragging one node at the lowest zoom with names", act: dragMiddle },
  { name: "zooming in from the lowest zoom with names", act: zoomInAndOut },
  { name: "panning at 100% zoom", prepare: (page) => zoomTo(page, 1), act: pan },
  { name: "dragging one node at 100% zoom", act: dragMiddle },
];

export async function openLarge(page: Page, url: string, size: number): Promise<void> {
  await page.goto(url);
  await expect(page.getByRole("button", { name: "Blank canvas" })).toBeVisible();
  await page.evaluate(dropFile, JSON.stringify({ format: "plimsoll", version: 1, name: "Large", ...gridOf(size) }));
  await expect(page.locator(".react-flow__node").first()).toBeVisible({ timeout: 60_000 });
  // Waits for the metrics on every node, as in normal use.
  await expect(page.getByText(metricsText).first()).toBeVisible({
    timeout: 120_000,
  });
  await page.waitForTimeout(1500);
}

export async function openBare(page: Page, url: string, size: number): Promise<void> {
  await page.goto(`${url}?size=${size}`);
  await expect(page.locator(".react-flow__node").first()).toBeVisible({ timeout: 60_000 });
  await page.waitForTimeout(1000);
}

async function canvasCenter(page: Page): Promise<{ x: number; y: number; width: number; height: number }> {
  const box = await page.locator(".react-flow").boundingBox();
  if (box === null) throw new Error("The canvas is missing");
  return { x: box.x + box.width / 2, y: box.y + box.height / 2, width: box.width, height: box.height };
}

async function zoomTo(page: Page, zoom: number): Promise<void> {
  await wheelZoomTo(page, zoom);
  // Waits for work that follows a zoom, such as label placement, so that it isn't counted in the next gesture.
  await page.waitForTimeout(2500);
}

/** Uses the middle button, which pans on both canvases. */
async function pan(page: Page): Promise<void> {
  const { x, y } = await canvasCenter(page);
  const before = await page.evaluate(currentTransform);
  await page.mouse.move(x, y);
  await page.mouse.down({ button: "middle" });
  for (let step = 0; step < movesPerGesture; step += 1) {
    const angle = (step / movesPerGesture) * 2 * Math.PI;
    await page.mouse.move(x + 160 * Math.sin(angle), y + 100 * (1 - Math.cos(angle)) + step / 4);
  }
  await page.mouse.up({ button: "middle" });
  expect(await page.evaluate(currentTransform)).not.toBe(before);
  await page.waitForTimeout(300);
}

/** Zooms to 3× and back. */
async function zoomInAndOut(page: Page): Promise<void> {
  const { x, y } = await canvasCenter(page);
  const before = await currentZoom(page);
  await page.mouse.move(x, y);
  await page.keyboard.down("Control");
  for (let step = 0; step < movesPerGesture; step += 1) {
    if (step === movesPerGesture / 2) expect((await currentZoom(page)) / before).toBeCloseTo(3, 0);
    await page.mouse.wheel(0, step < movesPerGesture / 2 ? -18 : 18);
    // The browser coalesces wheel events within one frame.
    await page.evaluate(() => new Promise(requestAnimationFrame));
  }
  await page.keyboard.up("Control");
  await page.waitForTimeout(300);
}

const nodeLocator = (page: Page, id: string) => page.locator(`.react-flow__node[data-id="${id}"]`);
const lastOfFifty = `n${4 * nodesPerRow + 11}`;

/** Selects ten nodes in each of five rows, so that some edges move at both ends and others at one. */
async function selectFifty(page: Page): Promise<void> {
  const [first, last] = [await boxOf(nodeLocator(page, "n2")), await boxOf(nodeLocator(page, lastOfFifty))];
  await page.mouse.move(first.x - 2, first.y - 20);
  await page.mouse.down();
  // The first of the two moves takes the pointer away from the canvas border, where the view would auto-pan.
  await page.mouse.move(last.x + last.width + 2, last.y + last.height + 2, { steps: 2 });
  await page.mouse.up();
  await expect(page.locator(".react-flow__node.selected")).toHaveCount(50);
}

function dragFifty(page: Page): Promise<void> {
  return dragNode(page, lastOfFifty);
}

async function dragMiddle(page: Page): Promise<void> {
  const { x, y } = await canvasCenter(page);
  await dragNode(page, await page.evaluate(nearestNodeId, [x, y] as const));
}

async function dragNode(page: Page, id: string): Promise<void> {
  const node = nodeLocator(page, id);
  const box = await boxOf(node);
  const before = await node.getAttribute("style");
  const start = { x: box.x + box.width * 0.6, y: box.y + box.height * 0.5 };
  await page.mouse.move(start.x, start.y);
  await page.waitForTimeout(100);
  await page.mouse.down();
  let moved: string | null = null;
  for (let step = 0; step < movesPerGesture; step += 1) {
    const angle = (step / movesPerGesture) * 2 * Math.PI;
    if (step === 30) moved = await node.getAttribute("style");
    // The drag ends a few pixels from its start, so that the node covers no other node.
    await page.mouse.move(start.x + 80 * Math.sin(angle) + step / 9, start.y + 60 * (1 - Math.cos(angle)));
  }
  await page.mouse.up();
  expect(moved).not.toBe(before);
  await page.waitForTimeout(300);
}

/* The functions below run in the page. */

function currentTransform(): string {
  return document.querySelector<HTMLElement>(".react-flow__viewport")?.style.transform ?? "";
}

function nearestNodeId([x, y]: readonly [number, number]): string {
  let nearest = "";
  let minDistance = Number.POSITIVE_INFINITY;
  for (const node of document.querySelectorAll(".react-flow__node")) {
    const box = node.getBoundingClientRect();
    const distance = Math.hypot(box.x + box.width / 2 - x, box.y + box.height / 2 - y);
    if (distance < minDistance) {
      minDistance = distance;
      nearest = node.getAttribute("data-id") ?? "";
    }
  }
  return nearest;
}

function dropFile(content: string): void {
  const data = new DataTransfer();
  data.items.add(new File([content], "large.plimsoll.json", { type: "application/json" }));
  for (const type of ["dragenter", "dragover", "drop"]) {
    document.body.dispatchEvent(new DragEvent(type, { dataTransfer: data, bubbles: true, cancelable: true }));
  }
}
