import { expect, test } from "vitest";
import { loadInterFiles } from "./inter-files.ts";
import { readWoff } from "./woff-font.ts";

/** Accented characters are as wide as their base characters, so these ranges cover all of Inter. */
const ranges = [
  [0x20, 0x7e],
  [0xa0, 0xff],
  [0x110, 0x192],
  [0x370, 0x3ff],
  [0x400, 0x52f],
  [0x2000, 0x206f],
  [0x2070, 0x209c],
  [0x20a0, 0x20c0],
  [0x2100, 0x214f],
  [0x2190, 0x21ff],
  [0x2200, 0x22ff],
] as const;

test("the character width table matches the bundled font (to regenerate it, run `npx vitest run src/io/font -u`)", async () => {
  const lines: string[] = [];
  for (const weight of [400, 600] as const) {
    const fonts = (await loadInterFiles(weight)).map(readWoff);
    lines.push(`  ${weight}: {`);
    for (const [first, last] of ranges) {
      const widths: string[] = [];
      for (let code = first; code <= last; code++) {
        const font = fonts.find(({ glyphsByCodePoint }) => glyphsByCodePoint.has(code));
        const accented = String.fromCodePoint(code).normalize("NFD").length > 1;
        const advance =
          font === undefined || accented ? 0 : font.metrics(font.glyphsByCodePoint.get(code) ?? 0).advance;
        widths.push(advance === 0 ? "" : Math.ceil((advance / (font?.unitsPerEm ?? 1)) * 1000).toString(36));
      }
      while (widths.at(-1) === "") widths.pop();
      if (widths.length > 0) lines.push(`    ${first}: "${widths.join(" ")}",`);
    }
    lines.push("  },");
  }
  const source = [
    "/**",
    " * Advance widths of Inter in thousandths of an em, in base 36. Each key is the first code point of a consecutive run.",
    " * `src/io/font/char-widths.test.ts` generates this file from the font files.",
    " */",
    "export const charWidths = {",
    ...lines,
    "} as const;",
    "",
  ].join("\n");
  await expect(source).toMatchFileSnapshot("../../core/design/geometry/char-widths.ts");
});
