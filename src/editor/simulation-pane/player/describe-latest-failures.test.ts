import { expect, test } from "vitest";
import type { SimulationLogEntry } from "#src/core/results/simulation-report.ts";
import { designWith } from "#tests/support/editor/session.ts";
import { describeLatestFailures } from "./describe-latest-failures.ts";

const ids = ["a", "b", "c", "d", "e"];
const design = designWith(...ids);
const event = (atSeconds: number, type: SimulationLogEntry["type"], node: string | null): SimulationLogEntry => ({
  atSeconds,
  type,
  node,
  edge: null,
  amount: 0,
});

test("describes the latest failure or recovery, and ignores the system's reactions", () => {
  const events = [event(3, "down", "a"), event(4, "ejected", "a"), event(9, "up", "a"), event(12, "ended", null)];
  const texts = [0, 2, 3, 4].map((count) => describeLatestFailures(design, events.slice(0, count)));
  expect(texts).toEqual(["", "a is down.", "a recovered.", "Load is back to normal."]);
});

test("names only three of many simultaneous failures", () => {
  const events = ids.map((id) => event(5, "down", id));
  expect(describeLatestFailures(design, events)).toMatch(/^a is down\. b is down\. c is down\. 2\smore changes\.$/);
});
