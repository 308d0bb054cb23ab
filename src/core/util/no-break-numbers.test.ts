import { expect, test } from "vitest";
import { withNoBreakNumbers } from "./no-break-numbers.ts";

test.each([
  ["a database that serves 1 600/s", "a database that serves 1\u202f600/s"],
  ["2 600 requests of 20 ms, 1 000 000 links", "2\u202f600 requests of 20\u00a0ms, 1\u202f000\u202f000 links"],
  ["at 70%, in 5 s", "at 70%, in 5\u00a0s"],
  ["4 queues, 2 of 3 shards, zone 2 and 12 2024", "4 queues, 2 of 3 shards, zone 2 and 12 2024"],
])("withNoBreakNumbers formats %j", (text, expected) => {
  expect(withNoBreakNumbers(text)).toBe(expected);
});
