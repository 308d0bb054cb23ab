import type { Page } from "@playwright/test";
import { runCli } from "../support/run-cli.ts";
import { componentNodes, currentZoom, settledBoxOf } from "./support/canvas.ts";
import { componentNode, dropFile, runCommand } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";
import { ticketBooking } from "./support/ticket-booking.ts";

/** Minimum font size in pixels, with 0.5% tolerance for rounding. Below 40%, a card has no space for larger text. */
const minFontSizeAt = (percent: number) => 0.995 * (percent > 50 ? 11 : Math.min(10, (percent - 0.5) / 4));
const nodeWidth = 194;

interface TextMeasurement {
  readonly nodeId: string;
  readonly text: string;
  /** Font size in screen pixels. */
  readonly size: number;
  /** Horizontal overflow as a fraction of the component's width. */
  readonly overflow: number;
}

function measureNodeText(page: Page): Promise<readonly TextMeasurement[]> {
  return page.evaluate((width) => {
    const found: TextMeasurement[] = [];
    for (const card of document.querySelectorAll(".react-flow__node-component")) {
      const frame = card.getBoundingClientRect();
      const walker = document.createTreeWalker(card, NodeFilter.SHOW_TEXT);
      while (walker.nextNode()) {
        const { currentNode: node } = walker;
        const range = document.createRange();
        range.selectNodeContents(node);
        const box = range.getBoundingClientRect();
        if (box.width === 0 || node.parentElement === null) continue;
        const { fontSize, textOverflow } = getComputedStyle(node.parentElement);
        const size = (Number.parseFloat(fontSize) * frame.width) / width;
        // Captions can be truncated with an ellipsis, but names can't.
        const isTruncated = textOverflow === "ellipsis";
        const overflow = isTruncated ? 0 : Math.max(frame.left - box.left, box.right - frame.right, 0) / frame.width;
        found.push({ nodeId: card.getAttribute("data-id") ?? "", text: node.textContent ?? "", size, overflow });
      }
    }
    return found;
  }, nodeWidth);
}

/** Returns the fewest pixels by which the tiles of two categories differ, ignoring color. Runs in the page. */
function compareTileShapes(): { readonly categories: number; readonly minDifference: number } {
  const silhouettes = new Map<string | null, readonly boolean[]>();
  for (const tile of document.querySelectorAll(".react-flow__node-component svg[data-category]")) {
    const outline = tile.querySelector("path");
    const covers = (_: unknown, pixel: number) =>
      outline?.isPointInFill(new DOMPoint((pixel % 34) + 0.5, Math.floor(pixel / 34) + 0.5)) === true;
    silhouettes.set(tile.getAttribute("data-category"), Array.from({ length: 34 * 34 }, covers));
  }
  const all = [...silhouettes.values()];
  const differences = all.flatMap((first, index) =>
    all.slice(0, index).map((second) => first.filter((isInside, pixel) => isInside !== second[pixel]).length),
  );
  return { categories: all.length, minDifference: Math.min(...differences) };
}

interface Kind {
  readonly id: string;
  readonly title: string;
  readonly container: boolean;
}

function listComponentKinds(): readonly Kind[] {
  const { stdout } = runCli(["catalog", "--json"]);
  const { kinds }: { readonly kinds: readonly Kind[] } = JSON.parse(stdout);
  return kinds.filter(({ container }) => !container);
}

function buildAllKindsDesign(kinds: readonly Kind[]): string {
  const columns = 8;
  return JSON.stringify({
    format: "plimsoll",
    version: 1,
    name: "Every kind",
    journeys: [{ id: "j", source: "client", ratePerSecond: 100 }],
    nodes: kinds.map(({ id, title }, index) => ({
      id,
      kind: id,
      name: title,
      position: { x: (index % columns) * 220, y: Math.floor(index / columns) * 100 },
    })),
  });
}

