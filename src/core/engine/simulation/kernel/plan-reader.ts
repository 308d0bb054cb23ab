import { RandomStream } from "./random-stream.ts";
import { Doubles, Int32s, lowBitsOf, wholeOf } from "./typed-arrays.ts";

export class PlanReader {
  private readonly values: Doubles;
  private position: i32 = 0;

  constructor(values: Doubles) {
    this.values = values;
  }

  double(): number {
    return this.values[this.position++]!;
  }

  int32(): i32 {
    return wholeOf(this.double());
  }

  flag(): boolean {
    return this.double() !== 0;
  }

  /** Reads a length-prefixed array. */
  float64Array(): Doubles {
    const count = this.int32();
    const array = new Doubles(count);
    for (let index = 0; index < count; index++) array[index] = this.double();
    return array;
  }

  int32Array(): Int32s {
    const count = this.int32();
    const array = new Int32s(count);
    for (let index = 0; index < count; index++) array[index] = this.int32();
    return array;
  }

  stream(): RandomStream {
    const a = lowBitsOf(this.double());
    const b = lowBitsOf(this.double());
    const c = lowBitsOf(this.double());
    const d = lowBitsOf(this.double());
    return new RandomStream(a, b, c, d);
  }
}
