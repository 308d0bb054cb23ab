import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { cssIn, tokensIn } from "#tests/support/editor/color-tokens.ts";

const tokensCss = readFileSync(new URL("./tokens.css", import.meta.url), "utf8");
const colorsCss = readFileSync(new URL("./colors.css", import.meta.url), "utf8");

/** Relative luminance of a #rrggbb color, as defined in WCAG 2.2. */
function luminance(hex: string): number {
  if (!/^#[0-9a-f]{6}$/.test(hex)) throw new Error(`Expected a #rrggbb color, got ${hex}`);
  const [red = 0, green = 0, blue = 0] = [1, 3, 5].map((at) => {
    const channel = Number.parseInt(hex.slice(at, at + 2), 16) / 255;
    return channel <= 0.04045 ? channel / 12.92 : ((channel + 0.055) / 1.055) ** 2.4;
  });
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

function contrast(one: string, other: string): number {
  const [high, low] = [luminance(one), luminance(other)].sort((a, b) => b - a);
  return ((high ?? 0) + 0.05) / ((low ?? 0) + 0.05);
}

const SURFACES = ["--canvas", "--panel", "--card", "--raised", "--sunken", "--hover"];
const CATEGORIES = ["--traffic", "--compute", "--data", "--cache", "--messaging", "--platform"];
const TINTS = CATEGORIES.map((category) => `${category}-tint`);
const pairs = (texts: readonly string[], backgrounds: readonly string[]) =>
  texts.flatMap((text) => backgrounds.map((background) => [text, background] as const));

/** Text and background pairs, which need a contrast ratio of at least 4.5:1 (WCAG 2.2, 1.4.3). */
const TEXT_PAIRS = [
  ...pairs(["--ink", "--muted", "--faint", "--brand-text", "--load-text", "--near-text", "--over-text"], SURFACES),
  ...pairs(["--ink", "--muted", "--brand-text"], ["--brand-wash"]),
  ...pairs(["--ink", "--muted"], ["--pressed", "--near-wash", "--over-wash", "--load-wash"]),
  ...pairs(["--load-text"], ["--load-wash"]),
  ...pairs(["--near-text"], ["--near-wash"]),
  ...pairs(["--over-text"], ["--over-wash"]),
  ...pairs(["--on-brand"], ["--brand", "--brand-hover", "--brand-pressed"]),
  ...pairs(["--on-over"], ["--over", "--over-hover"]),
  ...pairs(["--on-tip", "--on-tip-muted"], ["--tip"]),
  ...pairs(["--ink", "--muted"], TINTS),
  ...pairs(["--on-tag"], ["--tag"]),
  ...pairs(["--on-near-tag"], ["--near-tag"]),
];

/** Controls and graphics need a contrast ratio of at least 3:1 (WCAG 2.2, 1.4.11). */
const NON_TEXT_PAIRS = [
  ...pairs(
    ["--load", "--near", "--over", "--neutral-bar", "--field-line", "--mark", "--brand", "--focus"],
    ["--panel", "--card", "--raised", "--canvas"],
  ),
  ...pairs(["--mark", "--load", "--near", "--over", "--bar"], ["--track"]),
  ...pairs(["--connection", "--flow", "--tag"], ["--canvas", "--card"]),
  // External components have the platform accent and no tint.
  ...pairs(["--platform"], ["--card"]),
  // Risk icons are on a tint.
  ...pairs(["--over", "--near-text"], TINTS),
  ...CATEGORIES.map((category) => [category, `${category}-tint`] as const),
  ...pairs(["--on-accent"], CATEGORIES),
  ...pairs(["--on-cache-tile"], ["--cache-tile"]),
];

describe.each(["light", "dark"] as const)("%s theme", (theme) => {
  const tokens = tokensIn(theme, tokensCss);
  const color = (name: string): string => {
    const value = tokens.get(name);
    if (value === undefined) throw new Error(`Unknown token ${name}`);
    return value;
  };

  test.each(TEXT_PAIRS)("text color %s on %s has a contrast ratio of at least 4.5:1", (text, background) => {
    expect(contrast(color(text), color(background))).toBeGreaterThanOrEqual(4.5);
  });

  test.each(NON_TEXT_PAIRS)("graphic color %s on %s has a contrast ratio of at least 3:1", (foreground, background) => {
    expect(contrast(color(foreground), color(background))).toBeGreaterThanOrEqual(3);
  });

  test("the logo tile is light, because logos are designed for a white background", () => {
    expect(contrast(color("--logo-tile"), "#ffffff")).toBeLessThan(1.1);
  });
});

test.each(["light", "dark"] as const)(
  "text and pen strokes are readable in every annotation color in the %s theme",
  (theme) => {
    const tokens = tokensIn(theme, tokensCss);
    const [canvas = "", ink = ""] = [tokens.get("--canvas"), tokens.get("--ink")];
    const colors = [...cssIn(theme, colorsCss).matchAll(/--colour-wash: (#\w+);\s*--colour-ink: (#\w+);/g)];
    expect(colors).toHaveLength(8);
    for (const [, wash = "", colorInk = ""] of colors) {
      expect(contrast(ink, wash)).toBeGreaterThanOrEqual(4.5);
      expect(contrast(colorInk, wash)).toBeGreaterThanOrEqual(4.5);
      expect(contrast(colorInk, canvas)).toBeGreaterThanOrEqual(4.5);
    }
  },
);

test("the contrast function matches WCAG reference values", () => {
  expect(contrast("#ffffff", "#000000")).toBeCloseTo(21, 5);
  expect(contrast("#777777", "#ffffff")).toBeCloseTo(4.48, 2);
});
