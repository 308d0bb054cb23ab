import { expect, test } from "vitest";
import { outcomeOf } from "#src/core/engine/model/journey-outcome.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { describeDataLoss } from "./format-recovery.ts";
import { formatSlowestP99 } from "./format-what-if.ts";

test.each([
  [0.146, "(less than 1 on average)"],
  [14.6, "(15 in total)"],
])("describes %d lost writes as %s", (writes, text) => {
  const loss = { node: "redis", through: "asynchronous-copy", windowMs: 5, writes, meetsRecoveryPoint: null } as const;
  expect(describeDataLoss(sketchFrom("redis"), loss)).toContain(text);
});

test("names the journey of a p99 change, and omits a p99 that barely changes", () => {
  const design = sketchFrom("users 10/s -> api\nstaff 1/s -> admin api");
  const [{ id = "" } = {}] = design.journeys.values();
  const cellOf = (afterMs: number | null, slow = 1) =>
    formatSlowestP99(design, {
      slowest: { journey: id, beforeMs: 100, afterMs },
      journeys: [{ id, after: outcomeOf(10, { ok: 0, slow }) } as never],
    });
  expect(cellOf(200)).toEqual([expect.stringMatching(/^100\sms → 200\sms$/), "Reads from Users"]);
  expect(cellOf(100.1)).toEqual([]);
  expect([cellOf(null, 0)[0], cellOf(null)[0]]).toEqual(["Down", "Unbounded"]);
});
