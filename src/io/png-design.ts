import { type Inflate, Unzlib, zlibSync } from "fflate";
import { concatBytes } from "#src/core/util/concat-bytes.ts";
import { decodeFileText } from "./decode-file-text.ts";
import { generator } from "./embedded-design.ts";

/**
 * A PNG stores the design file in a compressed iTXt chunk before the pixels (PNG specification, third edition,
 * 11.3.3.4).
 */
const signature = [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a] as const;
const keyword = "plimsoll-design";
/** The maximum size of a design file in UTF-8. */
const maxDesignBytes = 15_000_000;
/** The number of compressed bytes to inflate per step. A step expands by at most about 1,000×. */
const stepBytes = 4096;

export function isPng(bytes: Uint8Array): boolean {
  return signature.every((byte, index) => bytes[index] === byte);
}

/** Marks a PNG as an export, and embeds the design file if there is one. Throws if the input isn't a PNG. */
export function tagPng(png: Uint8Array, designFile: string | null): Uint8Array {
  if (!isPng(png)) throw new Error("Not a PNG");
  const afterHeader = 8 + 12 + 13;
  const software = chunkOf("tEXt", new TextEncoder().encode(`Software\0${generator}`));
  const added = designFile === null ? [software] : [software, designChunkOf(designFile)];
  return concatBytes([png.subarray(0, afterHeader), ...added, png.subarray(afterHeader)]);
}

function designChunkOf(designFile: string): Uint8Array {
  const text = zlibSync(new TextEncoder().encode(designFile), { level: 9 });
  // Chunk layout: keyword, NUL, compression flag, compression method (zlib), empty language tag and translated keyword
  // (one NUL each), and text.
  const header = new TextEncoder().encode(`${keyword}\0\x01\0\0\0`);
  return chunkOf("iTXt", concatBytes([header, text]));
}

/** Extracts the design file from a PNG. Returns null if it's missing or corrupt. */
export function readFromPng(png: Uint8Array): string | null {
  for (const { type, data, isIntact } of readChunks(png)) {
    const found = type === "iTXt" && isIntact() ? embeddedText(data) : null;
    if (found !== null) return found;
  }
  return null;
}

/** Yields the chunks of a PNG until one is truncated. Yields nothing for any other file. */
export function* readChunks(png: Uint8Array): Generator<{ type: string; data: Uint8Array; isIntact: () => boolean }> {
  if (!isPng(png)) return;
  const view = new DataView(png.buffer, png.byteOffset, png.byteLength);
  for (let offset = 8; offset + 12 <= png.length;) {
    const [start, end] = [offset + 8, offset + 8 + view.getUint32(offset)];
    const type = String.fromCharCode(...png.subarray(start - 4, start));
    if (end + 4 > png.length || type === "IEND") return;
    const isIntact = () => view.getUint32(end) === crc32(png.subarray(start - 4, end));
    yield { type, data: png.subarray(start, end), isIntact };
    offset = end + 4;
  }
}

function embeddedText(data: Uint8Array): string | null {
  const name = new TextEncoder().encode(keyword);
  if (!name.every((byte, index) => data[index] === byte) || data[name.length] !== 0 || data[name.length + 1] !== 1)
    return null;
  const bytes = decompress(data.subarray(name.length + 5), maxDesignBytes);
  return bytes && decodeFileText(bytes);
}

/**
 * Incrementally decompresses zlib data, or raw deflate data if `Stream` is `Inflate`. Returns null if the data is
 * corrupt, or as soon as the output exceeds `maxBytes`.
 */
export function decompress(
  compressed: Uint8Array,
  maxBytes: number,
  Stream: typeof Unzlib | typeof Inflate = Unzlib,
): Uint8Array | null {
  const chunks: Uint8Array[] = [];
  let total = 0;
  let isDone = false;
  const stream = new Stream((chunk: Uint8Array, final: boolean) => {
    chunks.push(chunk);
    total += chunk.length;
    isDone = final;
  });
  try {
    for (let offset = 0; offset < compressed.length && total <= maxBytes; offset += stepBytes) {
      stream.push(compressed.subarray(offset, offset + stepBytes), offset + stepBytes >= compressed.length);
    }
  } catch {
    return null;
  }
  return isDone && total <= maxBytes ? concatBytes(chunks) : null;
}

function chunkOf(type: string, data: Uint8Array): Uint8Array {
  const chunk = new Uint8Array(12 + data.length);
  const view = new DataView(chunk.buffer);
  view.setUint32(0, data.length);
  for (let index = 0; index < 4; index++) chunk[4 + index] = type.charCodeAt(index);
  chunk.set(data, 8);
  view.setUint32(8 + data.length, crc32(chunk.subarray(4, 8 + data.length)));
  return chunk;
}

/** CRC-32 with the ISO 3309 polynomial, as PNG requires. */
function crc32(bytes: Uint8Array): number {
  let crc = 0xffffffff;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ 0xedb88320 : crc >>> 1;
  }
  return (crc ^ 0xffffffff) >>> 0;
}
