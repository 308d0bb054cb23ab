import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { readXml } from "#tests/support/io/xml.ts";
import { escapeXml, num, svgText } from "./svg-text.ts";

const anyText = fc.string({ unit: "binary", maxLength: 40 });

describe("escapeXml", () => {
  test("round-trips any text except characters that XML forbids", async () => {
    await fc.assert(
      fc.property(anyText, (text) => {
        const escaped = escapeXml(text);
        const [root] = readXml(`<t a="${escaped}">${escaped}</t>`);
        // biome-ignore lint/suspicious/noControlCharactersInRegex: XML forbids these characters.
        const allowed = text.replace(/[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff]|\p{Surrogate}/gu, "");
        expect(root?.text).toBe(allowed);
        expect(root?.attributes.get("a")).toBe(allowed);
      }),
    );
  });

  test("drops a lone surrogate and preserves a pair", () => {
    expect(escapeXml("a\ud800b\udc00c🦉")).toBe("abc🦉");
  });

  test("escapes the CDATA terminator ]]>", () => {
    expect(escapeXml("]]>")).toBe("]]&gt;");
  });
});

test("svgText aligns left-to-right and right-to-left text at the requested position", () => {
  const style = { size: 11, ink: "#000000" };
  const attributesOf = (svg: string) => Object.fromEntries(readXml(svg)[0]?.attributes ?? []);
  expect(attributesOf(svgText(5, 9, "Orders", style))).not.toHaveProperty("direction");
  // Hebrew text ends on the left.
  expect(attributesOf(svgText(5, 9, "הזמנות", style))).toMatchObject({ direction: "rtl", "text-anchor": "end" });
  expect(attributesOf(svgText(5, 9, "הזמנות", { ...style, align: "right" }))).not.toHaveProperty("text-anchor");
  expect(svgText(5, 9, " ", style)).toBe("");
});

test("num rounds to two decimals and never prints -0", () => {
  expect([num(1 / 3), num(-0.001), num(1e6), num(12)]).toEqual(["0.33", "0", "1000000", "12"]);
});
