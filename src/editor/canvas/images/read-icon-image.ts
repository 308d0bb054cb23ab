import type { DesignImage } from "#src/core/design/image-header.ts";
import { readImageHeader } from "#src/core/design/image-header.ts";
import { fromBase64 } from "#src/core/util/base64.ts";
import type { ImageToRedraw } from "#src/io/import/original/embedded-images.ts";
import { checkFileSize } from "#src/io/import/size-limits.ts";
import { formatUnsupportedError } from "./add-images.ts";
import { backWhiteLogo } from "./back-white-logo.ts";
import { decodeImage, fitSize, scaleImage, shrinkImage } from "./scale-image.ts";

/** In pixels. It's sharp on an icon card in a 3× export. */
const iconSide = 256;
const maxIconBytes = 60_000;

/**
 * Redraws a file as a small PNG or JPEG, so nothing of an SVG's markup reaches the design.
 * @returns the image, or an error message
 */
export function readIconImage(file: File): Promise<DesignImage | string> {
  return redrawImage(file, iconSide, maxIconBytes, backWhiteLogo);
}

async function redrawImage(
  file: File,
  side: number,
  maxBytes: number,
  prepare?: typeof backWhiteLogo,
): Promise<DesignImage | string> {
  const tooLarge = checkFileSize(file.size);
  if (tooLarge !== null) return `"${file.name}" is too large. Choose ${tooLarge.expected}.`;
  const decoded = await decodeImage(file);
  if (decoded === null) return formatUnsupportedError(file);
  const sized = decoded.isVector ? { ...decoded, ...fitSize(decoded, side, true) } : decoded;
  try {
    const image = prepare?.(sized, side) ?? sized;
    const scaled = await shrinkImage(image, await scaleImage(image, side, maxBytes), maxBytes);
    const data = (await scaled.file.bytes()).toBase64();
    const header = readImageHeader(data);
    return header === null ? formatUnsupportedError(file) : { id: "icon", ...header, data };
  } catch {
    // Some browsers refuse to read back an SVG that contains HTML.
    return formatUnsupportedError(file);
  }
}

/** Redraws an image of an imported drawing. Returns the file in base64, or null. */
export async function redrawEmbeddedImage({ data, side, maxBytes }: ImageToRedraw): Promise<string | null> {
  const bytes = fromBase64(data) ?? new Uint8Array();
  // Browsers detect every other format from its content.
  const isSvg = /^\s*</.test(new TextDecoder().decode(bytes.subarray(0, 100)));
  const file = new File([bytes], "image", { type: isSvg ? "image/svg+xml" : "" });
  const image = await redrawImage(file, side, maxBytes);
  return typeof image === "string" ? null : image.data;
}
