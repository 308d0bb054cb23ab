import { createRequire } from "node:module";
import type { Page } from "@playwright/test";

// Node.js can't detect the named exports of this CommonJS package.
export const gifenc: typeof import("gifenc") = createRequire(import.meta.url)("gifenc");

/** The most common colors are kept exactly, because the quantizer would merge similar backgrounds. */
const exactColorCount = 64;

interface IndexedColors {
  readonly palette: number[][];
  /** Maps each RGBA value to its nearest palette entry. */
  readonly indexes: ReadonlyMap<number, number>;
}

/** Returns a PNG's pixels, with one RGBA value for each. */
export async function readPixels(page: Page, png: Buffer): Promise<Uint32Array> {
  const rgba = Buffer.from(await page.evaluate(decodePng, png.toString("base64")), "base64");
  return new Uint32Array(new Uint8Array(rgba).buffer);
}

/** Chooses one palette for all the images. */
export function indexColors(images: readonly Uint32Array[], paletteSize: number): IndexedColors {
  const counts = new Map<number, number>();
  for (const pixels of images) for (const pixel of pixels) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  const colors = [...counts].sort(([, a], [, b]) => b - a).map(([color]) => color);
  const rareColors = new Uint8ClampedArray(Uint32Array.from(colors.slice(exactColorCount)).buffer);
  const palette = [
    ...colors.slice(0, exactColorCount).map(channelsOf),
    ...gifenc.quantize(rareColors, paletteSize - exactColorCount),
  ];
  return { palette, indexes: new Map(colors.map((color) => [color, findNearest(palette, channelsOf(color))])) };
}

const channelsOf = (pixel: number): number[] => [pixel & 255, (pixel >> 8) & 255, (pixel >> 16) & 255];

function findNearest(palette: readonly (readonly number[])[], [red = 0, green = 0, blue = 0]: number[]): number {
  const distances = palette.map(([r = 0, g = 0, b = 0]) => (r - red) ** 2 + (g - green) ** 2 + (b - blue) ** 2);
  return distances.indexOf(Math.min(...distances));
}

/** Returns the RGBA bytes of a PNG. Both are base64. Runs in the page. */
async function decodePng(png: string): Promise<string> {
  const image = await createImageBitmap(new Blob([Uint8Array.from(atob(png), (char) => char.charCodeAt(0))]));
  const context = new OffscreenCanvas(image.width, image.height).getContext("2d");
  if (context === null) throw new Error("The browser has no 2D canvas");
  context.drawImage(image, 0, 0);
  const reader = new FileReader();
  reader.readAsDataURL(new Blob([context.getImageData(0, 0, image.width, image.height).data]));
  await new Promise((resolve) => reader.addEventListener("load", resolve));
  return String(reader.result).replace(/^.*?,/, "");
}
