import type { Size } from "#src/core/design/geometry/box.ts";
import { limits } from "#src/core/design/limits.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { decodeFileText } from "#src/io/decode-file-text.ts";

/** A decoded image that can be drawn at any size. Its size is the file's, after EXIF rotation. */
export interface DecodedImage extends Size {
  readonly isVector: boolean;
  readonly canBeTransparent: boolean;
  readonly source: CanvasImageSource;
}

export interface ScaledImage extends Size {
  readonly file: Blob;
}

/**
 * Decodes an image file, or returns null if the browser can't. The browser applies the EXIF orientation, and redrawing
 * drops the metadata.
 */
export async function decodeImage(file: File): Promise<DecodedImage | null> {
  try {
    if (file.type === "image/svg+xml" || file.name.endsWith(".svg")) {
      const text = decodeFileText(await file.bytes());
      return text === null ? null : await decodeSvg(text);
    }
    const source = await createImageBitmap(file).catch(() => decodeWithImageElement(URL.createObjectURL(file)));
    const { width, height } = source;
    return { source, width, height, isVector: false, canBeTransparent: file.type !== "image/jpeg" };
  } catch {
    return null;
  }
}

/** Fallback for formats that only the `img` element can decode. */
async function decodeWithImageElement(url: string): Promise<HTMLImageElement> {
  const element = new Image();
  element.src = url;
  try {
    await element.decode();
    return element;
  } finally {
    URL.revokeObjectURL(url);
  }
}

const defaultSvgSize: Size = { width: 300, height: 150 };

/**
 * Decodes an SVG as an image, so it can't run scripts or load resources. Sets an explicit size, which some browsers
 * require and many files give only in `viewBox`.
 */
async function decodeSvg(text: string): Promise<DecodedImage> {
  const root = /<svg\b[^>]*>/.exec(text)?.[0] ?? "";
  const readAttribute = (name: string) =>
    Number(new RegExp(`\\s${name}\\s*=\\s*["']\\s*([\\d.]+)(?:px)?\\s*["']`).exec(root)?.[1]);
  const box = (/\sviewBox\s*=\s*["']([^"']+)["']/.exec(root)?.[1] ?? "")
    .trim()
    .split(/[\s,]+/)
    .map(Number);
  const [width = Number.NaN, height = Number.NaN] = [
    readAttribute("width") || box[2],
    readAttribute("height") || box[3],
  ];
  const size = width > 0 && height > 0 ? { width, height } : defaultSvgSize;
  const { width: rasterWidth, height: rasterHeight } = fitSize(size, limits.imageSide, true);
  const sized = root
    .replace(/\s(?:width|height)\s*=\s*(?:"[^"]*"|'[^']*')/g, "")
    .replace(
      "<svg",
      `<svg width="${rasterWidth}" height="${rasterHeight}"${box.length === 4 ? "" : ` viewBox="0 0 ${size.width} ${size.height}"`}`,
    );
  const svgText = text.replace(root, () => sized);
  const element = new Image();
  element.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svgText)}`;
  await element.decode();
  return { source: element, ...size, isVector: true, canBeTransparent: true };
}

/** Scales a size to fit a maximum side length. Scales up only if `allowUpscale` is true. */
export function fitSize({ width, height }: Size, longest: number, allowUpscale = false): Size {
  const factor = longest / Math.max(width, height);
  const scale = allowUpscale ? factor : Math.min(1, factor);
  return { width: Math.max(1, Math.round(width * scale)), height: Math.max(1, Math.round(height * scale)) };
}

/** A PNG up to this size isn't converted to JPEG, because PNG keeps text and lines sharp. */
const maxLosslessBytes = 60_000;
const qualities = [0.85, 0.75, 0.65] as const;
/** Vector images are rasterized at this multiple of their display size, for high-DPI screens. */
const vectorScale = 2;

/**
 * Re-encodes an image from its pixels, which strips all metadata. Uses JPEG unless the image is transparent or smaller
 * as PNG. Lowers the JPEG quality to try to fit `maxBytes`.
 */
export async function scaleImage(image: DecodedImage, longest: number, maxBytes: number): Promise<ScaledImage> {
  const originalSide = Math.max(image.width, image.height);
  const size = image.isVector
    ? fitSize(image, Math.min(longest, originalSide * vectorScale), true)
    : fitSize(image, longest);
  const raster = rasterize(image, size);
  const png = await raster.encode("image/png");
  if (png.size <= Math.min(maxLosslessBytes, maxBytes)) return { ...size, file: png };
  if (image.canBeTransparent && isTransparent(image, size)) return { ...size, file: png };
  let best = png;
  for (const quality of qualities) {
    const jpeg = await raster.encode("image/jpeg", quality);
    if (jpeg.size < best.size) best = jpeg;
    if (best.size <= maxBytes) break;
  }
  return { ...size, file: best };
}

/** Reduces an image's dimensions until it fits `maxBytes`. */
export async function shrinkImage(image: DecodedImage, from: ScaledImage, maxBytes: number): Promise<ScaledImage> {
  let smaller = from;
  while (smaller.file.size > maxBytes && Math.max(smaller.width, smaller.height) > 1) {
    // File size is roughly proportional to area. Aiming 5% lower usually succeeds on the first try.
    const side = Math.max(smaller.width, smaller.height) * Math.sqrt(maxBytes / smaller.file.size) * 0.95;
    smaller = await scaleImage(image, Math.max(1, Math.floor(side)), maxBytes);
  }
  return smaller;
}

interface Raster {
  readonly context: OffscreenCanvasRenderingContext2D;
  readonly encode: (type: string, quality?: number) => Promise<Blob>;
}

/** Draws an image on a canvas and returns an asynchronous encoder for it. */
function rasterize({ source }: DecodedImage, { width, height }: Size): Raster {
  const canvas = new OffscreenCanvas(width, height);
  const context = canvas.getContext("2d");
  if (context === null) throw new Error("The browser couldn't allocate a canvas for the image.");
  context.imageSmoothingQuality = "high";
  context.drawImage(source, 0, 0, width, height);
  const encode = (type: string, quality?: number) => canvas.convertToBlob({ type, ...definedFields({ quality }) });
  return { context, encode };
}

export function readPixels(image: DecodedImage, size: Size): ImageData {
  return rasterize(image, size).context.getImageData(0, 0, size.width, size.height);
}

/** Longest side of the sample that's checked for transparency. Each sample pixel averages the pixels that it covers. */
const alphaSampleSide = 400;

function isTransparent(image: DecodedImage, size: Size): boolean {
  const { data } = readPixels(image, fitSize(size, alphaSampleSide));
  for (let offset = 3; offset < data.length; offset += 4) if ((data[offset] ?? 255) < 250) return true;
  return false;
}
