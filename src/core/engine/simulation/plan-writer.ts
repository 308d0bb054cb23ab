import { type StreamKey, streamState } from "./random-streams.ts";

/** Serializes a simulation plan in the order that `PlanReader` expects. */
export class PlanWriter {
  private readonly written: number[] = [];
  private readonly seed: number;
  private readonly replication: number;

  /** @param key The seed and replication number, which determine all random numbers in the run. */
  constructor(key: Pick<StreamKey, "seed" | "replication">) {
    this.seed = key.seed;
    this.replication = key.replication;
  }

  get values(): Float64Array<ArrayBuffer> {
    return Float64Array.from(this.written);
  }

  /** Appends numbers, with booleans encoded as 1 and 0. */
  put(...values: readonly (number | boolean)[]): void {
    for (const value of values) this.written.push(Number(value));
  }

  /** Appends a length-prefixed list. */
  putList(values: ArrayLike<number>): void {
    this.written.push(values.length);
    for (let index = 0; index < values.length; index++) this.written.push(values[index] ?? Number.NaN);
  }

  putEach<T>(values: readonly T[], put: (value: T, index: number) => void): void {
    this.written.push(values.length);
    values.forEach(put);
  }

  putStream(owner: string, purpose: string): void {
    this.put(...streamState({ seed: this.seed, replication: this.replication, owner, purpose }));
  }
}
