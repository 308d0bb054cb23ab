import { expect, test } from "vitest";
import { sketchFrom } from "#tests/support/sketches.ts";
import { describeDataLoss, formatSlowestP99 } from "./format-what-if.ts";

test.each([
  [0.146, "(less than 1 on average)"],
  [14.6, "(15 in total)"],
])("describes %d lost writes as %s", (writes, text) => {
  const loss = { node: "redis", through: "asynchronous-copy", windowMs: 5, writes, meetsRecoveryPoint: null } as const;
  expect(describeDataLoss(sketchFrom("redis"), loss)).toContain(text);
});

test("names the journey of a p99 change, and omits a p99 that barely changes", () => {
  const design = sketchFrom("users 10/s -> api\nstaff 1/s -> admin api");
  const [{ id = "", name = "" } = {}] = design.journeys.values();
  const cellOf = (afterMs: number | null, verdict = "degraded") =>
    formatSlowestP99(design, {
      slowest: { journey: id, beforeMs: 100, afterMs },
      journeys: [{ id, verdict } as never],
    });
  expect(cellOf(200)).toEqual([expect.stringMatching(/^100\sms → 200\sms$/), name]);
  expect(cellOf(100.1)).toEqual([]);
  expect([cellOf(null, "lost")[0], cellOf(null)[0]]).toEqual(["Down", "Overloaded"]);
});
