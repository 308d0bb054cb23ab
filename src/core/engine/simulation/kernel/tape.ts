import { growFloat64Array } from "./grow-arrays.ts";
import { Doubles } from "./typed-arrays.ts";

const INITIAL_CAPACITY = 64;

/** A growable array of doubles, used for serialized results and time series. */
export class Tape {
  values: Doubles = new Doubles(INITIAL_CAPACITY);
  length: i32 = 0;

  put(value: number): void {
    if (this.length === this.values.length) this.values = growFloat64Array(this.values, 2 * this.length);
    this.values[this.length++] = value;
  }

  /** Appends another `Tape`, prefixed with its length. */
  putTape(other: Tape): void {
    this.put(other.length);
    for (let index = 0; index < other.length; index++) this.put(other.values[index]!);
  }

  putFlag(value: boolean): void {
    this.put(value ? 1 : 0);
  }

  clear(): void {
    this.length = 0;
  }
}
