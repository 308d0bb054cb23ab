import { constants, inflateRawSync, inflateSync } from "node:zlib";
import { readPdf } from "#tests/slow/read-pdf.ts";

const linkPayload = /#(?:\/[\w/]*\/)?d1\.([\w-]+)/g;
const base64Run = /[A-Za-z\d+/]{40,}={0,2}/g;
const pdfStream = /stream\r?\n(.*?)endstream/gs;
const pdfHexString = /<([\dA-Fa-f]{14,})>/g;

const isPng = (bytes: Buffer): boolean => bytes.toString("latin1", 1, 4) === "PNG";
export const isPdf = (bytes: Buffer): boolean => bytes.toString("latin1", 0, 4) === "%PDF";

/** Returns nothing if the bytes aren't zlib data. */
function inflate(bytes: Buffer): Buffer[] {
  try {
    return [inflateSync(bytes, { finishFlush: constants.Z_SYNC_FLUSH })];
  } catch {
    return [];
  }
}

/** Inflates the chunks other than the pixels, wherever their compressed data starts. */
function inflatePngChunks(png: Buffer): Buffer[] {
  const inflated: Buffer[] = [];
  for (let offset = 8; offset + 12 <= png.length; offset += 12 + png.readUInt32BE(offset)) {
    const type = png.toString("latin1", offset + 4, offset + 8);
    if (type === "IEND") break;
    if (type === "IDAT") continue;
    const data = png.subarray(offset + 8, offset + 8 + png.readUInt32BE(offset));
    // In every type of chunk, a zero byte precedes the compressed data.
    for (const [index, byte] of data.entries()) {
      if (byte === 0) inflated.push(...inflate(data.subarray(index + 1)));
    }
  }
  return inflated;
}

export async function pdfAttachments(bytes: Buffer): Promise<Buffer[]> {
  const { pdf } = await readPdf(bytes);
  const names = [...((await pdf.getAttachments())?.keys() ?? [])];
  const contents = await Promise.all(names.map((name) => pdf.getAttachmentContent(name)));
  return contents.map((content) => Buffer.from(content ?? []));
}

const groupsOf = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map(([, group = ""]) => group);

export const linkedFiles = (text: string): Buffer[] =>
  groupsOf(text, linkPayload).map((payload) => inflateRawSync(Buffer.from(payload, "base64url")));

async function unpackPdf(bytes: Buffer, text: string): Promise<Buffer[]> {
  // A page's stream has glyph numbers, so only a PDF reader gets its text.
  const { pages } = await readPdf(bytes);
  const streams = groupsOf(text, pdfStream).flatMap((stream) => inflate(Buffer.from(stream, "latin1")));
  return [Buffer.from(pages.join("\n")), ...streams, ...(await pdfAttachments(bytes))];
}

/** Returns all the text that a recipient can extract from a file, through every layer of encoding. */
export async function decodeBytes(bytes: Buffer): Promise<string> {
  const text = bytes.toString("latin1");
  const layers = [
    ...(isPng(bytes) ? inflatePngChunks(bytes) : []),
    ...(isPdf(bytes) ? await unpackPdf(bytes, text) : []),
    ...linkedFiles(text),
    ...groupsOf(text, pdfHexString).map((digits) => Buffer.from(digits, "hex")),
    ...(text.match(base64Run) ?? []).map((run) => Buffer.from(run, "base64")),
  ];
  // Without its zero bytes, UTF-16 reads as ASCII.
  const plain = text.replaceAll("\0", "");
  return [plain, ...(await Promise.all(layers.map(decodeBytes)))].join("|");
}
