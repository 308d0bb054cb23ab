import { writeFileSync } from "node:fs";
import { analysisButton, currentZoom, settledBoxOf } from "./support/canvas.ts";
import { captureDownload, dropFile, openHome, runCommand } from "./support/editor.ts";
import { cellOrigin, cellSize, columnCount, sampleSheet, samples } from "./support/style-samples.ts";
import { expect, test } from "./support/test.ts";

const rowCount = Math.ceil(samples.length / columnCount);
const sheet = { width: columnCount * cellSize.width, height: rowCount * cellSize.height };
test.use({ viewport: { width: sheet.width + 400, height: sheet.height + 400 }, reducedMotion: "reduce" });

/** The share of a sample's drawn pixels that may differ. HTML and SVG antialias text differently, and cards have shadows. */
const tolerance = 0.03;

type Point = ReturnType<typeof cellOrigin>;

interface Comparison {
  readonly images: readonly (Point & { readonly url: string })[];
  readonly cells: readonly (Point & { readonly family: string })[];
  readonly size: typeof cellSize;
}

/**
 * Runs in the page. For each cell of the screenshot, returns the share of drawn pixels that the export lacks or adds, and
 * which exported cell of the same family is the most similar. The second also catches small changes, such as a lost head.
 */
async function compareCells({ images, cells, size }: Comparison) {
  const [shown = [], exported = []] = await Promise.all(
    images.map(async ({ url, x, y }) => {
      const image = new Image();
      image.src = url;
      await image.decode();
      const context = new OffscreenCanvas(innerWidth, innerHeight).getContext("2d", { willReadFrequently: true });
      if (context === null) throw new Error("No 2D context");
      context.fillStyle = getComputedStyle(document.body).getPropertyValue("--canvas").trim();
      context.fillRect(0, 0, innerWidth, innerHeight);
      context.drawImage(image, x, y);
      return cells.map((cell) => context.getImageData(cell.x, cell.y, size.width, size.height).data);
    }),
  );
  type Pixels = Uint8ClampedArray;
  const gap = (a: Pixels, i: number, b: Pixels, j: number) => Math.abs((a[i] ?? 0) - (b[j] ?? 0));
  const neighbors = [-1, 0, 1].flatMap((row) => [-1, 0, 1].map((column) => 4 * (row * size.width + column)));
  /** A channel matches if it's within the range of the other image's 3×3 neighborhood, give or take 24 levels. */
  const isMissing = (a: Pixels, b: Pixels, i: number) => {
    if (gap(a, i, b, i) <= 24) return false;
    const gaps = neighbors.map((offset) => (b[i + offset] ?? 0) - (a[i] ?? 0));
    return Math.min(...gaps) > 24 || Math.max(...gaps) < -24;
  };
  const distance = (a: Pixels, b: Pixels, limit = Number.POSITIVE_INFINITY) => {
    let sum = 0;
    for (let i = 0; i < a.length && sum <= limit; i += 1) sum += gap(a, i, b, i) ** 2;
    return sum;
  };
  return shown.map((a, index) => {
    const b = exported[index] ?? new Uint8ClampedArray();
    let [drawn, different] = [0, 0];
    for (let i = 0; i < a.length; i += 1) {
      drawn += Number(gap(a, i, a, i % 4) > 24 || gap(b, i, b, i % 4) > 24);
      different += Number(isMissing(a, b, i) || isMissing(b, a, i));
    }
    const own = distance(a, b);
    const isSibling = (other: number) => other !== index && cells[other]?.family === cells[index]?.family;
    const confusedWith = exported.findIndex((other, at) => isSibling(at) && distance(a, other, own) <= own);
    return { difference: different / drawn, confusedWith };
  });
}

test("every object type and style looks the same on the canvas and in an export, in both themes", async ({
  page,
}, info) => {
  test.slow();
  await openHome(page);
  await dropFile(page, "styles.plimsoll.json", sampleSheet());
  const first = page.locator(".react-flow__node[data-id=a0]");
  await expect(first).toBeVisible();
  await analysisButton(page).click();
  await runCommand(page, "Zoom to 100%");
  const box = await settledBoxOf(first);
  expect(await currentZoom(page)).toBe(1);
  const origin = { x: box.x - 28, y: box.y - 28 };
  const cells = samples.map(({ family }, index) => {
    const { x, y } = cellOrigin(index);
    return { family, x: Math.round(origin.x + x), y: Math.round(origin.y + y) };
  });

  for (const colorScheme of ["light", "dark"] as const) {
    await page.emulateMedia({ colorScheme });
    const screenshot = await page.screenshot({ path: info.outputPath(`${colorScheme}.png`), animations: "disabled" });
    await runCommand(page, "Export image");
    await page.getByRole("radio", { name: colorScheme }).check({ force: true });
    await page.getByRole("radio", { name: "Canvas" }).check({ force: true });
    await page.getByRole("switch", { name: "Large text" }).uncheck({ force: true });
    const { bytes } = await captureDownload(page, () => page.getByRole("button", { name: "Download SVG" }).click());
    await page.keyboard.press("Escape");
    await page.mouse.move(0, 0);
    writeFileSync(info.outputPath(`${colorScheme}.svg`), bytes);
    const [, left, top] = /viewBox="(\S+) (\S+)/.exec(bytes.toString()) ?? [];
    const svgOrigin = { x: origin.x + Number(left), y: origin.y + Number(top) };
    const images = [
      { url: `data:image/png;base64,${screenshot.toString("base64")}`, x: 0, y: 0 },
      { url: `data:image/svg+xml;base64,${bytes.toString("base64")}`, ...svgOrigin },
    ];
    const results = await page.evaluate(compareCells, { images, cells, size: cellSize });
    const mismatches = results.flatMap(({ difference, confusedWith }, index) => {
      const name = `${samples[index]?.family} ${samples[index]?.value}`;
      if (confusedWith >= 0) return `${name} looks like ${samples[confusedWith]?.value}`;
      return difference <= tolerance ? [] : `${name} differs by ${difference.toFixed(3)}`;
    });
    expect.soft(mismatches, colorScheme).toEqual([]);
  }
});
