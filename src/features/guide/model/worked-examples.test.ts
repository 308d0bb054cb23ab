import { expect, test } from "vitest";
import { type WorkedExample, workedExamples } from "./worked-examples.ts";

test.each([
  [workedExamples.ring.describeResult(4), /20% .* 80%/],
  [workedExamples.bloom.describeResult(1e6, 1), /1\.2.MB.* = 7\./],
  [workedExamples.ids.describeResult(41, 13, 10), /^64-bit IDs last 69\.7 years and support 8,192 machines/],
  [workedExamples.fanOut.describeResult(2, 30, 10), /20.writes\/s, 30.reads\/s.* 2.writes\/s, 300.reads\/s/],
  [workedExamples.windows.describeResult(100, 50, 45, 80), /= 85, so the next request is allowed.* 200 requests/],
  [workedExamples.windows.describeResult(100, 25, 40, 80), /= 100, so the next request is rejected/],
  [workedExamples.chain.describeResult(5, 99.9), /99\.5%/],
  [workedExamples.polling.describeResult(1e6, 2), /500,000.req\/s with a mean delay of 1.s/],
])("a worked example matches the expected values: %s", (result, expected) => {
  expect(result).toMatch(expected);
});

test("worked examples give finite numbers for their minimum and maximum inputs", () => {
  for (const { inputs, describeResult } of Object.values<WorkedExample>(workedExamples)) {
    for (const end of ["min", "max"] as const)
      expect(describeResult(...inputs.map((input) => input[end]))).not.toMatch(/NaN|Infinity|–/);
  }
});
