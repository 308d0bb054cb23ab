import { rotateLeft } from "#src/core/util/random.ts";

/**
 * Identifies an independent random number sequence (stream). Each stream depends only on its key, so adding a stream
 * doesn't change the others. Two variants of a design therefore get the same random numbers, which reduces noise when
 * they are compared.
 */
export interface StreamKey {
  /** An integer between −2⁵³ and 2⁵³. */
  readonly seed: number;
  /** The zero-based replication index. */
  readonly replication: number;
  /** The ID of the node, edge, or journey that uses the stream. */
  readonly owner: string;
  /** The quantity being sampled, such as "service time". */
  readonly purpose: string;
}

/**
 * Odd multipliers for the hash's four 32-bit lanes, from MurmurHash3 (A. Appleby, 2011) and Hash Prospector (C.
 * Wellons, 2018).
 */
const MULTIPLIERS = [0x85ebca6b, 0xc2b2ae35, 0x7feb352d, 0x846ca68b] as const;
const STARTS = [0x243f6a88, 0x85a308d3, 0x13198a2e, 0x03707344] as const;

/**
 * Hashes a key into the generator's 128-bit initial state. Four 32-bit multiply-shift hashes (lanes) are mixed at the
 * end. Among n streams of m numbers each, the probability that any two overlap is below n²·m/2¹²⁸.
 */
export function streamState({ seed, replication, owner, purpose }: StreamKey): Int32Array<ArrayBuffer> {
  if (!Number.isSafeInteger(seed)) throw new RangeError(`RandomStream: the seed must be an integer, got ${seed}`);
  const lanes = Int32Array.from(STARTS);
  const absorb = (bits: number): void => {
    for (let lane = 0; lane < 4; lane++) {
      const mixed = Math.imul((lanes[lane] ?? 0) ^ bits, MULTIPLIERS[lane] ?? 1);
      lanes[lane] = mixed ^ (mixed >>> 15);
    }
  };
  const absorbText = (text: string): void => {
    // The length prefix distinguishes "ab" + "c" from "a" + "bc".
    absorb(text.length);
    for (let index = 0; index < text.length; index++) absorb(text.charCodeAt(index));
  };
  absorb(seed | 0);
  absorb(Math.floor(seed / 2 ** 32) | 0);
  absorb(replication);
  absorbText(owner);
  absorbText(purpose);
  // Two mixing rounds make each 32-bit word of the hash depend on all four.
  for (let step = 0; step < 8; step++) {
    const lane = step % 4;
    const other = lanes[(lane + 3) % 4] ?? 0;
    let bits = Math.imul((lanes[lane] ?? 0) + rotateLeft(other, 13), MULTIPLIERS[lane] ?? 1);
    bits = Math.imul(bits ^ (bits >>> 16), 0x27d4eb2d);
    lanes[lane] = bits ^ (bits >>> 15);
  }
  // An all-zero state would make the generator return 0 forever.
  if (lanes.every((bits) => bits === 0)) lanes[0] = 1;
  return lanes;
}
