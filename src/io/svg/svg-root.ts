import { type DiagramPalette, palettes } from "#src/analysis/appearance/palette.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { generator } from "../embedded-design.ts";
import { xlinkNamespace } from "./draw-tile.ts";
import type { ImageBackground } from "./image-options.ts";
import { escapeXml, num } from "./svg-text.ts";

/** Fallback fonts that are no wider than Inter are listed first. */
const font = "Inter, 'Inter Variable', Arial, 'Liberation Sans', Helvetica, sans-serif";

/** Returns a diagram's opening tag and title. Screen readers would skip the links in an element whose role is "img". */
export function svgRoot({ x, y, width, height }: Box, title: string, hasLinks = false): string {
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" data-generator="${generator}" ${xlinkNamespace} width="${num(width)}" height="${num(height)}" viewBox="${num(x)} ${num(y)} ${num(width)} ${num(height)}" font-family="${font}" text-rendering="geometricPrecision" role="${hasLinks ? "group" : "img"}">`,
    `<title>${escapeXml(title)}</title>`,
  ].join("\n");
}

/** Text and lines on a white background need the light theme's colors, even if the cards are dark. */
export const backdropOf = (palette: DiagramPalette, background?: ImageBackground): DiagramPalette =>
  background === "white" ? { ...palettes.light, canvas: "#ffffff" } : palette;
