/** Returns null if the text isn't valid Base64. Whitespace is ignored, and padding is optional by default. */
export function fromBase64(...args: Parameters<typeof Uint8Array.fromBase64>): Uint8Array<ArrayBuffer> | null {
  try {
    return Uint8Array.fromBase64(...args);
  } catch {
    return null;
  }
}

/** Returns the URL-safe form, without padding. */
export const toBase64Url = (bytes: Uint8Array): string => bytes.toBase64({ alphabet: "base64url", omitPadding: true });
