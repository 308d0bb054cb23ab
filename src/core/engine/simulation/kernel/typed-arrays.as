// The WebAssembly implementation of `typed-arrays.ts`. Assertions run only in the test build.
import { type OBJECT, TOTAL_OVERHEAD } from "rt/common";

@final
export class Int32s {
  @inline constructor(length: i32) {
    const row = __new((<usize>length) << 2, idof<Int32s>());
    memory.fill(row, 0, (<usize>length) << 2);
    return changetype<Int32s>(row);
  }
  @inline get length(): i32 {
    return changetype<OBJECT>(changetype<usize>(this) - TOTAL_OVERHEAD).rtSize >>> 2;
  }
  @inline @operator("[]") private __get(index: i32): i32 {
    if (!ASC_NO_ASSERT) assert(<u32>index < <u32>this.length, "Read index out of bounds");
    return load<i32>(changetype<usize>(this) + ((<usize>index) << 2));
  }
  @inline @operator("[]=") private __set(index: i32, value: i32): void {
    if (!ASC_NO_ASSERT) assert(<u32>index < <u32>this.length, "Write index out of bounds");
    store<i32>(changetype<usize>(this) + ((<usize>index) << 2), value);
  }
  set(other: Int32s): void {
    if (!ASC_NO_ASSERT) assert(other.length <= this.length, "Source array is longer than the destination");
    memory.copy(changetype<usize>(this), changetype<usize>(other), (<usize>other.length) << 2);
  }
  fill(value: i32, start: i32 = 0, end: i32 = this.length): void {
    for (let index = start; index < end; index++) this[index] = value;
  }
}

@final
export class Doubles {
  @inline constructor(length: i32) {
    const row = __new((<usize>length) << 3, idof<Doubles>());
    memory.fill(row, 0, (<usize>length) << 3);
    return changetype<Doubles>(row);
  }
  @inline get length(): i32 {
    return changetype<OBJECT>(changetype<usize>(this) - TOTAL_OVERHEAD).rtSize >>> 3;
  }
  @inline @operator("[]") private __get(index: i32): f64 {
    if (!ASC_NO_ASSERT) assert(<u32>index < <u32>this.length, "Read index out of bounds");
    return load<f64>(changetype<usize>(this) + ((<usize>index) << 3));
  }
  @inline @operator("[]=") private __set(index: i32, value: f64): void {
    if (!ASC_NO_ASSERT) assert(<u32>index < <u32>this.length, "Write index out of bounds");
    store<f64>(changetype<usize>(this) + ((<usize>index) << 3), value);
  }
  set(other: Doubles): void {
    if (!ASC_NO_ASSERT) assert(other.length <= this.length, "Source array is longer than the destination");
    memory.copy(changetype<usize>(this), changetype<usize>(other), (<usize>other.length) << 3);
  }
  fill(value: f64, start: i32 = 0, end: i32 = this.length): void {
    for (let index = start; index < end; index++) this[index] = value;
  }
}

@final
export class List<T> {
  @inline constructor(length: i32) {
    const row = __new((<usize>length) << alignof<T>(), idof<List<T>>());
    memory.fill(row, 0, (<usize>length) << alignof<T>());
    return changetype<List<T>>(row);
  }
  @inline get length(): i32 {
    return changetype<OBJECT>(changetype<usize>(this) - TOTAL_OVERHEAD).rtSize >>> (<i32>alignof<T>());
  }
  @inline @operator("[]") private __get(index: i32): T {
    if (!ASC_NO_ASSERT) assert(<u32>index < <u32>this.length, "Read index out of bounds");
    const value = load<T>(changetype<usize>(this) + ((<usize>index) << alignof<T>()));
    if (!ASC_NO_ASSERT) assert(changetype<usize>(value) !== 0, "Read of an uninitialized element");
    return value;
  }
  @inline @operator("[]=") private __set(index: i32, value: T): void {
    if (!ASC_NO_ASSERT) assert(<u32>index < <u32>this.length, "Write index out of bounds");
    store<T>(changetype<usize>(this) + ((<usize>index) << alignof<T>()), value);
  }
}

export const HIGH_WORD = 1;

@inline export function referenceTo<T>(object: T, _index: i32): i32 {
  return changetype<i32>(object);
}
@inline export function referred<T>(_list: List<T>, reference: i32): T {
  return changetype<T>(reference);
}
@inline export function prefetch(reference: i32): void {
  // Payloads that aren't references are small integers, so they're valid memory addresses too.
  load<i32>(<usize>reference);
}
@inline export function viewAsDoubles(row: Int32s): Doubles {
  return changetype<Doubles>(row);
}
@inline export function viewAsInt32(row: Doubles): Int32s {
  return changetype<Int32s>(row);
}
@inline export function wholeOf(value: f64): i32 {
  return <i32>value;
}
@inline export function lowBitsOf(value: f64): i32 {
  return <i32>(<i64>value);
}
@inline export function unsignedOf(word: i32): f64 {
  return <f64>(<u32>word);
}
@inline export function productOf(one: i32, other: i32): i32 {
  return one * other;
}
@inline export function highWordOf(value: f64): i32 {
  return <i32>(reinterpret<i64>(value) >> 32);
}
@inline export function lowWordOf(value: f64): i32 {
  return <i32>reinterpret<i64>(value);
}
@inline export function doubleOfHighWord(high: i32): f64 {
  return reinterpret<f64>((<i64>high) << 32);
}
@inline export function scaledDown(value: f64, exponent: i32): f64 {
  return reinterpret<f64>(reinterpret<i64>(value) - ((<i64>exponent) << 52));
}
