import { readImageHeader } from "#src/core/design/image-header.ts";
import { fromBase64 } from "#src/core/util/base64.ts";
import { decodeFileText } from "#src/io/decode-file-text.ts";
import type { ImageToRedraw } from "#src/io/import/original/embedded-images.ts";
import { svgRenderer } from "./svg-renderer.ts";

/** In pixels. A smaller image would be unrecognizable. */
const minSide = 32;
/** Decoding a larger image would take too much memory. */
const maxPixels = 25_000_000;

/** Returns a PNG for each embedded image that the optional renderer can draw. Both are in base64. */
export async function redrawImages(images: readonly ImageToRedraw[]): Promise<ReadonlyMap<string, string>> {
  const redrawn = new Map<string, string>();
  for (const image of images) {
    // The import warns about each image that's left out.
    const data = await redrawImage(image).catch(() => null);
    if (data !== null) redrawn.set(image.data, data);
  }
  return redrawn;
}

async function redrawImage({ data, side, maxBytes }: ImageToRedraw): Promise<string | null> {
  const Resvg = await svgRenderer();
  const svg = toSvg(data);
  const probe = new Resvg(svg);
  const mode = probe.width >= probe.height ? "width" : "height";
  probe.free();
  for (let value = side; value >= minSide; value = Math.floor(0.7 * value)) {
    const rasterizer = new Resvg(svg, { fitTo: { mode, value } });
    const image = rasterizer.render();
    const png = image.asPng();
    image.free();
    rasterizer.free();
    if (png.length <= maxBytes) return png.toBase64();
  }
  return null;
}

/** The renderer throws if the result isn't an SVG. */
function toSvg(data: string): string {
  const header = readImageHeader(data);
  const bytes = fromBase64(data) ?? new Uint8Array();
  if (header === null) return decodeFileText(bytes) ?? "";
  const { type, width, height } = header;
  if (width * height > maxPixels) return "";
  const size = `width="${width}" height="${height}"`;
  const href = `data:${type};base64,${bytes.toBase64()}`;
  return `<svg xmlns="http://www.w3.org/2000/svg" ${size}><image ${size} href="${href}"/></svg>`;
}
