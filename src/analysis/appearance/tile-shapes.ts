import type { Category } from "#src/core/component-api/kind.ts";
import type { Position } from "#src/core/design/document.ts";

/** The categories that have their own color and tile shape. */
export type CardCategory = "traffic" | "compute" | "data" | "cache" | "messaging" | "platform" | "external";

export function cardCategoryOf(category: Category): CardCategory {
  return category === "coordination" || category === "support" || category === "zones" ? "platform" : category;
}

/** The width and height of a tile, in the units of its paths. */
export const tileSize = 34;
/** The size of the tile on a far card, in canvas units. */
export const farTileSize = 60;
export const glyphSize = 19;
export const logoSize = 21;
/** The light square behind an icon that has no category shape, in the units of a tile. Dark logos need it. */
export const bareTile = { radius: 3, logoSize: 32 } as const;
/** A container's icon is this much larger than its title's font size. */
export const titleLogoScale = 1.35;

interface TileShape {
  readonly outline: string;
  /** A line drawn inside the outline, such as the front edge of a cylinder's top. */
  readonly rim?: string;
  /** The visual center, where the glyph or logo goes. */
  readonly center: Position;
}

const middle = { x: 17, y: 17 };

/** Lines end at any point of a large icon's sides, so it's square whatever its category. */
export const squareTile: TileShape = {
  outline: "M3 0h28a3 3 0 0 1 3 3v28a3 3 0 0 1-3 3H3a3 3 0 0 1-3-3V3a3 3 0 0 1 3-3Z",
  center: middle,
};

/** Some tints look alike to people with color blindness, so each category must have its own shape. */
export const tileShapes: Readonly<Record<CardCategory, TileShape>> = {
  traffic: { outline: "M17 .5a16.5 16.5 0 1 0 0 33a16.5 16.5 0 1 0 0-33Z", center: middle },
  compute: {
    outline: "M8 1.5h18a6.5 6.5 0 0 1 6.5 6.5v18a6.5 6.5 0 0 1-6.5 6.5H8A6.5 6.5 0 0 1 1.5 26V8A6.5 6.5 0 0 1 8 1.5Z",
    center: middle,
  },
  data: {
    outline: "M2 3.5a15 4 0 0 1 30 0v26.5a15 4.5 0 0 1-30 0Z",
    rim: "M2 3.5a15 4 0 0 0 30 0",
    center: { x: 17, y: 20.4 },
  },
  cache: {
    outline:
      "M10.2 1.8h13.6q1.7 0 2.5 1.5l7.3 12.2q.8 1.5 0 3L26.3 30.7q-.8 1.5-2.5 1.5H10.2q-1.7 0-2.5-1.5L.4 18.5q-.8-1.5 0-3L7.7 3.3q.8-1.5 2.5-1.5Z",
    center: middle,
  },
  messaging: {
    outline: "M4.5 2h19q1.8 0 2.7 1.5l7.6 12q.9 1.5 0 3l-7.6 12q-.9 1.5-2.7 1.5h-19Q1 32 1 28.5v-23Q1 2 4.5 2Z",
    center: { x: 15.5, y: 17 },
  },
  platform: {
    outline: "M15.5 .7q1.5-.5 3 0L30 4.3q2 .7 2 2.7v10c0 8-6 13.7-15 17C8 30.7 2 25 2 17V7q0-2 2-2.7Z",
    center: { x: 17, y: 16 },
  },
  external: {
    outline: "M12 1.5h17.5q3 0 3 3V22Q32.5 32.5 22 32.5H4.5q-3 0-3-3V12Q1.5 1.5 12 1.5Z",
    center: middle,
  },
};
