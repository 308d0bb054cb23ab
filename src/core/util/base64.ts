/** Returns null if the text isn't valid Base64. Whitespace is ignored, and padding is optional by default. */
export function fromBase64(...args: Parameters<typeof Uint8Array.fromBase64>): Uint8Array<ArrayBuffer> | null {
  try {
    return Uint8Array.fromBase64(...args);
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    // On the recovery page, an outdated browser lacks the method. A backup must then fail instead of omitting images.
    throw error;
  }
}

/** Returns the URL-safe form, without padding. */
export const toBase64Url = (bytes: Uint8Array): string => bytes.toBase64({ alphabet: "base64url", omitPadding: true });
