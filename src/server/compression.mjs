import { promisify } from "node:util";
import { brotliCompress, constants, gzip } from "node:zlib";

/** Responses below this size aren't compressed, because they already fit in one packet. */
const MIN_BYTES = 1000;

/** Content types to compress. Fonts and most image formats are already compressed. */
const COMPRESSIBLE = /^(?:text\/|application\/(?:json|manifest\+json|wasm)|image\/(?:svg\+xml|x-icon))/;

/** @typedef {"br" | "gzip"} Encoding */

/** @type {Readonly<Record<Encoding, (body: Buffer) => Promise<Buffer>>>} */
const compress = {
  // Brotli quality 9 is 20× faster than the maximum quality, and its output is 10% larger.
  br: (body) => promisify(brotliCompress)(body, { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } }),
  gzip: (body) => promisify(gzip)(body),
};

/**
 * Caches compressed bodies, so each file is compressed only on its first request.
 * @type {WeakMap<Buffer, Map<Encoding, Promise<Buffer>>>}
 */
const cache = new WeakMap();

/**
 * Returns the content encoding for a response, or null to send it uncompressed.
 *
 * @param {string | string[] | undefined} accepted The `Accept-Encoding` header.
 * @param {string} type The content type.
 * @param {Buffer} body
 * @returns {Encoding | null}
 */
export function chooseEncoding(accepted, type, body) {
  if (body.length < MIN_BYTES || !COMPRESSIBLE.test(type)) return null;
  const offers = String(accepted ?? "")
    .toLowerCase()
    .split(",")
    .map((offer) => offer.split(";").map((token) => token.trim()));
  const accepts = (/** @type {Encoding} */ encoding) =>
    offers.some(([name, weight = "q=1"]) => name === encoding && !/^q=0(?:\.0*)?$/.test(weight));
  return accepts("br") ? "br" : accepts("gzip") ? "gzip" : null;
}

/**
 * @param {Buffer} body
 * @param {Encoding} encoding
 * @returns {Promise<Buffer>}
 */
export function compressCached(body, encoding) {
  const byEncoding = cache.get(body) ?? new Map();
  cache.set(body, byEncoding);
  const result = byEncoding.get(encoding) ?? compress[encoding](body);
  byEncoding.set(encoding, result);
  return result;
}
