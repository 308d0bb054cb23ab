import { fromBase64, toBase64Url } from "#src/core/util/base64.ts";
import { concatBytes } from "#src/core/util/concat-bytes.ts";

export type Bytes = Uint8Array<ArrayBuffer>;

const nonceBytes = 12;

export const randomToken = (bits: 128 | 256): string => toBase64Url(crypto.getRandomValues(new Uint8Array(bits / 8)));

export const utf8 = (text: string): Bytes => new TextEncoder().encode(text);

/** Derives an ID from a secret. Must match the relay's implementation. */
export async function idOfSecret(secret: string): Promise<string> {
  return toBase64Url(new Uint8Array(await crypto.subtle.digest("SHA-256", utf8(secret)), 0, 16));
}

/**
 * AES-GCM with a 256-bit key. `context` is additional authenticated data: it isn't sent, and it must match to decrypt.
 */
export interface Cipher {
  encrypt(plaintext: Bytes, context: string): Promise<Bytes>;
  /** Returns null if the key or context is wrong or the ciphertext was modified. */
  decrypt(ciphertext: Uint8Array, context: string): Promise<Bytes | null>;
}

/** `keyText` is 43 base64url characters. */
export function createCipher(keyText: string): Cipher {
  const raw = fromBase64(keyText, { alphabet: "base64url" }) ?? new Uint8Array();
  const key = crypto.subtle.importKey("raw", raw, "AES-GCM", false, ["encrypt", "decrypt"]);
  const gcmParams = (iv: Bytes, context: string) => ({ name: "AES-GCM", iv, additionalData: utf8(context) });
  return {
    async encrypt(plaintext, context) {
      const nonce = crypto.getRandomValues(new Uint8Array(nonceBytes));
      return concatBytes([
        nonce,
        new Uint8Array(await crypto.subtle.encrypt(gcmParams(nonce, context), await key, plaintext)),
      ]);
    },
    async decrypt(ciphertext, context) {
      const [nonce, rest] = [ciphertext.slice(0, nonceBytes), ciphertext.slice(nonceBytes)];
      try {
        return new Uint8Array(await crypto.subtle.decrypt(gcmParams(nonce, context), await key, rest));
      } catch {
        return null;
      }
    },
  };
}
