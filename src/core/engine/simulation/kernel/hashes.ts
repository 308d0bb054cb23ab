import { highWordOf, lowBitsOf, lowWordOf, productOf, unsignedOf, wholeOf } from "./typed-arrays.ts";

// These are the signed int32 forms of 0x9e3779b9 (2³² divided by the golden ratio) and of the MurmurHash3 finalizer
// multipliers 0x85ebca6b and 0xc2b2ae35.
const GOLDEN = -1_640_531_527;
const FIRST_MULTIPLIER = -2_048_144_789;
const SECOND_MULTIPLIER = -1_028_477_387;
const TWO_TO_32: number = 4_294_967_296;

/** Hashes an integer key from 0 to 2⁵³ with the MurmurHash3 finalizer (A. Appleby, 2011). */
export function hashOf(key: number): i32 {
  return murmurFinalize(lowBitsOf(key) ^ productOf(wholeOf(Math.floor(key / TWO_TO_32)), GOLDEN));
}

/** Derives a different hash for each row of a count-min sketch from one base hash. */
export function hashOfRow(hash: i32, row: i32): i32 {
  return murmurFinalize(hash + productOf(row, GOLDEN));
}

/**
 * Hashes a double to a deterministic, uniformly distributed number in [0, 1).
 * @param salt An integer. Different salts give different results for the same value.
 */
export function hashedUniform(value: number, salt: i32): number {
  const salted = productOf(salt, GOLDEN);
  const sum = murmurFinalize(lowWordOf(value) ^ salted) + murmurFinalize(highWordOf(value) ^ salted);
  return unsignedOf(murmurFinalize(sum)) / TWO_TO_32;
}

function murmurFinalize(bits: i32): i32 {
  let mixed = productOf(bits ^ (bits >>> 16), FIRST_MULTIPLIER);
  mixed = productOf(mixed ^ (mixed >>> 13), SECOND_MULTIPLIER);
  return mixed ^ (mixed >>> 16);
}
