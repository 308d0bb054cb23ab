import * as fc from "fast-check";
import { expect, test } from "vitest";
import { streamJsonLines } from "./json-lines.ts";

test("streamJsonLines matches JSON.stringify byte for byte for any record", async () => {
  const value = fc.oneof(fc.jsonValue(), fc.constant(undefined), fc.constant("a\nb"), fc.double());
  await fc.assert(
    fc.property(fc.dictionary(fc.string(), fc.oneof(value, fc.array(value))), (record) => {
      expect([...streamJsonLines(record)].join("\n")).toBe(JSON.stringify(record, null, 2));
    }),
    { seed: 5, numRuns: 200 },
  );
});
