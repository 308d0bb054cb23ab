import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import pipeline from "./definition.ts";

test("accepts a log entry, then delivers it to every destination", () => {
  expect(recordVisit(pipeline, {}, { operation: "write" })).toBe("serve() then deliver each");
});

test("applies the configured retention and message limit", () => {
  expect(pipeline.messageLog({})).toMatchObject({ retentionMs: null, maxMessages: null, partitionShares: null });
  expect(pipeline.messageLog({ retentionHours: 24, maxMessages: 1000 })).toMatchObject({
    retentionMs: 86_400_000,
    maxMessages: 1000,
  });
});
