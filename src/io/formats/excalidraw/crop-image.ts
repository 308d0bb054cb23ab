import { asRecord } from "../../import/json-source.ts";
import { toCoordinate } from "../drawing/drawing.ts";

/** Returns an SVG, in base64, that shows the cropped area of an image. The import redraws it like any other SVG. */
export function cropImage(url: string, crop: unknown): string | undefined {
  const read = (name: string): number => toCoordinate(asRecord(crop)[name]);
  const width = read("width");
  const height = read("height");
  if (width <= 0 || height <= 0 || !url.startsWith("data:image/") || /[^\w+/=:;,.-]/.test(url)) return undefined;
  const area = `width="${width}" height="${height}" viewBox="${read("x")} ${read("y")} ${width} ${height}"`;
  const size = `width="${read("naturalWidth")}" height="${read("naturalHeight")}"`;
  const image = `<image ${size} preserveAspectRatio="none" href="${url}"/>`;
  return new TextEncoder().encode(`<svg xmlns="http://www.w3.org/2000/svg" ${area}>${image}</svg>`).toBase64();
}
