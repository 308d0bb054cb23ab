import { crc32, deflateSync } from "node:zlib";
import type { Page } from "@playwright/test";
import { indexColors, readPixels } from "./indexed-colors.ts";

/** Converts a screenshot to a 256-color PNG, which is about a third of the size. */
export async function toIndexedPng(page: Page, png: Buffer): Promise<Buffer> {
  const [width, height] = [png.readUInt32BE(16), png.readUInt32BE(20)];
  const pixels = await readPixels(page, png);
  const { palette, indexes } = indexColors([pixels], 256);
  // Each row starts with its filter type, and 0 means none.
  const rows = Buffer.alloc((width + 1) * height);
  for (const [at, pixel] of pixels.entries()) rows[at + Math.floor(at / width) + 1] = indexes.get(pixel) ?? 0;
  const [bitDepth, indexedColorType] = [8, 3];
  return Buffer.concat([
    png.subarray(0, 8),
    createChunk("IHDR", Buffer.from([...png.subarray(16, 24), bitDepth, indexedColorType, 0, 0, 0])),
    createChunk("PLTE", Buffer.from(palette.flat())),
    createChunk("IDAT", deflateSync(rows, { level: 9 })),
    createChunk("IEND", Buffer.alloc(0)),
  ]);
}

function createChunk(type: string, data: Buffer): Buffer {
  const chunk = Buffer.concat([Buffer.alloc(4), Buffer.from(type), data, Buffer.alloc(4)]);
  chunk.writeUInt32BE(data.length);
  chunk.writeUInt32BE(crc32(chunk.subarray(4, -4)), chunk.length - 4);
  return chunk;
}
