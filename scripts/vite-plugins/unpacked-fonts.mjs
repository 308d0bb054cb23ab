import { readFileSync } from "node:fs";
import { brotliCompressSync, constants } from "node:zlib";
import { stripFontHints } from "../lib/strip-font-hints.mjs";

/**
 * Decodes the Inter fonts at build time, because they ship as WOFF2, which the PDF compiler can't read. To keep the npm
 * package small, strips the hinting from DejaVu Sans, and compresses all CLI fonts with Brotli.
 * @param {number} [quality] The Brotli quality. 11 is smallest, but takes seconds.
 * @returns {import("vite").Plugin}
 */
export function unpackedFonts(quality = 9) {
  return {
    name: "plimsoll-unpacked-fonts",
    enforce: "pre",
    load: {
      filter: { id: /\/(?:inter-ui\/.*\.woff2|dejavu-fonts-ttf\/.*\.ttf)\?inline$/ },
      async handler(id) {
        const file = readFileSync(id.replace("?inline", ""));
        const font = id.endsWith(".ttf?inline") ? stripFontHints(file) : await decodeWoff2(file);
        const compressed = brotliCompressSync(font, { params: { [constants.BROTLI_PARAM_QUALITY]: quality } });
        return { code: `export default "${compressed.toString("base64")}";`, map: null, moduleType: "js" };
      },
    },
  };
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
