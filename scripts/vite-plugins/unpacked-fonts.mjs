import { readFileSync } from "node:fs";
import { brotliCompressSync } from "node:zlib";
import { writeWoff } from "../../src/io/font/write-woff.ts";

/**
 * Decodes the Inter fonts at build time, because they ship as WOFF2. The PDF compiler reads TrueType, and the exports'
 * font subsetter reads WOFF.
 * @param {boolean} [isCompressed] stores all TrueType fonts with Brotli, which is slow but makes the package smaller
 * @returns {import("vite").Plugin}
 */
export function unpackedFonts(isCompressed = false) {
  return {
    name: "plimsoll-unpacked-fonts",
    enforce: "pre",
    load: {
      filter: { id: /\/(?:(?:inter-ui|@fontsource\/inter)\/.*\.woff2|dejavu-fonts-ttf\/.*\.ttf)\?inline$/ },
      async handler(id) {
        const file = readFileSync(id.replace("?inline", ""));
        const font = id.includes(".woff2") ? await decodeWoff2(file) : file;
        const toTrueTypeModule = isCompressed ? toCompressedModule : toModule;
        const code = id.includes("/@fontsource/") ? toWoffModule(font) : toTrueTypeModule(font);
        return { code, map: null, moduleType: "js" };
      },
    },
  };
}

const urlPrefix = "data:font/ttf;base64,";

function toModule(/** @type {Buffer} */ font) {
  return `export default "${urlPrefix}${font.toString("base64")}";`;
}

function toWoffModule(/** @type {Buffer} */ font) {
  const tables = readTables(font);
  // The subsetter doesn't use kerning or alternate glyphs.
  for (const tag of ["GDEF", "GPOS", "GSUB", "STAT"]) tables.delete(tag);
  const woff = Buffer.from(writeWoff(tables));
  return `export default "data:font/woff;base64,${woff.toString("base64")}";`;
}

/** Reads the table directory of a TrueType font, which follows a 12-byte header. */
function readTables(/** @type {Buffer} */ font) {
  /** @type {Map<string, Uint8Array>} */
  const tables = new Map();
  for (let index = 0; index < font.readUInt16BE(4); index++) {
    const entry = 12 + 16 * index;
    const tag = font.toString("latin1", entry, entry + 4);
    const start = font.readUInt32BE(entry + 8);
    tables.set(tag, font.subarray(start, start + font.readUInt32BE(entry + 12)));
  }
  return tables;
}

function toCompressedModule(/** @type {Buffer} */ font) {
  return `import { brotliDecompressSync } from "node:zlib";
    const compressed = Buffer.from("${brotliCompressSync(font).toString("base64")}", "base64");
    export default "${urlPrefix}" + brotliDecompressSync(compressed).toString("base64");`;
}

/** @type {Promise<unknown>} */
let previousDecode = Promise.resolve();

/** @param {Buffer} woff2 */
async function decodeWoff2(woff2) {
  // @ts-expect-error The package has no types.
  const { default: decompress } = await import("wawoff2/decompress.js");
  // The result is a view of the decoder's memory, which the next font overwrites.
  const font = previousDecode.then(async () => Buffer.from(await decompress(woff2)));
  previousDecode = font;
  return font;
}
