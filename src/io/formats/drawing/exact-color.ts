import { clamp } from "#src/core/util/numbers.ts";

/** The CSS color names that people type into labels and styles. */
const namedColors: ReadonlyMap<string, string> = new Map(
  Object.entries({
    black: "#000000",
    white: "#ffffff",
    gray: "#808080",
    grey: "#808080",
    red: "#ff0000",
    orange: "#ffa500",
    yellow: "#ffff00",
    green: "#008000",
    blue: "#0000ff",
    purple: "#800080",
  }),
);

/** Returns red, green, blue, and alpha, each from 0 to 255. */
function parseChannels(color: string): readonly number[] | undefined {
  // In "light-dark(a, b)", the first color is for the light theme.
  const [first = ""] = /#[\da-f]+|rgba?\([^)]*\)/.exec(namedColors.get(color) ?? color) ?? [];
  if (first.startsWith("rgb")) {
    const [red, green, blue, alpha = 1] = (first.match(/\d*\.?\d+/g) ?? []).map(Number);
    return red === undefined || green === undefined || blue === undefined ? undefined : [red, green, blue, 255 * alpha];
  }
  const digits = first.length <= 5 ? first.slice(1).replace(/./g, "$&$&") : first.slice(1);
  if (digits.length !== 6 && digits.length !== 8) return undefined;
  return (digits.padEnd(8, "f").match(/../g) ?? []).map((pair) => Number.parseInt(pair, 16));
}

function formatChannels(channels: readonly number[]): string {
  const pairs = channels.map((channel) =>
    Math.round(clamp(channel, 0, 255))
      .toString(16)
      .padStart(2, "0"),
  );
  return `#${pairs.join("")}`;
}

const rgbOf = (hex: string): readonly number[] => parseChannels(hex)?.slice(0, 3) ?? [];

/**
 * Returns a CSS color as "#rrggbb" or "none", or undefined if it isn't one. A translucent color becomes the one that it
 * shows on white.
 * @param opacity from 0 to 1
 */
export function toExactColor(value: unknown, opacity = 1): string | undefined {
  const color = typeof value === "string" ? value.slice(0, 100).trim().toLowerCase() : "";
  if (color === "none" || color === "transparent") return "none";
  const channels = parseChannels(color);
  if (channels === undefined) return undefined;
  const alpha = clamp(((channels[3] ?? 255) / 255) * opacity, 0, 1);
  return alpha === 0 ? "none" : formatChannels(channels.slice(0, 3).map((channel) => 255 - alpha * (255 - channel)));
}

export function isDark(color: string | undefined): boolean {
  const [red = 255, green = 255, blue = 255] = rgbOf(color ?? "");
  return 0.299 * red + 0.587 * green + 0.114 * blue < 110;
}

/** Turns a light color dark and a dark one light, and keeps its hue. */
export function invertLightness(color: string): string {
  const channels = rgbOf(color);
  const shift = 255 - Math.max(...channels) - Math.min(...channels);
  return channels.length === 0 ? color : formatChannels(channels.map((channel) => channel + shift));
}

/** Returns the color halfway between two, which stands in for a gradient. */
export function mixColors(first: string, second: string): string {
  const others = rgbOf(second);
  const mixed = rgbOf(first).map((channel, index) => (channel + (others[index] ?? channel)) / 2);
  return mixed.length === 0 ? first : formatChannels(mixed);
}
