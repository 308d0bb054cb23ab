import { concatBytes } from "#src/core/util/concat-bytes.ts";
import { parseJsonOrNull } from "#src/core/util/parse-json.ts";
import { type Bytes, type Cipher, utf8 } from "./cipher.ts";

/*
 * A batch is one or more messages, each a line of JSON: `[channel, message]`. Batches are sent as encrypted chunks.
 * Each chunk's header has a per-sender sequence number and the number of chunks before and after it in the batch.
 */

/** Half of the relay's 1 MiB message limit. Three chunks (1.5 MiB) fit within its 2 MiB/s limit. */
export const chunkBytes = 2 ** 19;
export const maxChunks = 64;
const headerBytes = 8;

interface RoomCiphers {
  readonly outer: Cipher;
  readonly inner: Cipher | null;
}

/** Returns a function that splits one sender's batches into unencrypted chunks. */
export function createPacker(): (lines: readonly Bytes[]) => Bytes[] {
  let sequence = 0;
  return (lines) => {
    const payload = concatBytes(lines);
    const count = Math.ceil(payload.length / chunkBytes);
    return Array.from({ length: count }, (_, index) => {
      const header = new DataView(new ArrayBuffer(headerBytes));
      header.setUint32(0, ++sequence);
      header.setUint16(4, index);
      header.setUint16(6, count - 1 - index);
      return concatBytes([
        new Uint8Array(header.buffer),
        payload.subarray(index * chunkBytes, (index + 1) * chunkBytes),
      ]);
    });
  };
}

export const encodeMessage = (channel: string, message: unknown): Bytes =>
  utf8(`${JSON.stringify([channel, message])}\n`);

export interface DecodedMessage {
  readonly channel: string;
  readonly data: unknown;
  readonly isInner: boolean;
}

/** Reassembles one sender's batches. Drops chunks that fail to decrypt, replayed chunks, and incomplete batches. */
export function createUnpacker({ outer, inner }: RoomCiphers, context: string) {
  let last = { number: 0, isInner: false };
  let chunks: Uint8Array[] = [];
  return {
    /** Discards the buffered chunks of an incomplete batch. */
    forget(): void {
      chunks = [];
    },
    async take(ciphertext: Uint8Array): Promise<readonly DecodedMessage[]> {
      const outerPlaintext = await outer.decrypt(ciphertext, context);
      const plaintext = outerPlaintext ?? (await inner?.decrypt(ciphertext, context)) ?? null;
      if (plaintext === null || plaintext.length < headerBytes) return [];
      const header = new DataView(plaintext.buffer);
      const [sequence, before, after, isInner] = [
        header.getUint32(0),
        header.getUint16(4),
        header.getUint16(6),
        outerPlaintext === null,
      ];
      if (sequence <= last.number) return [];
      const isContinuation = sequence === last.number + 1 && isInner === last.isInner && before === chunks.length;
      last = { number: sequence, isInner };
      if (!isContinuation) chunks = [];
      if (before !== chunks.length || before + after >= maxChunks) return [];
      chunks.push(plaintext.subarray(headerBytes));
      if (after > 0) return [];
      const lines = new TextDecoder().decode(concatBytes(chunks.splice(0))).split("\n");
      return lines.flatMap((line) => decodeLine(line, isInner));
    },
  };
}

function decodeLine(line: string, isInner: boolean): DecodedMessage[] {
  const value = line === "" ? null : parseJsonOrNull(line);
  return Array.isArray(value) && typeof value[0] === "string" ? [{ channel: value[0], data: value[1], isInner }] : [];
}
