import { deflateSync, inflateSync } from "node:zlib";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { readXml } from "#tests/support/io/xml.ts";
import { embedInSvg, generatorBytes, isExportedImage, readFromSvg } from "./embedded-design.ts";
import { decompress, isPng, readFromPng, tagPng } from "./png-design.ts";
import { svgRoot } from "./svg/svg-root.ts";

/** A table-driven CRC-32 from the PNG specification (annex D), independent of the implementation under test. */
function crc32(bytes: Uint8Array): number {
  const table = Array.from({ length: 256 }, (_, start) => {
    let value = start;
    for (let bit = 0; bit < 8; bit++) value = value & 1 ? 0xedb88320 ^ (value >>> 1) : value >>> 1;
    return value >>> 0;
  });
  let crc = 0xffffffff;
  for (const byte of bytes) crc = (table[(crc ^ byte) & 0xff] ?? 0) ^ (crc >>> 8);
  return (crc ^ 0xffffffff) >>> 0;
}

function chunk(type: string, data: Uint8Array): Buffer {
  const body = Buffer.concat([Buffer.from(type, "latin1"), data]);
  const [size, checksum] = [Buffer.alloc(4), Buffer.alloc(4)];
  size.writeUInt32BE(data.length);
  checksum.writeUInt32BE(crc32(body));
  return Buffer.concat([size, body, checksum]);
}

/** Returns a valid 2 × 2 grayscale PNG. */
function tinyPng(...extraChunks: readonly Buffer[]): Uint8Array {
  const header = Buffer.from([0, 0, 0, 2, 0, 0, 0, 2, 8, 0, 0, 0, 0]);
  const signature = Buffer.from([0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a]);
  const pixels = deflateSync(Buffer.from([0, 10, 20, 0, 30, 40]));
  return new Uint8Array(
    Buffer.concat([
      signature,
      chunk("IHDR", header),
      ...extraChunks,
      chunk("IDAT", pixels),
      chunk("IEND", Buffer.alloc(0)),
    ]),
  );
}

/** Returns each chunk's type and data, and whether its CRC is valid. */
function chunksOf(png: Uint8Array): readonly { type: string; data: Buffer; hasValidCrc: boolean }[] {
  const bytes = Buffer.from(png);
  const chunks = [];
  for (let offset = 8; offset < bytes.length;) {
    const size = bytes.readUInt32BE(offset);
    const body = bytes.subarray(offset + 4, offset + 8 + size);
    chunks.push({
      type: body.toString("latin1", 0, 4),
      data: body.subarray(4),
      hasValidCrc: bytes.readUInt32BE(offset + 8 + size) === crc32(body),
    });
    offset += 12 + size;
  }
  return chunks;
}

const anyText = fc.string({ unit: "grapheme", maxLength: 400 });
const svg =
  '<svg xmlns="http://www.w3.org/2000/svg">\n<title>A &lt;design&gt;</title>\n<rect width="1" height="1"/>\n</svg>';

