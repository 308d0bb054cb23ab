import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { fromBase64 } from "#src/core/util/base64.ts";
import { reportOf, templateDesign } from "#tests/support/io/sample-designs.ts";
import { readXml } from "#tests/support/io/xml.ts";
import { embedInSvg, readFromSvg } from "../embedded-design.ts";
import { readInterFiles } from "../font/read-inter-files.ts";
import { readWoff } from "../font/woff-font.ts";
import { embedFont, embedFontFrom } from "./embed-font.ts";
import { renderSvg } from "./render-svg.ts";

const options = { theme: "light" } as const;

test("embedFont embeds only the characters that the SVG uses", async () => {
  const design = { ...(await templateDesign("url-shortener")), name: "Kürzer & <besser>" };
  const svg = embedInSvg(renderSvg(design, catalog, reportOf(design), options), "a design file");
  const withFont = await embedFont(svg);
  expect(withFont.length - svg.length).toBeLessThan(20_000);
  expect(readFromSvg(withFont)).toBe(readFromSvg(svg));

  const elements = readXml(withFont);
  const style = elements.find(({ name }) => name === "style")?.text ?? "";
  const fonts = [...style.matchAll(/font-weight:(\d+);src:url\(data:font\/woff;base64,([^)]+)\)/g)].map(
    ([, weight, data]) => [weight, readWoff(fromBase64(data ?? "") ?? new Uint8Array())] as const,
  );
  expect(fonts.map(([weight]) => weight)).toEqual(["400", "600"]);
  for (const [weight, font] of fonts) {
    const texts = elements.filter(
      ({ name, attributes }) => name === "text" && (attributes.get("font-weight") ?? "400") === weight,
    );
    // Inter has no narrow no-break space, so a system font provides it.
    const chars = new Set(texts.flatMap(({ text }) => [...text.replace(/\u202f/g, "")]));
    expect(chars.size).toBeGreaterThan(20);
    expect([...chars].filter((char) => !font.glyphsByCodePoint.has(char.codePointAt(0) ?? 0))).toEqual([]);
    expect(font.glyphsByCodePoint.size).toBeLessThanOrEqual(chars.size);
  }
});

test("embedFontFrom matches embedFont in every script", async () => {
  const text = "aŁλжѣἀệ";
  const svg = `<svg font-family="Inter"><defs></defs><text x="0">${text}</text><text font-weight="600">${text}</text></svg>`;
  expect(embedFontFrom(svg, readInterFiles)).toBe(await embedFont(svg));
});

test("embedFont embeds no font if the SVG has no text", async () => {
  const svg = renderSvg(emptyDesign("Nothing"), catalog, null, options);
  expect(await embedFont(svg)).not.toContain("@font-face");
});
