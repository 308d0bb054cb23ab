import type { Color } from "#src/core/design/style/style.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { CardCategory } from "./tile-shapes.ts";

/** The light and dark colors of diagrams. A test checks that they match the editor's CSS. */
const colors = {
  canvas: ["#f4f6f8", "#0d131a"],
  panel: ["#ffffff", "#1d2935"],
  ink: ["#15202b", "#e6ecf2"],
  muted: ["#56636f", "#9aa8b6"],
  line: ["#dbe1e7", "#26323e"],
  track: ["#e6ebf0", "#2d3b47"],
  wash: ["#e8effd", "#16264d"],
  load: ["#2563eb", "#5b93ff"],
  brand: ["#1d4ed8", "#5b93ff"],
  onBrand: ["#ffffff", "#0a1220"],
  fieldLine: ["#808d9a", "#64737f"],
  edge: ["#7d8a97", "#74828f"],
  near: ["#c2670a", "#f0a043"],
  nearText: ["#974e04", "#f3ae5c"],
  nearWash: ["#fdf0de", "#37260f"],
  nearTag: ["#ffb547", "#ffb547"],
  onNearTag: ["#2b1700", "#2b1700"],
  over: ["#be123c", "#ff5c7a"],
  overText: ["#b3113a", "#ff8097"],
  overWash: ["#fdebef", "#43121f"],
  onOver: ["#ffffff", "#22060d"],
  bar: ["#5f6e7e", "#93a3b3"],
  connection: ["#808d9a", "#66778a"],
  flow: ["#5f8bd6", "#4f7cc9"],
  containerLine: ["#c8d1da", "#2a3744"],
  traffic: ["#086f94", "#55d0ec"],
  trafficTint: ["#cef0ff", "#083c52"],
  compute: ["#6a35d0", "#ad94ff"],
  computeTint: ["#e0daff", "#282457"],
  data: ["#17703c", "#5fd08f"],
  dataTint: ["#d3eeda", "#0c3222"],
  cache: ["#756f00", "#e3d55e"],
  cacheTint: ["#f7f3c8", "#302e0a"],
  messaging: ["#9c2178", "#f08ae0"],
  messagingTint: ["#f3d9e9", "#3e1b39"],
  platform: ["#44515f", "#a9b6c3"],
  platformTint: ["#f0f2f4", "#353b41"],
  onAccent: ["#ffffff", "#0d131a"],
  cacheTile: ["#dfda4a", "#e3d55e"],
  onCacheTile: ["#15202b", "#0d131a"],
  logoTile: ["#ffffff", "#f4f7fa"],
  greyFill: ["#e5e9ee", "#26313c"],
  greyInk: ["#4e5b67", "#a7b4c0"],
  redFill: ["#fde4e6", "#451a22"],
  redInk: ["#b8173a", "#ff8f9f"],
  orangeFill: ["#ffe8d4", "#432611"],
  orangeInk: ["#a84300", "#ffa866"],
  yellowFill: ["#fdf1c4", "#3b3214"],
  yellowInk: ["#7a5c00", "#e3c35a"],
  greenFill: ["#dcf3e2", "#16352a"],
  greenInk: ["#1c6b3a", "#72cf9a"],
  tealFill: ["#d5f2f3", "#0f353b"],
  tealInk: ["#086a75", "#5fd3dd"],
  blueFill: ["#e1ebfe", "#172a52"],
  blueInk: ["#1d4ed8", "#8ab2ff"],
  violetFill: ["#ebe4fd", "#2c2350"],
  violetInk: ["#6037b8", "#b79cff"],
} as const;

export type DiagramPalette = Readonly<Record<keyof typeof colors, string>>;

function createPalette(pick: (name: string, pair: readonly [string, string]) => string): DiagramPalette {
  return Object.fromEntries(Object.entries(colors).map(([name, pair]) => [name, pick(name, pair)])) as DiagramPalette;
}

export function categoryColors(
  category: CardCategory,
  palette: DiagramPalette,
): { readonly accent: string; readonly tint: string } {
  if (category === "external") return { accent: palette.platform, tint: palette.panel };
  return { accent: palette[category], tint: palette[`${category}Tint`] };
}

/** Returns the pale fill of a style color, and the ink for lines and text. The ink has AA contrast on the fill and canvas. */
export function swatchOf(color: Color, palette: DiagramPalette): { readonly fill: string; readonly ink: string } {
  return { fill: palette[`${color}Fill`], ink: palette[`${color}Ink`] };
}

const renamedTokens: Readonly<Record<string, string>> = { panel: "card", wash: "load-wash", edge: "neutral-bar" };

export function tokenOf(name: string): string {
  return `--${renamedTokens[name] ?? name.replace(/[A-Z]/g, "-$&").toLowerCase()}`;
}

const inEitherTheme = (light: string, dark: string): string => `var(--in-light, ${light}) var(--in-dark, ${dark})`;

/** Follows the editor's theme and forced colors without a rerender. Style colors have no tokens in `tokens.css`. */
export const canvasPalette: DiagramPalette = createPalette((name, [light, dark]) =>
  /(?:Fill|Ink)$/.test(name) ? inEitherTheme(light, dark) : `var(${tokenOf(name)})`,
);

/**
 * The `page` palette uses CSS variables, so an inline diagram follows the page's theme. `colorProperties` defines the
 * variables.
 */
export const palettes: Readonly<Record<"light" | "dark" | "page", DiagramPalette>> = {
  light: createPalette((_, [light]) => light),
  dark: createPalette((_, [, dark]) => dark),
  page: createPalette((name) => `var(--${name})`),
};

/** Returns the CSS custom properties that the `page` palette needs, with one theme's colors. */
export function colorProperties(theme: "light" | "dark"): string {
  const themeSwitch =
    theme === "light" ? { "in-light": "initial", "in-dark": " " } : { "in-light": " ", "in-dark": "initial" };
  return Object.entries({ ...palettes[theme], ...themeSwitch })
    .map(([name, color]) => `--${name}:${color}`)
    .join(";");
}

/** Inverts a color's brightness and keeps its hue, so that text keeps its contrast with the fill behind it. */
function toDarkTheme(color: string): string {
  const channels = [1, 3, 5].map((start) => Number.parseInt(color.slice(start, start + 2), 16));
  const [red = 0, green = 0, blue = 0] = channels;
  const shift = 255 - 2 * (0.213 * red + 0.715 * green + 0.072 * blue);
  const inverted = channels.map((channel) => Math.round(20 + 0.86 * clamp(channel + shift, 0, 255)));
  return `#${inverted.map((channel) => channel.toString(16)).join("")}`;
}

/** Returns the paint for the name of a palette entry, or for an exact color of the light theme, or for "none". */
export function resolveColor(color: string, palette: DiagramPalette): string {
  if (!color.startsWith("#")) return Reflect.get(palette, color) ?? color;
  if (palette.panel.startsWith("var(")) return inEitherTheme(color, toDarkTheme(color));
  return palette.panel === palettes.dark.panel ? toDarkTheme(color) : color;
}
