import { palettes } from "#src/analysis/appearance/palette.ts";
import { type Color, styleValues } from "#src/core/design/style/style.ts";
import { minBy } from "#src/core/util/collections.ts";

/** In degrees. They separate the presets of draw.io and Excalidraw as those tools name them. */
const hues = { red: 355, orange: 28, yellow: 50, green: 120, teal: 180, blue: 215, violet: 275 } as const;

/** The HSL saturation of draw.io's purple, its dullest preset, is just above this. */
const minSaturation = 0.22;

/** The colors that Plimsoll gives to items without a style. */
const unstyled: readonly string[] = Object.entries(palettes.light)
  .filter(([name]) => /Tint$|^(?:canvas|edge)$/.test(name))
  .map(([, hex]) => hex);

/** Returns the style color with the nearest hue. Black, white, and anything but a hex color have none. */
export function nearestColor(value: unknown): Color | undefined {
  const hex = typeof value === "string" ? value.toLowerCase().replace(/^#(.)(.)(.)$/, "#$1$1$2$2$3$3") : "";
  const match = /#([\da-f]{2})([\da-f]{2})([\da-f]{2})/.exec(hex);
  if (match === null || unstyled.includes(hex)) return undefined;
  const [red = 0, green = 0, blue = 0] = match.slice(1).map((digits) => Number.parseInt(digits, 16));
  const max = Math.max(red, green, blue);
  const min = Math.min(red, green, blue);
  if (max < 80 || min > 245) return undefined;
  if (max - min < Math.max(9, minSaturation * (255 - Math.abs(max + min - 255)))) return "grey";
  const angle = Math.atan2(Math.sqrt(3) * (green - blue), 2 * red - green - blue);
  return minBy(
    styleValues.color.filter((color) => color !== "grey"),
    (color) => -Math.cos(angle - (hues[color] * Math.PI) / 180),
  );
}

/** A fill decides a shape's color. Without one, its outline does, unless that's only a softer black. */
export function shapeColor(fill: unknown, stroke: unknown): Color | undefined {
  const outline = nearestColor(stroke);
  const isNeutral = outline === "grey" && stroke !== palettes.light.greyInk;
  return nearestColor(fill) ?? (isNeutral ? undefined : outline);
}
