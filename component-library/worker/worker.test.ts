import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import worker from "./definition.ts";

test("runs the job, then makes its calls", () => {
  expect(recordVisit(worker, {})).toBe("serve(calls in order)");
  expect(recordVisit(worker, {}, { operation: "write" })).toBe("serve(calls in order)");
});

test("takes 40 ms per job at 100 jobs/s, and a minute's backlog at 120 jobs/s drains in a minute at 80", () => {
  const serving = worker.serving({});
  const capacity = (serving?.instances ?? 0) * (serving?.capacityPerSecond ?? 0);
  expect(serving?.latencyMs).toBe(40);
  const backlog = (120 - capacity) * 60;
  expect(backlog).toBe(1200);
  expect(backlog / (capacity - 80)).toBe(60);
});
