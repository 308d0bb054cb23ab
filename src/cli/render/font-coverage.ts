/** Reads a byte range of a font file. System fonts are large and numerous, so only their character maps are read. */
type ReadByteRange = (at: number, length: number) => Buffer;

/**
 * Returns the characters that a TrueType or OpenType font supports, based on `cmap` formats 4 and 12. For a collection,
 * checks the first font. Returns null if the data isn't a valid font.
 */
export function findSupportedChars(read: ReadByteRange, chars: readonly string[]): readonly string[] | null {
  try {
    const start = read(0, 4).toString("latin1") === "ttcf" ? read(12, 4).readUInt32BE() : 0;
    const tables = read(start + 12, 16 * read(start + 4, 2).readUInt16BE());
    const entry = tables.indexOf("cmap");
    if (entry % 16 !== 0) return null;
    const cmap = read(tables.readUInt32BE(entry + 8), tables.readUInt32BE(entry + 12));
    const maps = Array.from({ length: cmap.readUInt16BE(2) }, (_, at) => cmap.subarray(cmap.readUInt32BE(8 + 8 * at)));
    return chars.filter((char) => maps.some((map) => hasCodePoint(map, char.codePointAt(0) ?? 0)));
  } catch {
    return null;
  }
}

function hasCodePoint(map: Buffer, code: number): boolean {
  const format = map.readUInt16BE(0);
  if (format === 12) {
    for (let at = 16; at < 16 + 12 * map.readUInt32BE(12); at += 12) {
      if (code <= map.readUInt32BE(at + 4)) return code >= map.readUInt32BE(at);
    }
  }
  if (format !== 4) return false;
  // A format 4 `cmap` table has four arrays of this byte length: endCode, startCode, idDelta, and idRangeOffset.
  const arrayBytes = map.readUInt16BE(6);
  for (let at = 0; at < arrayBytes; at += 2) {
    if (code > map.readUInt16BE(14 + at)) continue;
    const startCode = map.readUInt16BE(16 + arrayBytes + at);
    const offsetAt = 16 + 3 * arrayBytes + at;
    const offset = map.readUInt16BE(offsetAt);
    return code >= startCode && (offset === 0 || map.readUInt16BE(offsetAt + offset + 2 * (code - startCode)) !== 0);
  }
  return false;
}
