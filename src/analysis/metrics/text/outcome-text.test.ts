import { expect, test } from "vitest";
import { describeOutcome, formatMissingLatency, formatOutcome } from "./outcome-text.ts";

const outcome = (okPerSecond: number, slowPerSecond: number, failedPerSecond: number) => ({
  okPerSecond,
  slowPerSecond,
  failedPerSecond,
});

test.each([
  [outcome(0, 4000, 1000), "20% of requests fail and 80% are slow", "20% fail, 80% slow"],
  [outcome(0, 5, 0), "all requests are slow", "100% slow"],
  [outcome(1, 0, 9999), "99.99% of requests fail", "99.99% fail"],
  [outcome(1e7, 0, 1), "<\u00a00.001% of requests fail", "<\u00a00.001% fail"],
  [{ ...outcome(9, 0, 1), filteredPerSecond: 1 }, "no requests fail", "OK"],
  [null, "the effect on requests wasn't checked", "Not checked"],
])("%o reads as %s", (value, clause, cell) => {
  expect([describeOutcome(value), formatOutcome(value)]).toEqual([clause, cell]);
});

test("the displayed shares add up to 100% if no request is OK", () => {
  for (let failed = 1; failed < 2000; failed++) {
    const shares = formatOutcome(outcome(0, 2000 - failed, failed)).split(", ");
    expect(shares.reduce((sum, share) => sum + Number.parseFloat(share), 0)).toBeCloseTo(100, 9);
  }
});

test("a missing latency says why it's missing", () => {
  const outcomes = [outcome(1, 1, 1), outcome(0, 0, 1), outcome(0, 0, 0), null];
  expect(outcomes.map(formatMissingLatency)).toEqual(["Unbounded", "100% fail", "No traffic", "Not checked"]);
});
