import { palettes } from "#src/analysis/appearance/palette.ts";
import type { Size } from "#src/core/design/geometry/box.ts";
import type { DesignImage } from "#src/core/design/image-header.ts";
import { type DrawnCard, defineLogos, drawBareLogo, drawTile, xlinkNamespace } from "../svg/draw-tile.ts";

export const imageUrlOf = ({ type, data }: DesignImage): string => `data:${type};base64,${data}`;

/** Stretching an image by this fraction is invisible. */
const maxStretch = 0.05;

/**
 * Returns a data URL of a node's icon, as the canvas draws it. Other tools stretch an image to its box, so it has the
 * proportions of `size`.
 * @param image the node's own image
 */
export function iconUrlOf(drawn: DrawnCard, { width, height }: Size, image?: DesignImage): string {
  if (image && Math.abs((image.width * height) / (image.height * width) - 1) < maxStretch) return imageUrlOf(image);
  const side = image ? Math.max(width, height) : Math.min(width, height);
  const x = (width - side) / 2;
  const y = (height - side) / 2;
  const { light } = palettes;
  const icon = drawn.logo ? drawBareLogo(x, y, side, drawn.logo, light) : drawTile(x, y, side, drawn, light);
  const size = `width="${width}" height="${height}" viewBox="0 0 ${width} ${height}"`;
  const root = `<svg xmlns="http://www.w3.org/2000/svg" ${xlinkNamespace} ${size}>`;
  const svg = `${root}<defs>${defineLogos([drawn])}</defs>${icon}</svg>`;
  return `data:image/svg+xml;base64,${new TextEncoder().encode(svg).toBase64()}`;
}
