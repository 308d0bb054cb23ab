import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { colorPalettes, palettes } from "#src/core/appearance/palette.ts";
import { cssIn, tokensIn } from "#tests/support/editor/color-tokens.ts";

const tokensCss = readFileSync(new URL("../widgets/tokens.css", import.meta.url), "utf8");
const colorsCss = readFileSync(new URL("../widgets/colors.css", import.meta.url), "utf8");

const renamedTokens: Readonly<Record<string, string>> = { panel: "card", wash: "load-wash", edge: "neutral-bar" };
const tokenOf = (name: string): string => `--${renamedTokens[name] ?? name.replace(/[A-Z]/g, "-$&").toLowerCase()}`;

describe.each(["light", "dark"] as const)("the %s palette for exported diagrams", (theme) => {
  const tokens = tokensIn(theme, tokensCss);

  test("matches the CSS tokens", () => {
    const fromCss = Object.fromEntries(Object.keys(palettes[theme]).map((name) => [name, tokens.get(tokenOf(name))]));
    expect(palettes[theme]).toEqual(fromCss);
  });
  test("matches the CSS colors of notes and highlights", () => {
    const rules = /\[data-colour="(\w+)"\] \{\s*--colour-wash: (#\w+);\s*--colour-ink: (#\w+);\s*\}/g;
    const fromCss = [...cssIn(theme, colorsCss).matchAll(rules)];
    expect(fromCss.map(([, name, wash, ink]) => [name, { wash, ink }])).toEqual(Object.entries(colorPalettes[theme]));
  });
});
