import { sumBy, unique } from "#src/core/util/collections.ts";
import { readWoff, viewOf, type WoffFont } from "./woff-font.ts";
import { writeWoff } from "./write-woff.ts";

/** Component flags of a composite glyph (OpenType `glyf` table). */
const wordArguments = 0x0001;
const oneScale = 0x0008;
const moreComponents = 0x0020;
const twoScales = 0x0040;
const fourScales = 0x0080;

/** The .notdef glyph, which is first in every font and is shown for missing characters. */
const notdefGlyph = 0;

interface GlyphRef {
  readonly font: WoffFont;
  readonly glyph: number;
}

/**
 * Builds a WOFF font that contains only the characters in `text`, taking each from the first source that has it. The
 * sources must be subsets of one typeface at one weight. Kerning and alternates are dropped. Returns null if no source
 * has any of the characters.
 */
export function subsetFont(sources: readonly Uint8Array[], text: string): Uint8Array | null {
  const fonts = sources.map(readWoff);
  const [main] = fonts;
  if (main === undefined) return null;
  const glyphs: GlyphRef[] = [{ font: main, glyph: notdefGlyph }];
  const glyphIds = new Map<WoffFont, Map<number, number>>(fonts.map((font) => [font, new Map()]));
  const glyphIdOf = (font: WoffFont, glyph: number): number => {
    const known = glyphIds.get(font)?.get(glyph);
    if (known !== undefined) return known;
    glyphIds.get(font)?.set(glyph, glyphs.length);
    return glyphs.push({ font, glyph }) - 1;
  };
  const glyphsByCodePoint = new Map<number, number>();
  for (const code of unique(text)
    .map((char) => char.codePointAt(0) ?? 0)
    .sort((one, other) => one - other)) {
    const font = fonts.find((candidate) => candidate.glyphsByCodePoint.has(code));
    if (font !== undefined)
      glyphsByCodePoint.set(code, glyphIdOf(font, font.glyphsByCodePoint.get(code) ?? notdefGlyph));
  }
  if (glyphsByCodePoint.size === 0) return null;
  const outlines: Uint8Array[] = [];
  // `glyphs` grows during this loop, because an accented character adds the glyphs that it's composed of.
  for (let index = 0; index < glyphs.length; index++) {
    const { font, glyph } = glyphs[index] ?? { font: main, glyph: notdefGlyph };
    outlines.push(remapComponents(font.outline(glyph), (component) => glyphIdOf(font, component)));
  }
  return writeWoff(buildTables(main, glyphs, outlines, glyphsByCodePoint));
}

/** Rewrites a composite glyph's component references to the new glyph IDs. */
function remapComponents(outline: Uint8Array, glyphIdOf: (glyph: number) => number): Uint8Array {
  if (outline.length === 0 || viewOf(outline).getInt16(0) >= 0) return outline;
  const copy = outline.slice();
  const view = viewOf(copy);
  let at = 10;
  for (let flags = moreComponents; (flags & moreComponents) !== 0;) {
    flags = view.getUint16(at);
    view.setUint16(at + 2, glyphIdOf(view.getUint16(at + 2)));
    at += (flags & wordArguments) === 0 ? 6 : 8;
    at += (flags & oneScale) !== 0 ? 2 : (flags & twoScales) !== 0 ? 4 : (flags & fourScales) !== 0 ? 8 : 0;
  }
  return copy;
}

function buildTables(
  main: WoffFont,
  glyphs: readonly GlyphRef[],
  outlines: readonly Uint8Array[],
  glyphsByCodePoint: ReadonlyMap<number, number>,
): ReadonlyMap<string, Uint8Array> {
  const padded = outlines.map((outline) => Math.ceil(outline.length / 4) * 4);
  const glyf = new Uint8Array(sumBy(padded, (size) => size));
  const loca = new DataView(new ArrayBuffer(4 * (glyphs.length + 1)));
  const hmtx = new DataView(new ArrayBuffer(4 * glyphs.length));
  let position = 0;
  for (const [index, { font, glyph }] of glyphs.entries()) {
    glyf.set(outlines[index] ?? [], position);
    position += padded[index] ?? 0;
    loca.setUint32(4 * (index + 1), position);
    const { advance, bearing } = font.metrics(glyph);
    hmtx.setUint16(4 * index, advance);
    hmtx.setInt16(4 * index + 2, bearing);
  }
  const patchTable = (tag: string, length: number, change: (view: DataView) => void): Uint8Array => {
    const copy = main.table(tag).slice(0, length);
    change(viewOf(copy));
    return copy;
  };
  return new Map([
    ["OS/2", main.table("OS/2")],
    ["cmap", characterMap(glyphsByCodePoint)],
    ["glyf", glyf],
    ["head", patchTable("head", 54, (view) => view.setInt16(50, 1))],
    ["hhea", patchTable("hhea", 36, (view) => view.setUint16(34, glyphs.length))],
    ["hmtx", new Uint8Array(hmtx.buffer)],
    ["loca", new Uint8Array(loca.buffer)],
    ["maxp", patchTable("maxp", 32, (view) => view.setUint16(4, glyphs.length))],
    ["name", main.table("name")],
    // Version 3 of the `post` table omits glyph names.
    ["post", patchTable("post", 32, (view) => view.setUint32(0, 0x00030000))],
  ]);
}

/** Builds a `cmap` table with one format 12 subtable and one group per character. */
function characterMap(glyphsByCodePoint: ReadonlyMap<number, number>): Uint8Array {
  const start = 12;
  const size = 16 + 12 * glyphsByCodePoint.size;
  const view = new DataView(new ArrayBuffer(start + size));
  view.setUint16(2, 1);
  view.setUint16(4, 3);
  view.setUint16(6, 10);
  view.setUint32(8, start);
  view.setUint16(start, 12);
  view.setUint32(start + 4, size);
  view.setUint32(start + 12, glyphsByCodePoint.size);
  for (const [index, [code, glyph]] of [...glyphsByCodePoint].entries()) {
    const at = start + 16 + 12 * index;
    view.setUint32(at, code);
    view.setUint32(at + 4, code);
    view.setUint32(at + 8, glyph);
  }
  return new Uint8Array(view.buffer);
}
