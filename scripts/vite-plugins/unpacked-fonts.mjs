import { readFileSync } from "node:fs";

/**
 * Decodes the Inter fonts at build time, because they ship as WOFF2, which the PDF compiler can't read.
 * @returns {import("vite").Plugin}
 */
export function unpackedFonts() {
  return {
    name: "plimsoll-unpacked-fonts",
    enforce: "pre",
    load: {
      filter: { id: /\/inter-ui\/.*\.woff2\?inline$/ },
      async handler(id) {
        const font = await decodeWoff2(readFileSync(id.replace("?inline", "")));
        return {
          code: `export default "data:font/ttf;base64,${font.toString("base64")}";`,
          map: null,
          moduleType: "js",
        };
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