async function open(page: Page, design: string): Promise<void> {
  await page.goto("/");
  await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
  await dropFile(page, "design.plimsoll.json", design);
  await expect(componentNodes(page).first()).toBeVisible();
}

const zoomOf = async (page: Page): Promise<number> => Math.round(100 * (await currentZoom(page)));

/** Zooms one step. With reduced motion, the viewport updates immediately. */
async function zoomBy(page: Page, key: string, before: number): Promise<number> {
  await page.keyboard.press(key);
  await expect.poll(() => zoomOf(page)).not.toBe(before);
  return zoomOf(page);
}

test("categories differ in shape, and text is legible and not truncated at any zoom", async ({ page }) => {
  test.slow();
  await page.emulateMedia({ reducedMotion: "reduce" });
  // At this size, the fitted cards still have their icons.
  await page.setViewportSize({ width: 1440, height: 900 });
  const kinds = listComponentKinds();
  await open(page, buildAllKindsDesign(kinds));
  await expect(componentNode(page, "Client")).toHaveAccessibleName(/per second/);
  const shapes = await page.evaluate(compareTileShapes);
  expect(shapes.categories).toBe(7);
  expect(shapes.minDifference, "categories differ in grayscale").toBeGreaterThan(40);
  let measuredCount = 0;
  for (const mode of ["numbers", "sketch"]) {
    if (mode === "sketch") await page.keyboard.press("=");
    let zoom = await zoomOf(page);
    while (zoom < 250) zoom = await zoomBy(page, "Control+=", zoom);
    for (; zoom > 8; zoom = await zoomBy(page, "Control+-", zoom)) {
      const label = `${mode} at ${zoom}%`;
      const measurements = await measureNodeText(page);
      expect(
        measurements.filter(({ size, overflow }) => size < minFontSizeAt(zoom) || overflow > 0.005),
        label,
      ).toEqual([]);
      if (zoom >= 20) {
        const truncated = kinds.filter(({ id, title }) => {
          const text = measurements.flatMap(({ nodeId, text }) => (nodeId === id ? [text] : [])).join("");
          // A line break can replace a space or follow a hyphen.
          return text !== "" && !text.replaceAll("-\n", "-").replaceAll("\n", " ").includes(title);
        });
        expect(truncated, label).toEqual([]);
        measuredCount += measurements.length;
      }
    }
  }
  expect(measuredCount).toBeGreaterThan(500);
});

/** Returns the smallest font size among three component names, in pixels. */
async function measureNameSize(page: Page): Promise<number> {
  // Wait for dialogs to close, because a closing dialog still captures keystrokes.
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await page.keyboard.press("Shift+1");
  await settledBoxOf(componentNode(page, "Booking API"));
  const measurements = await measureNodeText(page);
  const names = measurements.filter(({ text }) => ["Elasticsearch", "PostgreSQL", "Booking API"].includes(text));
  expect(names).toHaveLength(3);
  return Math.min(...names.map(({ size }) => size));
}

test("an 11-component diagram is legible on a laptop, a tablet, and a projector", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.setViewportSize({ width: 1440, height: 900 });
  await open(page, ticketBooking(1000));
  await expect(componentNode(page, "Fans")).toHaveAccessibleName(/per second/);
  await expect(page.getByRole("tablist", { name: "Analysis" })).toBeVisible();
  expect(await measureNameSize(page), "with metrics and the analysis pane").toBeGreaterThanOrEqual(12);
  await runCommand(page, "Component palette");
  await page.keyboard.press("=");
  expect(await measureNameSize(page), "without metrics").toBeGreaterThanOrEqual(18);
  await page.setViewportSize({ width: 820, height: 1180 });
  expect(await measureNameSize(page), "on a tablet").toBeGreaterThanOrEqual(11);
  await page.keyboard.press("=");
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.keyboard.press("Alt+z");
  await expect(page.getByRole("region", { name: "Slide", exact: true })).toBeVisible();
  expect(await measureNameSize(page), "in presentation mode").toBeGreaterThanOrEqual(20);
});
