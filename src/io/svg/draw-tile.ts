import { iconKey, icons } from "#library/icons.ts";
import type { CardAppearance } from "#src/analysis/appearance/card-appearance.ts";
import { toneOf } from "#src/analysis/appearance/card-status.ts";
import type { GroupAppearance } from "#src/analysis/appearance/group-appearance.ts";
import { categoryColors, type DiagramPalette } from "#src/analysis/appearance/palette.ts";
import {
  bareTile,
  glyphSize,
  logoSize,
  squareTile,
  tileShapes,
  tileSize,
} from "#src/analysis/appearance/tile-shapes.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { iconBoxOf } from "#src/core/design/geometry/icon-box.ts";
import { unique } from "#src/core/util/collections.ts";
import type { Logo } from "../logos/find-logo.ts";
import { iconStrokes } from "./icon-strokes.ts";
import { num } from "./svg-text.ts";

/** Everything that a drawn card shows. */
export interface DrawnCard {
  readonly node: DesignNode;
  readonly card: CardAppearance;
  /** The SVG must include `defineLogos` for it. */
  readonly logo: Logo | null;
  /** Set for a collapsed group. */
  readonly group?: GroupAppearance | undefined;
}

/** Draws the category's shape with the product logo or the type's glyph, as `ComponentTile` does. */
export function drawTile(x: number, y: number, size: number, drawn: DrawnCard, palette: DiagramPalette): string {
  const { node, card, logo } = drawn;
  const { outline, rim, center } = iconBoxOf(node) ? squareTile : tileShapes[card.category];
  const { fill, line, ink } = tileColors(drawn, palette);
  const contentSize = logo === null ? glyphSize : logoSize;
  const corner = `translate(${num(center.x - contentSize / 2)} ${num(center.y - contentSize / 2)})`;
  const glyph = icons.get(iconKey(node.kind, card.name)) ?? "";
  return [
    `<g transform="translate(${num(x)} ${num(y)}) scale(${num(size / tileSize)})"${isFaded(card) ? ' opacity="0.5"' : ""}>`,
    `<path d="${outline}" fill="${fill}"${line === null ? "" : ` stroke="${line}" stroke-width="1.2"`}/>`,
    rim === undefined ? "" : `<path d="${rim}" fill="none" stroke="${line ?? ink}" stroke-opacity="0.6"/>`,
    logo === null
      ? `<g transform="${corner} scale(${num(glyphSize / 24)})">${iconStrokes(glyph, ink)}</g>`
      : `<use xlink:href="#${logo.id}" transform="${corner}"/>`,
    "</g>",
  ].join("");
}

/** Draws an icon without its category's shape. */
export function drawBareLogo(x: number, y: number, size: number, logo: Logo, palette: DiagramPalette): string {
  const inset = (tileSize - bareTile.logoSize) / 2;
  return [
    `<g transform="translate(${num(x)} ${num(y)}) scale(${num(size / tileSize)})">`,
    `<rect width="${tileSize}" height="${tileSize}" rx="${bareTile.radius}" fill="${palette.logoTile}"/>`,
    `<use xlink:href="#${logo.id}" transform="translate(${inset} ${inset}) scale(${num(bareTile.logoSize / logoSize)})"/>`,
    "</g>",
  ].join("");
}

function isFaded(card: CardAppearance): boolean {
  return ["down", "idle"].includes(toneOf(card));
}

function tileColors(
  { card, logo }: DrawnCard,
  palette: DiagramPalette,
): { readonly fill: string; readonly line: string | null; readonly ink: string } {
  const { category } = card;
  const { accent } = categoryColors(category, palette);
  if (logo !== null) return { fill: palette.logoTile, line: accent, ink: accent };
  if (isFaded(card)) return { fill: palette.muted, line: null, ink: palette.onAccent };
  if (category === "cache") return { fill: palette.cacheTile, line: accent, ink: palette.onCacheTile };
  return { fill: accent, line: null, ink: palette.onAccent };
}

/** Presentation software supports only the `xlink` form of references. */
export const xlinkNamespace = 'xmlns:xlink="http://www.w3.org/1999/xlink"';

/** Defines each logo that cards or containers use once, for the SVG's `<defs>`. */
export function defineLogos(cards: readonly Pick<DrawnCard, "logo">[]): string {
  return unique(cards.flatMap(({ logo }) => logo ?? []))
    .map(({ id, width, height, body }) => {
      const scale = logoSize / Math.max(width, height);
      const offset = `${num((logoSize - width * scale) / 2)} ${num((logoSize - height * scale) / 2)}`;
      return `<g id="${id}" transform="translate(${offset}) scale(${scale.toFixed(5)})">${body}</g>`;
    })
    .join("");
}
