import type { Locator, Page } from "@playwright/test";
import { expect } from "./test.ts";

export async function openEmptyDesign(page: Page): Promise<void> {
  await page.goto("/");
  await page.getByRole("button", { name: "Blank canvas" }).first().click();
  await expect(page.getByRole("heading", { name: "Draw a system", exact: true })).toBeVisible();
}

/** Adds a component after the selected one through the command palette, and accepts its default name. */
export async function addComponent(page: Page, query: string): Promise<void> {
  await page.keyboard.press("Control+k");
  await page.keyboard.type(query);
  await page.keyboard.press("Enter");
  await expect(page.locator(".react-flow__node input")).toBeFocused();
  await page.keyboard.press("Enter");
}

export const componentNodes = (page: Page): Locator => page.locator(".react-flow__node-component");
export const connections = (page: Page): Locator => page.locator(".react-flow__edge");

/** Lists the components that extend past the canvas or lie under a palette or bar, including their tags and stacks. */
export function coveredComponents(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const canvas = document.querySelector("[aria-label=Canvas]")?.getBoundingClientRect() ?? new DOMRect();
    const overlays = [...document.querySelectorAll("[data-over-drawing]")].map((each) => each.getBoundingClientRect());
    return [...document.querySelectorAll<HTMLElement>(".react-flow__node-component")].flatMap((node) => {
      const box = node.getBoundingClientRect();
      const zoom = box.width / node.offsetWidth;
      const [left, top, right, bottom] = [box.left, box.top - 17 * zoom, box.right + 8 * zoom, box.bottom];
      const isOutside = left < canvas.left || top < canvas.top || right > canvas.right || bottom > canvas.bottom;
      const isUnder = overlays.some((o) => left < o.right && o.left < right && top < o.bottom && o.top < bottom);
      return isOutside || isUnder ? [node.dataset["id"] ?? ""] : [];
    });
  });
}

/** Locates the top bar's button that shows and hides the analysis pane and the metrics. */
export const analysisButton = (page: Page): Locator =>
  page.getByRole("banner").getByRole("button", { name: "Analyze", exact: true });

export async function boxOf(locator: Locator) {
  const box = await locator.boundingBox();
  if (box === null) throw new Error("The element is not visible");
  return box;
}

/**
 * Returns the bounding box after the viewport stops moving. The viewport starts to move 250 ms after the last
 * keystroke.
 */
export async function settledBoxOf(locator: Locator) {
  let before = await boxOf(locator);
  await expect(async () => {
    await locator.page().waitForTimeout(400);
    const now = await boxOf(locator);
    const isSettled = now.x === before.x && now.y === before.y && now.width === before.width;
    before = now;
    expect(isSettled).toBe(true);
  }).toPass();
  return before;
}

export function currentZoom(page: Page): Promise<number> {
  return page.evaluate(
    () => new DOMMatrix(document.querySelector<HTMLElement>(".react-flow__viewport")?.style.transform).a,
  );
}

/** Zooms around the center of the canvas. */
export async function wheelZoomTo(page: Page, zoom: number): Promise<void> {
  const { x, y, width, height } = await boxOf(page.locator(".react-flow"));
  await page.mouse.move(x + width / 2, y + height / 2);
  await page.keyboard.down("Control");
  // React Flow doubles the zoom for every 500 px, or 50 px on macOS.
  const pixelsPerDoubling = process.platform === "darwin" ? 50 : 500;
  await page.mouse.wheel(0, -pixelsPerDoubling * Math.log2(zoom / (await currentZoom(page))));
  await page.keyboard.up("Control");
  await expect.poll(async () => (await currentZoom(page)) / zoom).toBeCloseTo(1, 2);
}

interface DragOptions {
  readonly by: { readonly x: number; readonly y: number };
  readonly button?: "left" | "middle";
  /** Number of pointer move events. Use fewer to simulate a fast drag. */
  readonly steps?: number;
}

/** Drags a node from a point that no control covers. */
export async function drag(page: Page, node: Locator, { by, button = "left", steps = 40 }: DragOptions): Promise<void> {
  const box = await boxOf(node);
  const from = { x: box.x + box.width * 0.6, y: box.y + box.height * 0.8 };
  await page.mouse.move(from.x, from.y);
  await page.mouse.down({ button });
  await page.mouse.move(from.x + by.x, from.y + by.y, { steps });
  await page.mouse.up({ button });
}

/** Dispatches a paste event without using the system clipboard. */
export async function pasteText(page: Page, text: string, html?: string): Promise<void> {
  await page.evaluate(
    ([plainText = "", markup]) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", plainText);
      if (markup !== undefined) clipboardData.setData("text/html", markup);
      const event = new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true });
      (document.activeElement ?? document.body).dispatchEvent(event);
    },
    [text, html],
  );
}

export async function copySelection(page: Page): Promise<{ readonly plain: string; readonly html: string }> {
  return page.evaluate(() => {
    const clipboardData = new DataTransfer();
    const event = new ClipboardEvent("copy", { clipboardData, bubbles: true, cancelable: true });
    (document.activeElement ?? document.body).dispatchEvent(event);
    return { plain: clipboardData.getData("text/plain"), html: clipboardData.getData("text/html") };
  });
}
