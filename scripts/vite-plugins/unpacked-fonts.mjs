import { readFileSync } from "node:fs";
import { brotliCompressSync, constants } from "node:zlib";

/**
 * The whole faces of Inter come as WOFF2, which the compiler of PDF does not read: they are unpacked when they are built in. All fonts of
 * the command line are then compressed with Brotli, since the package cannot compress them once they are base64.
 *
 * @returns {import("vite").Plugin}
 */
export function unpackedFonts() {
  return {
    name: "plimsoll-unpacked-fonts",
    enforce: "pre",
    load: {
      filter: { id: /\/(?:inter-ui\/.*\.woff2|dejavu-fonts-ttf\/.*\.ttf)\?inline$/ },
      async handler(id) {
        const file = readFileSync(id.replace("?inline", ""));
        const font = id.endsWith(".ttf?inline") ? file : await unpacked(file);
        const small = brotliCompressSync(font, { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } });
        return { code: `export default "${small.toString("base64")}";`, map: null, moduleType: "js" };
      },
    },
  };
}

/** @type {Promise<unknown>} */
let last = Promise.resolve();

/** @param {Buffer} woff2 */
async function unpacked(woff2) {
  // @ts-expect-error The package has no types.
  const { default: decompress } = await import("wawoff2/decompress.js");
  // What it gives is a view of its own memory, which the next font overwrites.
  const font = last.then(async () => Buffer.from(await decompress(woff2)));
  last = font;
  return font;
}
