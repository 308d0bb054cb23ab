const alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

/** Encodes bytes as padded Base64 (RFC 4648). */
export function toBase64(bytes: Uint8Array): string {
  let text = "";
  for (let index = 0; index < bytes.length; index += 3) {
    const [first = 0, second = 0, third = 0] = bytes.subarray(index, index + 3);
    const remaining = bytes.length - index;
    text += alphabet.charAt(first >> 2) + alphabet.charAt(((first & 3) << 4) | (second >> 4));
    text += remaining > 1 ? alphabet.charAt(((second & 15) << 2) | (third >> 6)) : "=";
    text += remaining > 2 ? alphabet.charAt(third & 63) : "=";
  }
  return text;
}

/** Returns null if the text isn't valid Base64. */
export function fromBase64(text: string): Uint8Array | null {
  if (!/^[A-Za-z0-9+/]*={0,2}$/.test(text) || text.length % 4 !== 0) return null;
  const padding = text.endsWith("==") ? 2 : text.endsWith("=") ? 1 : 0;
  const bytes = new Uint8Array((text.length / 4) * 3 - padding);
  let offsetInBytes = 0;
  for (let index = 0; index < text.length; index += 4) {
    const code = (offset: number): number => Math.max(0, alphabet.indexOf(text.charAt(index + offset)));
    const bits = (code(0) << 18) | (code(1) << 12) | (code(2) << 6) | code(3);
    for (const shift of [16, 8, 0]) if (offsetInBytes < bytes.length) bytes[offsetInBytes++] = (bits >> shift) & 255;
  }
  return bytes;
}

/** Returns the URL-safe form, without padding. */
export function toBase64Url(bytes: Uint8Array): string {
  return toBase64(bytes).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}