describe("a design embedded in an SVG", () => {
  test("round-trips, and the SVG stays well-formed", async () => {
    await fc.assert(
      fc.property(anyText, (text) => {
        const withDesign = embedInSvg(svg, text);
        expect(readFromSvg(withDesign)).toBe(text);
        expect(readXml(withDesign).map(({ name }) => name)).toEqual(["svg", "title", "metadata", "plimsoll", "rect"]);
      }),
    );
  });

  test.each([
    ["has no design", svg],
    ["is truncated", embedInSvg(svg, "some text").slice(0, 160)],
    ["has invalid base64", embedInSvg(svg, "some text").replace('"base64">', '"base64">*')],
    ["has invalid UTF-8", embedInSvg(svg, "x").replace(/base64">[^<]*/, 'base64">/////w==')],
  ])("reads as null if the SVG %s", (_, text) => {
    expect(readFromSvg(text)).toBeNull();
  });
});

describe("a design embedded in a PNG", () => {
  test("round-trips in a chunk after the header, and every CRC is valid", async () => {
    await fc.assert(
      fc.property(anyText, (text) => {
        const withDesign = tagPng(tinyPng(), text);
        expect(readFromPng(withDesign)).toBe(text);
        const chunks = chunksOf(withDesign);
        expect(chunks.map(({ type }) => type)).toEqual(["IHDR", "tEXt", "iTXt", "IDAT", "IEND"]);
        expect(chunks.every(({ hasValidCrc }) => hasValidCrc)).toBe(true);
      }),
    );
  });

  test("is a standard iTXt chunk", () => {
    const [, , text] = chunksOf(tagPng(tinyPng(), "Straße 🦉"));
    const keyword = text?.data.subarray(0, text.data.indexOf(0)).toString("latin1") ?? "";
    expect(keyword).toBe("plimsoll-design");
    // The keyword's NUL is followed by the compression flag (1), the zlib method (0), and two empty strings (language
    // tag and translated keyword).
    expect([...(text?.data.subarray(keyword.length, keyword.length + 5) ?? [])]).toEqual([0, 1, 0, 0, 0]);
    expect(inflateSync(text?.data.subarray(keyword.length + 5) ?? Buffer.alloc(0)).toString("utf8")).toBe("Straße 🦉");
  });

  test("is absent unless it's given, and the image is still known as an export", () => {
    const tagged = tagPng(tinyPng(), null);
    expect(readFromPng(tagged)).toBeNull();
    const images = [tagged, Buffer.from(svgRoot({ x: 0, y: 0, width: 9, height: 9 }, "")), tinyPng(), Buffer.from(svg)];
    expect(images.map((bytes) => isExportedImage(bytes.subarray(0, generatorBytes)))).toEqual([
      true,
      true,
      false,
      false,
    ]);
  });

  test("leaves the other chunks unchanged", () => {
    const png = tinyPng();
    const withDesign = tagPng(png, "text");
    const otherChunks = chunksOf(withDesign).filter(({ type }) => type !== "iTXt" && type !== "tEXt");
    expect(otherChunks).toEqual(chunksOf(png));
  });

  test("reads as null, without throwing, if any byte is corrupted or the file is truncated", () => {
    const withDesign = tagPng(tinyPng(), "a design that must not change unnoticed");
    const start = Buffer.from(withDesign).indexOf("iTXt") - 4;
    const size = Buffer.from(withDesign).readUInt32BE(start);
    for (let offset = start; offset < start + 12 + size; offset++) {
      for (const flip of [0x01, 0x80]) {
        const damaged = withDesign.slice();
        damaged[offset] = (damaged[offset] ?? 0) ^ flip;
        expect(readFromPng(damaged), `byte ${offset}`).toBeNull();
      }
    }
    for (let length = 0; length < start + 12 + size; length++) {
      expect(readFromPng(withDesign.subarray(0, length))).toBeNull();
    }
  });

  test("reads as null for unrelated text chunks and non-PNG data", () => {
    expect(readFromPng(tinyPng(chunk("iTXt", Buffer.from("Comment\0\0\0\0\0hello", "latin1"))))).toBeNull();
    expect(readFromPng(tinyPng())).toBeNull();
    expect(readFromPng(new TextEncoder().encode("no picture"))).toBeNull();
    expect(isPng(new Uint8Array())).toBe(false);
    expect(() => tagPng(new Uint8Array([1, 2, 3]), "text")).toThrow("Not a PNG");
  });

  test("is read from a subarray of a larger buffer", () => {
    const withDesign = tagPng(tinyPng(), "text");
    const larger = new Uint8Array(withDesign.length + 100);
    larger.set(withDesign, 50);
    expect(readFromPng(larger.subarray(50, 50 + withDesign.length))).toBe("text");
  });
});

describe("decompress", () => {
  const bomb = deflateSync(Buffer.alloc(200_000_000));

  test("stops soon after the size limit for a decompression bomb", () => {
    const before = process.memoryUsage().arrayBuffers;
    expect(decompress(bomb, 1_000_000)).toBeNull();
    // Memory stays far below the full output of 200 MB, because each 4 kB of input expands by at most about 1,000×.
    expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(40_000_000);
  });

  test("returns the original bytes if they are exactly at the limit", () => {
    const bytes = Uint8Array.from({ length: 100_000 }, (_, index) => (index * index) % 251);
    const compressed = deflateSync(bytes);
    expect(decompress(compressed, 100_000)).toEqual(bytes);
    expect(decompress(compressed, 99_999)).toBeNull();
  });

  test("makes readFromPng return null for a decompression bomb", () => {
    const data = Buffer.concat([Buffer.from("plimsoll-design\0\x01\0\0\0", "latin1"), bomb]);
    expect(readFromPng(tinyPng(chunk("iTXt", data)))).toBeNull();
  });

  test("returns null for truncated data", () => {
    const compressed = deflateSync(Buffer.from("some text that is long enough to be cut"));
    expect(decompress(compressed.subarray(0, compressed.length - 12), 1000)).toBeNull();
    expect(decompress(new Uint8Array(), 1000)).toBeNull();
  });
});
