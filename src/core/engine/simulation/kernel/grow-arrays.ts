import { Doubles, Int32s, List } from "./typed-arrays.ts";

export function growInt32Array(array: Int32s, capacity: i32): Int32s {
  const grown = new Int32s(capacity);
  grown.set(array);
  return grown;
}

export function growFloat64Array(array: Doubles, capacity: i32): Doubles {
  const grown = new Doubles(capacity);
  grown.set(array);
  return grown;
}

/** @param used The number of initialized elements. */
export function growList<T>(array: List<T>, used: i32, capacity: i32): List<T> {
  const grown = new List<T>(capacity);
  for (let index = 0; index < used; index++) grown[index] = array[index]!;
  return grown;
}
