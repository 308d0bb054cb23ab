import { fromBase64 } from "#src/core/util/base64.ts";

/** Image formats that all browsers and image viewers support. */
export const imageTypes = ["image/jpeg", "image/png"] as const;

/** An embedded image. Several annotations can share one. */
export interface DesignImage {
  readonly id: string;
  readonly type: (typeof imageTypes)[number];
  /** Width and height are in pixels. */
  readonly width: number;
  readonly height: number;
  /** The base64-encoded image file. */
  readonly data: string;
}

type ImageHeader = Pick<DesignImage, "type" | "width" | "height">;

/**
 * Reads the type and dimensions of a base64-encoded JPEG or PNG, decoding only the header. Returns null for other
 * formats or invalid base64.
 */
export function readImageHeader(data: string): ImageHeader | null {
  if (!isBase64(data)) return null;
  const start = bytesAt(data, 0, 24);
  return pngHeader(start) ?? (start[0] === 0xff && start[1] === 0xd8 ? jpegHeader(data) : null);
}

function isBase64(text: string): boolean {
  return text.length > 0 && text.length % 4 === 0 && /^[A-Za-z0-9+/]+={0,2}$/.test(text);
}

const pngPrefix = [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a, 0, 0, 0, 13, 0x49, 0x48, 0x44, 0x52];

/**
 * A PNG starts with its signature and an IHDR chunk with the width and height (W3C Portable Network Graphics, sections
 * 5.2 and 11.2.1).
 */
function pngHeader(start: readonly number[]): ImageHeader | null {
  if (pngPrefix.some((byte, index) => start[index] !== byte)) return null;
  return toHeader("image/png", readBigEndian(start.slice(16, 20)), readBigEndian(start.slice(20, 24)));
}

/** Markers C0 to CF start a frame, except C4 (Huffman tables), C8 (reserved), and CC (arithmetic conditioning). */
const nonFrameMarkers: ReadonlySet<number> = new Set([0xc4, 0xc8, 0xcc]);
const maxSegments = 200;

/** Skips length-prefixed JPEG segments until the frame header (ITU-T T.81, sections B.1 and B.2). */
function jpegHeader(data: string): ImageHeader | null {
  let at = 2;
  for (let segment = 0; segment < maxSegments; segment += 1) {
    const [prefix, marker = 0, ...rest] = bytesAt(data, at, 9);
    if (prefix !== 0xff || rest.length < 7) return null;
    if (marker >= 0xc0 && marker <= 0xcf && !nonFrameMarkers.has(marker)) {
      return toHeader("image/jpeg", readBigEndian(rest.slice(5, 7)), readBigEndian(rest.slice(3, 5)));
    }
    // Any marker may be preceded by fill bytes.
    if (marker === 0xff) at += 1;
    else at += 2 + Math.max(2, readBigEndian(rest.slice(0, 2)));
  }
  return null;
}

function toHeader(type: DesignImage["type"], width: number, height: number): ImageHeader | null {
  return width > 0 && height > 0 ? { type, width, height } : null;
}

const readBigEndian = (bytes: readonly number[]): number => bytes.reduce((sum, byte) => sum * 256 + byte, 0);

/**
 * Decodes a byte range from base64, where four characters encode three bytes. Returns fewer bytes if the data ends
 * early.
 */
function bytesAt(data: string, from: number, count: number): readonly number[] {
  const first = Math.floor(from / 3);
  const chars = data.slice(first * 4, Math.ceil((from + count) / 3) * 4);
  return [...(fromBase64(chars) ?? [])].slice(from - first * 3, from - first * 3 + count);
}
