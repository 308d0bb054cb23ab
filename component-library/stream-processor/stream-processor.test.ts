import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import processor from "./definition.ts";

test("emits results immediately unless a result interval is set", () => {
  expect(recordVisit(processor, {})).toBe("serve(calls in order)");
  expect(recordVisit(processor, { resultIntervalMs: 1000 })).toBe("serve(pause of 500 ms then calls in order)");
});

test("supports batching, but not together with blocking I/O", () => {
  expect(processor.serving({ batchSize: 10, batchFixedMs: 5 })?.batch).toEqual({ size: 10, fixedMs: 5, lingerMs: 0 });
  expect(processor.check({ batchSize: 10, holdsWorkerWhileWaiting: true })[0]?.path).toEqual(["batchSize"]);
});
