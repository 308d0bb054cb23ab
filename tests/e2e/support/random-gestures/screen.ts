import type { Page } from "@playwright/test";
import type { Position } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import type { Random } from "#src/core/util/random.ts";
import { storedDesigns } from "../editor.ts";

/** An item as the user sees it, in client pixels. */
export interface ScreenItem {
  readonly id: string;
  readonly box: Box;
  readonly isConnection: boolean;
  readonly isSelected: boolean;
}

const itemSelector = ".react-flow__node, .react-flow__edge";

async function nextFrames(page: Page): Promise<void> {
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
}

export async function readScreen(page: Page): Promise<readonly ScreenItem[]> {
  await nextFrames(page);
  return page.locator(itemSelector).evaluateAll((elements) =>
    elements.map((element) => {
      const isConnection = element.matches(".react-flow__edge");
      const drawn = (isConnection && element.querySelector("path")) || element;
      const { x, y, width, height } = drawn.getBoundingClientRect();
      const id = element.getAttribute("data-id") ?? "";
      return { id, box: { x, y, width, height }, isConnection, isSelected: element.matches(".selected") };
    }),
  );
}

export const selectedIds = (items: readonly ScreenItem[]) => items.flatMap((item) => (item.isSelected ? item.id : []));

/** The style bar appears a moment after the selection or the viewport stops moving, and can cover the next target. */
export async function waitForStyleBar(page: Page): Promise<void> {
  if (selectedIds(await readScreen(page)).length > 0) await page.locator("[data-region=style]").waitFor();
}

/** Returns the design file in IndexedDB, once it has every edit. */
export async function savedText(page: Page): Promise<string> {
  await nextFrames(page);
  await page.waitForFunction(() => document.querySelector("header [data-state=saved]") !== null);
  const [design] = await storedDesigns(page);
  return design?.text ?? "";
}

/** Names what a click at each point would hit: an item's ID, "" for empty canvas, or null for a control. */
function hitTest(page: Page, points: readonly Position[]): Promise<(string | null)[]> {
  return page.evaluate(
    ({ points, itemSelector }) =>
      points.map(({ x, y }) => {
        const element = document.elementFromPoint(x, y);
        if (element?.matches(".react-flow__pane")) return "";
        if (element?.closest("button, .nodrag")) return null;
        return element?.closest(itemSelector)?.getAttribute("data-id") ?? null;
      }),
    { points, itemSelector },
  );
}

/** Moves the pointer to the first point that hits the target, also once its handles have appeared. */
export async function hover(page: Page, target: string, points: readonly Position[]): Promise<Position | null> {
  const hits = await hitTest(page, points);
  for (const point of points.filter((_, index) => hits[index] === target).slice(0, 4)) {
    await page.mouse.move(point.x, point.y);
    await nextFrames(page);
    const [hit] = await hitTest(page, [point]);
    if (hit === target) return point;
  }
  return null;
}

export function pointsIn(random: Random, { x, y, width, height }: Box, count = 30): Position[] {
  return Array.from({ length: count }, () => ({
    x: Math.round(x + random.next() * width),
    y: Math.round(y + random.next() * height),
  }));
}

/** Moves the pointer to a card, a container's title or border, or a line. Returns null if it's covered. */
export async function hoverItem(page: Page, random: Random, { id, box }: ScreenItem): Promise<Position | null> {
  const fractions = Array.from({ length: 10 }, () => 0.2 + 0.6 * random.next());
  const alongLine = await page.evaluate(
    ({ id, fractions }) => {
      const path = document.querySelector<SVGPathElement>(`.react-flow__edge[data-id="${id}"] path`);
      if (path === null) return [];
      return fractions.map((fraction) => {
        const point = path.getPointAtLength(fraction * path.getTotalLength());
        const { x, y } = point.matrixTransform(path.getScreenCTM() ?? undefined);
        return { x: Math.round(x), y: Math.round(y) };
      });
    },
    { id, fractions },
  );
  const title = { ...box, width: Math.min(box.width, 60), height: Math.min(box.height, 14) };
  return hover(page, id, [...alongLine, ...pointsIn(random, box), ...pointsIn(random, title)]);
}

/** Drags from where the pointer is. */
export async function dragTo(page: Page, { x, y }: Position, modifier?: string): Promise<void> {
  if (modifier) await page.keyboard.down(modifier);
  await page.mouse.down();
  await page.mouse.move(x, y, { steps: 3 });
  await nextFrames(page);
  await page.mouse.up();
  if (modifier) await page.keyboard.up(modifier);
}
