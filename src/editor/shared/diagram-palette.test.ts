import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { palettes, tokenOf } from "#src/analysis/appearance/palette.ts";
import { cssIn, tokensIn } from "#tests/support/editor/color-tokens.ts";

const tokensCss = readFileSync(new URL("../widgets/tokens.css", import.meta.url), "utf8");
const colorsCss = readFileSync(new URL("../widgets/colors.css", import.meta.url), "utf8");

describe.each(["light", "dark"] as const)("the %s palette for exported diagrams", (theme) => {
  const tokens = new Map(tokensIn(theme, tokensCss));

  test("matches the CSS tokens and style colors", () => {
    const rules = /\[data-colour="(\w+)"\] \{\s*--colour-wash: (#\w+);\s*--colour-ink: (#\w+);/g;
    for (const [, name, fill = "", ink = ""] of cssIn(theme, colorsCss).matchAll(rules))
      tokens.set(`--${name}-fill`, fill).set(`--${name}-ink`, ink);
    const fromCss = Object.fromEntries(Object.keys(palettes[theme]).map((name) => [name, tokens.get(tokenOf(name))]));
    expect(palettes[theme]).toEqual(fromCss);
  });
});
