export class TapeReader {
  private readonly values: Float64Array<ArrayBuffer>;
  private position = 0;

  constructor(values: Float64Array<ArrayBuffer>) {
    this.values = values;
  }

  next(): number {
    const value = this.values[this.position++];
    if (value === undefined) throw new RangeError("Unexpected end of the replication record");
    return value;
  }

  /** Reads a length-prefixed array and returns a copy. */
  list(): Float64Array<ArrayBuffer> {
    const count = this.next();
    this.position += count;
    return this.values.slice(this.position - count, this.position);
  }

  each<T>(count: number, read: (index: number) => T): readonly T[] {
    return Array.from({ length: count }, (_, index) => read(index));
  }
}
