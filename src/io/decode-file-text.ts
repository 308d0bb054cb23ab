import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { editableFiles } from "./embedded-design.ts";

export interface FileText {
  readonly text: string;
  /** Names the detected encoding if the file doesn't declare it. */
  readonly note: string | null;
}

interface UnreadableText {
  readonly message: string;
  readonly expected: string;
}

type Decoder = (bytes: Uint8Array) => string;

const utf8: Decoder = (bytes) => new TextDecoder("utf-8", { fatal: true }).decode(bytes);

/**
 * Creates a UTF-16 or UTF-32 decoder for code units of `size` bytes. Not every platform has built-in decoders for them.
 */
function createWideDecoder(size: 2 | 4, isLittleEndian: boolean): Decoder {
  return (bytes) => {
    if (bytes.length % size !== 0) throw new RangeError("The last character is truncated");
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    return buildString(bytes.length / size, (index) =>
      size === 2 ? view.getUint16(2 * index, isLittleEndian) : view.getUint32(4 * index, isLittleEndian),
    );
  };
}

/**
 * Builds a string from character codes in chunks. One string per character would use many times the memory of a large
 * file.
 */
function buildString(length: number, codeAt: (index: number) => number): string {
  const chunkSize = 4096;
  let text = "";
  for (let start = 0; start < length; start += chunkSize) {
    const codes = Array.from({ length: Math.min(chunkSize, length - start) }, (_, index) => codeAt(start + index));
    text += codes.some((code) => code > 0xffff) ? String.fromCodePoint(...codes) : String.fromCharCode(...codes);
  }
  return text;
}

/** Byte order marks. Longer marks are listed first, because the UTF-32LE mark starts with the UTF-16LE mark. */
const byteOrderMarks: readonly (readonly [mark: readonly number[], decode: Decoder])[] = [
  [[0x00, 0x00, 0xfe, 0xff], createWideDecoder(4, false)],
  [[0xff, 0xfe, 0x00, 0x00], createWideDecoder(4, true)],
  [[0xfe, 0xff], createWideDecoder(2, false)],
  [[0xff, 0xfe], createWideDecoder(2, true)],
  [[0xef, 0xbb, 0xbf], utf8],
];

/**
 * Design and diagram files start with ASCII, so the pattern of zero bytes identifies the encoding (RFC 4627, section
 * 3).
 */
const zeroBytePatterns: readonly (readonly [pattern: string, name: string, decode: Decoder])[] = [
  ["000x", "UTF-32", createWideDecoder(4, false)],
  ["x000", "UTF-32", createWideDecoder(4, true)],
  ["0x0x", "UTF-16", createWideDecoder(2, false)],
  ["x0x0", "UTF-16", createWideDecoder(2, true)],
];

/** Decodes a file by its byte order mark. Without a mark, detects the encoding from the bytes. */
export function decodeFileText(bytes: Uint8Array): Result<FileText, UnreadableText> {
  const marked = byteOrderMarks.find(([mark]) => mark.every((byte, index) => bytes[index] === byte));
  const pattern = [...bytes.slice(0, 4)].map((byte) => (byte === 0 ? "0" : "x")).join("");
  const detected = zeroBytePatterns.find(([zeroBytes]) => zeroBytes === pattern);
  const decode = marked?.[1] ?? detected?.[2] ?? utf8;
  const text = tryDecode(decode, bytes);
  if (text !== null && !text.includes("\0")) {
    const note =
      marked === undefined && detected !== undefined
        ? `The file doesn't declare an encoding. It was read as ${detected[1]}.`
        : null;
    return succeed({ text: text.replace(/^\ufeff/, ""), note });
  }
  return marked === undefined && detected === undefined ? decodeWindows1252(bytes) : fail(notTextError);
}

function tryDecode(decode: Decoder, bytes: Uint8Array): string | null {
  try {
    return decode(bytes);
  } catch {
    return null;
  }
}

const notTextError: UnreadableText = {
  message: "isn't a text file.",
  expected: editableFiles,
};

/** Non-ASCII characters that are common in Western European languages. */
const westernChars = "äöüÄÖÜßàâáåãæçèéêëìíîïñòóôõøœùúûÿÀÂÁÅÃÆÇÈÉÊËÍÎÑÓÔÕØŒÚÛ¿¡€£§°«»„“”‘’–—…·×²³µ";
/** Matches one Western European character, or two next to an ASCII letter, as in "größer". */
const westernRun = new RegExp(
  `^(?:[A-Za-z]?[${westernChars}][A-Za-z]?|[A-Za-z][${westernChars}]{2}[A-Za-z]?|[${westernChars}]{2}[A-Za-z])$`,
);

/** Windows-1252 characters 0x80 to 0x9F, where it differs from Latin-1. Spaces mark undefined codes. */
const windows1252Chars = "€ ‚ƒ„…†‡ˆ‰Š‹Œ Ž  ‘’“”•–—˜™š›œ žŸ";

const windows1252: Decoder = (bytes) =>
  buildString(bytes.length, (index) => {
    const byte = bytes[index] ?? 0;
    return byte >= 0x80 && byte < 0xa0 ? windows1252Chars.charCodeAt(byte - 0x80) : byte;
  });

/**
 * The fallback for text that has no byte order mark and isn't UTF-8. The text is probably Windows-1252 if its non-ASCII
 * letters appear singly ("Köln"), because other legacy code pages produce pairs or runs.
 */
function decodeWindows1252(bytes: Uint8Array): Result<FileText, UnreadableText> {
  if (bytes.some((byte) => byte < 0x20 && byte !== 0x09 && byte !== 0x0a && byte !== 0x0d)) return fail(notTextError);
  const text = windows1252(bytes);
  const runs = text.match(/[A-Za-z]?[\u0080-\uffff]+[A-Za-z]?/g) ?? [];
  const isWestern = runs.every((run) => westernRun.test(run));
  const line = text.slice(0, text.search(/[\u0080-\uffff]/)).split("\n").length;
  if (!isWestern) {
    return fail({
      message: `has characters on line ${line} that aren't valid Unicode.`,
      expected: "a file saved with UTF-8 encoding",
    });
  }
  const example = /[\w\u0080-\uffff]*[\u0080-\uffff][\w\u0080-\uffff]*/.exec(text)?.[0].slice(0, 40) ?? "";
  const note = `The file isn't UTF-8, so it was read as Windows-1252 (Latin-1). If “${example}” on line ${line} looks wrong, save the file as UTF-8.`;
  return succeed({ text, note });
}
