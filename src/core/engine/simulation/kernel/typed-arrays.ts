// Low-level primitives that differ between JavaScript and WebAssembly. `typed-arrays.as` is the WebAssembly version.

export type Int32s = Int32Array<ArrayBuffer>;
export const Int32s = Int32Array;

export type Doubles = Float64Array<ArrayBuffer>;
export const Doubles = Float64Array;

/** A fixed-length array of objects. Each element must be written before it is read. */
export type List<T> = T[];
export const List = Array;

const double = new Float64Array(1);
const halves = new Int32Array(double.buffer);
double[0] = 1;
/**
 * The index of the int32 half of a double that holds the sign and exponent. It depends on the platform's byte order.
 */
export const HIGH_WORD = halves[1] === 0 ? 0 : 1;

/** The values of 2⁻ᵏ for k from −1022 to 1024. A lookup is faster than rewriting the bits of a double. */
const INVERSE_POWERS = Float64Array.from({ length: 2047 }, (_, index) => 2 ** (1022 - index));

/** Returns an integer handle for an object: its list index in JavaScript, or its address in WebAssembly (no lookup). */
export function referenceTo<T>(_object: T, index: i32): i32 {
  return index;
}

export function referred<T>(list: List<T>, reference: i32): T {
  return list[reference]!;
}

/** Prefetches the referenced object into the CPU cache. Has an effect only in WebAssembly. */
export function prefetch(_reference: i32): void {}

export function viewAsDoubles(array: Int32s): Doubles {
  return new Float64Array(array.buffer);
}

export function viewAsInt32(array: Doubles): Int32s {
  return new Int32Array(array.buffer);
}

/** Truncates a number between −2³¹ and 2³¹ to an integer. */
export function wholeOf(value: number): i32 {
  return value | 0;
}

/** Returns the low 32 bits of an integer between −2⁵³ and 2⁵³. */
export function lowBitsOf(value: number): i32 {
  return value | 0;
}

export function unsignedOf(bits: i32): number {
  return bits >>> 0;
}

/** Returns the low 32 bits of the product. */
export function productOf(a: i32, b: i32): i32 {
  return Math.imul(a, b);
}

/** Returns the sign, the exponent, and the top 20 fraction bits of a double. */
export function highWordOf(value: number): i32 {
  double[0] = value;
  return halves[HIGH_WORD]!;
}

export function lowWordOf(value: number): i32 {
  double[0] = value;
  return halves[1 - HIGH_WORD]!;
}

/** Builds a double from its high 32 bits, with the low 32 bits set to 0. */
export function doubleOfHighWord(high: i32): number {
  halves[HIGH_WORD] = high;
  halves[1 - HIGH_WORD] = 0;
  return double[0]!;
}

/** Returns value · 2⁻ᵉˣᵖᵒⁿᵉⁿᵗ, which is exact if the input and the result are normal numbers. */
export function scaledDown(value: number, exponent: i32): number {
  return value * INVERSE_POWERS[exponent + 1022]!;
}
