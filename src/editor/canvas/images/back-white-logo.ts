import { palettes } from "#src/analysis/appearance/palette.ts";
import { type DecodedImage, fitSize, readPixels } from "./scale-image.ts";

/** In pixels. Thin strokes are still opaque at this size. */
const sampleSide = 256;
/** A color this light, from 0 to 255, has a contrast below about 1.3 on white. */
const minWhiteLuma = 225;
/** The margin around a logo on its background, as a fraction of its longest side. */
const margin = 0.12;

/**
 * Returns true if much of a transparent image's outline is white, so that it would disappear on a light background.
 * White inside a colored shape stays visible, and doesn't count.
 */
export function hasWhiteOutline({ data, width, height }: Pick<ImageData, "data" | "width" | "height">): boolean {
  const isClear = (x: number, y: number): boolean =>
    x >= 0 && x < width && y >= 0 && y < height && (data[4 * (y * width + x) + 3] ?? 0) < 128;
  let outline = 0;
  let white = 0;
  for (let y = 0; y < height; y += 1)
    for (let x = 0; x < width; x += 1) {
      const touchesClear = isClear(x - 1, y) || isClear(x + 1, y) || isClear(x, y - 1) || isClear(x, y + 1);
      if (isClear(x, y) || !touchesClear) continue;
      const [red = 0, green = 0, blue = 0] = data.subarray(4 * (y * width + x));
      outline += 1;
      if (0.2126 * red + 0.7152 * green + 0.0722 * blue >= minWhiteLuma) white += 1;
    }
  return white > outline / 2;
}

/**
 * Puts a white logo on a dark background. Images are drawn on a light one in both themes, and a background that's part
 * of the image also reaches every export.
 */
export function backWhiteLogo(image: DecodedImage, longestSide: number): DecodedImage {
  if (!image.canBeTransparent || !hasWhiteOutline(readPixels(image, fitSize(image, sampleSide, true)))) return image;
  const { width, height } = fitSize(image, longestSide, image.isVector);
  const inset = Math.round(margin * Math.max(width, height));
  const size = { width: width + 2 * inset, height: height + 2 * inset };
  const canvas = Object.assign(document.createElement("canvas"), size);
  const context = canvas.getContext("2d");
  if (context === null) return image;
  context.fillStyle = palettes.light.ink;
  context.roundRect(0, 0, size.width, size.height, inset);
  context.fill();
  context.imageSmoothingQuality = "high";
  context.drawImage(image.source, inset, inset, width, height);
  const scale = image.width / width;
  return { ...image, source: canvas, width: Math.round(size.width * scale), height: Math.round(size.height * scale) };
}
