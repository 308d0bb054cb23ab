import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { DesignImage } from "#src/core/design/image-header.ts";

/** Small, valid image files that are encoded without a library. */

const toCharCodes = (text: string): readonly number[] => Array.from(text, (char) => char.charCodeAt(0));
const toBigEndian = (value: number, bytes: 2 | 4): readonly number[] =>
  Array.from({ length: bytes }, (_, index) => (value >>> (8 * (bytes - 1 - index))) & 255);

/** Encodes an uncompressed, single-color PNG, so the file size is predictable: about 4 bytes per pixel. */
export function pngBytes(width: number, height: number, rgba: readonly number[] = [40, 90, 200, 255]): Uint8Array {
  const row = [0, ...Array.from({ length: width }, () => rgba).flat()];
  const pixels = new Uint8Array(row.length * height);
  for (let y = 0; y < height; y += 1) pixels.set(row, y * row.length);
  const blocks: (readonly number[] | Uint8Array)[] = [[0x78, 0x01]];
  for (let offset = 0; offset < pixels.length; offset += 65_535) {
    const block = pixels.subarray(offset, offset + 65_535);
    const isLast = offset + block.length === pixels.length ? 1 : 0;
    const { length } = block;
    blocks.push([isLast, length & 255, length >> 8, ~length & 255, (~length >> 8) & 255], block);
  }
  blocks.push(toBigEndian(adler32(pixels), 4));
  const header = [...toBigEndian(width, 4), ...toBigEndian(height, 4), 8, 6, 0, 0, 0];
  const start = [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a];
  return concatBytes([start, chunk("IHDR", [header]), chunk("IDAT", blocks), chunk("IEND", [])]);
}

function chunk(name: string, chunks: readonly (readonly number[] | Uint8Array)[]): Uint8Array {
  const body = concatBytes([toCharCodes(name), ...chunks]);
  return concatBytes([toBigEndian(body.length - 4, 4), body, toBigEndian(crc32(body), 4)]);
}

function crc32(bytes: Uint8Array): number {
  let sum = 0xffffffff;
  for (const byte of bytes) {
    sum ^= byte;
    for (let bit = 0; bit < 8; bit += 1) sum = (sum >>> 1) ^ (sum & 1 ? 0xedb88320 : 0);
  }
  return ~sum >>> 0;
}

function adler32(bytes: Uint8Array): number {
  let [low, high] = [1, 0];
  for (const byte of bytes) {
    low = (low + byte) % 65_521;
    high = (high + low) % 65_521;
  }
  return high * 65_536 + low;
}

/**
 * Encodes a mid-gray, single-channel JPEG. Each block takes two bits: a zero DC difference and an end-of-block code. If
 * `orientation` is set, the file includes it as cameras do (Exif 2.32, tag 0x0112), along with a location string.
 */
export function jpegBytes(width: number, height: number, orientation?: number): Uint8Array {
  const segment = (kind: number, body: readonly number[]) => [0xff, kind, ...toBigEndian(body.length + 2, 2), ...body];
  const table = (kind: number) => segment(0xc4, [kind, 1, ...Array.from({ length: 15 }, () => 0), 0]);
  const bits = Math.ceil(width / 8) * Math.ceil(height / 8) * 2;
  const scan = Array.from({ length: Math.ceil(bits / 8) }, (_, index) => {
    const used = Math.min(8, bits - index * 8);
    return (1 << (8 - used)) - 1;
  });
  const location = toCharCodes("Taken at 51.4779 N\0");
  const rows = [
    [0x01, 0x0e, 0, 2, ...toBigEndian(location.length, 4), ...toBigEndian(38, 4)],
    [0x01, 0x12, 0, 3, 0, 0, 0, 1, 0, orientation ?? 1, 0, 0],
  ];
  const metadata = [
    ...toCharCodes("Exif\0\0MM"),
    0,
    42,
    0,
    0,
    0,
    8,
    0,
    rows.length,
    ...rows.flat(),
    0,
    0,
    0,
    0,
    ...location,
  ];
  return concatBytes([
    [0xff, 0xd8],
    orientation === undefined ? [] : segment(0xe1, metadata),
    segment(0xdb, [0, ...Array.from({ length: 64 }, () => 1)]),
    segment(0xc0, [8, ...toBigEndian(height, 2), ...toBigEndian(width, 2), 1, 1, 0x11, 0]),
    table(0x00),
    table(0x10),
    segment(0xda, [1, 1, 0, 0, 63, 0]),
    scan,
    [0xff, 0xd9],
  ]);
}

function concatBytes(chunks: readonly (readonly number[] | Uint8Array)[]): Uint8Array {
  const all = new Uint8Array(chunks.reduce((sum, bytes) => sum + bytes.length, 0));
  let offset = 0;
  for (const bytes of chunks) {
    all.set(bytes, offset);
    offset += bytes.length;
  }
  return all;
}

export function testPng(id = "img1", width = 4, height = 3, shade = 40): DesignImage {
  return { id, type: "image/png", width, height, data: pngBytes(width, height, [shade, 90, 200, 255]).toBase64() };
}

export function testJpeg(id = "photo", width = 16, height = 9): DesignImage {
  return { id, type: "image/jpeg", width, height, data: jpegBytes(width, height).toBase64() };
}

export function designWithImages(...images: readonly DesignImage[]): Design {
  const annotations = images.map(({ id, width, height }) => {
    const bounds = { position: { x: 0, y: 0 }, size: { width, height } };
    return { id: `shows-${id}`, type: "image" as const, ...bounds, text: `The picture ${id}`, image: id };
  });
  return {
    ...emptyDesign("Board with pictures"),
    annotations: new Map(annotations.map((item) => [item.id, item])),
    images: new Map(images.map((image) => [image.id, image])),
  };
}
