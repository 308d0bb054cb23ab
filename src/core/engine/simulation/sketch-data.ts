import { QuantileSketch } from "./kernel/quantile-sketch.ts";
import { Tape } from "./kernel/tape.ts";
import type { SketchData } from "./replication-record.ts";
import { TapeReader } from "./tape-reader.ts";

/** Serializes a quantile sketch for another thread. After deserialization, only the mean's last digit can differ. */
export function serializeSketch(sketch: QuantileSketch): SketchData {
  const tape = new Tape();
  sketch.write(tape);
  return readSketch(new TapeReader(tape.values));
}

export function deserializeSketch(data: SketchData): QuantileSketch {
  const sketch = new QuantileSketch();
  data.counts.forEach((count, index) => {
    sketch.addToBucket(data.firstBucket + index, count);
  });
  sketch.addStatistics(data.below, data.total, data.sum, data.minimum, data.maximum);
  return sketch;
}

export function readSketch(tape: TapeReader): SketchData {
  return {
    firstBucket: tape.next(),
    counts: tape.list(),
    below: tape.next(),
    total: tape.next(),
    sum: tape.next(),
    minimum: tape.next(),
    maximum: tape.next(),
  };
}
