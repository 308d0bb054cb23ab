import { zlibSync } from "fflate";
import { sumBy } from "#src/core/util/collections.ts";
import { viewOf } from "./woff-font.ts";

/** Packs a TrueType font's tables, in the order of their tags, as a WOFF 1.0 file. */
export function writeWoff(tables: ReadonlyMap<string, Uint8Array>): Uint8Array {
  const packed = [...tables].map(([tag, table]) => {
    const compressed = zlibSync(table, { level: 9 });
    return { tag, table, stored: compressed.length < table.length ? compressed : table };
  });
  const aligned = (size: number) => Math.ceil(size / 4) * 4;
  const start = 44 + 20 * packed.length;
  const bytes = new Uint8Array(start + sumBy(packed, ({ stored }) => aligned(stored.length)));
  const view = viewOf(bytes);
  view.setUint32(0, 0x774f4646);
  view.setUint32(4, 0x00010000);
  view.setUint32(8, bytes.length);
  view.setUint16(12, packed.length);
  view.setUint32(16, 12 + packed.reduce((sum, { table }) => sum + 16 + aligned(table.length), 0));
  view.setUint16(20, 1);
  let position = start;
  for (const [index, { tag, table, stored }] of packed.entries()) {
    const entry = 44 + 20 * index;
    for (const [offset, char] of [...tag].entries()) bytes[entry + offset] = char.charCodeAt(0);
    view.setUint32(entry + 4, position);
    view.setUint32(entry + 8, stored.length);
    view.setUint32(entry + 12, table.length);
    view.setUint32(entry + 16, checksum(table));
    bytes.set(stored, position);
    position += aligned(stored.length);
  }
  return bytes;
}

/** Computes a table's checksum for the font directory: the sum of its 32-bit words. */
function checksum(table: Uint8Array): number {
  const paddedTable = new Uint8Array(Math.ceil(table.length / 4) * 4);
  paddedTable.set(table);
  const view = viewOf(paddedTable);
  let sum = 0;
  for (let at = 0; at < paddedTable.length; at += 4) sum = (sum + view.getUint32(at)) >>> 0;
  return sum;
}
