/** Tables that only hinting uses, and the legacy `kern` table, which repeats `GPOS`. */
const droppedTables = new Set(["cvt ", "fpgm", "prep", "gasp", "kern"]);

/** Component flags of a composite glyph (OpenType `glyf` table). */
const flag = { wordArguments: 0x1, oneScale: 0x8, more: 0x20, twoScales: 0x40, fourScales: 0x80, hints: 0x100 };

/**
 * Removes the hinting instructions and glyph names from a TrueType font with long `loca` offsets. The PDF and PNG
 * renderers use neither. Outlines, metrics, and glyph IDs stay the same.
 * @param {Buffer} font
 * @returns {Buffer}
 */
export function stripFontHints(font) {
  const tables = readTables(font);
  const table = (/** @type {string} */ tag) => {
    const bytes = tables.get(tag);
    if (bytes === undefined) throw new Error(`The font has no ${tag} table.`);
    return bytes;
  };
  if (table("head").readInt16BE(50) !== 1) throw new Error("The font doesn't use long glyph offsets.");

  const [glyf, oldOffsets] = [table("glyf"), table("loca")];
  const offsets = Buffer.alloc(oldOffsets.length);
  const glyphs = [];
  for (let at = 4; at < offsets.length; at += 4) {
    const glyph = stripGlyph(glyf.subarray(oldOffsets.readUInt32BE(at - 4), oldOffsets.readUInt32BE(at)));
    glyphs.push(pad(glyph, 2));
    offsets.writeUInt32BE(offsets.readUInt32BE(at - 4) + glyph.length + (glyph.length % 2), at);
  }
  // Version 3 of the `post` table has no glyph names.
  const post = Buffer.from(table("post").subarray(0, 32));
  post.writeUInt32BE(0x30000, 0);
  tables.set("glyf", Buffer.concat(glyphs)).set("loca", offsets).set("post", post);
  return writeFont([...tables].filter(([tag]) => !droppedTables.has(tag)));
}

/** @param {Buffer} glyph */
function stripGlyph(glyph) {
  if (glyph.length === 0) return glyph;
  const contours = glyph.readInt16BE(0);
  if (contours >= 0) {
    const at = 10 + 2 * contours;
    return Buffer.concat([glyph.subarray(0, at), Buffer.alloc(2), glyph.subarray(at + 2 + glyph.readUInt16BE(at))]);
  }
  const copy = Buffer.from(glyph);
  let at = 10;
  for (let flags = flag.more; flags & flag.more; ) {
    flags = copy.readUInt16BE(at);
    copy.writeUInt16BE(flags & ~flag.hints, at);
    at += flags & flag.wordArguments ? 8 : 6;
    at += flags & flag.oneScale ? 2 : flags & flag.twoScales ? 4 : flags & flag.fourScales ? 8 : 0;
  }
  return copy.subarray(0, at);
}

/**
 * @param {Buffer} bytes
 * @param {number} multiple
 */
function pad(bytes, multiple) {
  return Buffer.concat([bytes], Math.ceil(bytes.length / multiple) * multiple);
}

/** @param {Buffer} font */
function readTables(font) {
  /** @type {Map<string, Buffer>} */
  const tables = new Map();
  for (let at = 12; at < 12 + 16 * font.readUInt16BE(4); at += 16) {
    const start = font.readUInt32BE(at + 8);
    tables.set(font.toString("latin1", at, at + 4), font.subarray(start, start + font.readUInt32BE(at + 12)));
  }
  return tables;
}

/** @param {readonly (readonly [tag: string, bytes: Buffer])[]} tables sorted by tag */
function writeFont(tables) {
  const directory = Buffer.alloc(12 + 16 * tables.length);
  const power = Math.floor(Math.log2(tables.length));
  directory.writeUInt32BE(0x10000, 0);
  for (const [index, value] of [tables.length, 16 << power, power, 16 * tables.length - (16 << power)].entries())
    directory.writeUInt16BE(value, 4 + 2 * index);
  let offset = directory.length;
  const padded = tables.map(([tag, bytes], index) => {
    const words = pad(bytes, 4);
    let checksum = 0;
    for (let at = 0; at < words.length; at += 4) checksum = (checksum + words.readUInt32BE(at)) >>> 0;
    directory.write(tag, 12 + 16 * index, "latin1");
    for (const [field, value] of [checksum, offset, bytes.length].entries())
      directory.writeUInt32BE(value, 16 + 16 * index + 4 * field);
    offset += words.length;
    return words;
  });
  return Buffer.concat([directory, ...padded]);
}
