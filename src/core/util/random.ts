/** A pseudorandom number generator that gives the same sequence for a seed on every machine. */
export interface Random {
  /** Returns a uniform number in [0, 1) with 32 random bits. */
  next(): number;
  /** Returns a uniform integer from 0 to `count` − 1. `count` must be at least 1. */
  below(count: number): number;
}

/**
 * Implements xoshiro128** (D. Blackman, S. Vigna, "Scrambled linear pseudorandom number generators", ACM TOMS 47,
 * 2021), seeded with SplitMix32. Only the low 32 bits of the integer seed are used.
 */
export function seededRandom(seed: number): Random {
  let mixed = seed | 0;
  const mix = (): number => {
    mixed = (mixed + 0x9e3779b9) | 0;
    let bits = Math.imul(mixed ^ (mixed >>> 16), 0x85ebca6b);
    bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
    return bits ^ (bits >>> 16);
  };
  let [a, b, c, d] = [mix(), mix(), mix(), mix()];
  const next = (): number => {
    const result = Math.imul(rotateLeft(Math.imul(b, 5), 7), 9) >>> 0;
    const shifted = b << 9;
    c ^= a;
    d ^= b;
    b ^= c;
    a ^= d;
    c ^= shifted;
    d = rotateLeft(d, 11);
    return result / 2 ** 32;
  };
  return { next, below: (count) => Math.floor(next() * count) };
}

export function rotateLeft(bits: number, by: number): number {
  return (bits << by) | (bits >>> (32 - by));
}
