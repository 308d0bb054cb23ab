import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import queue from "./definition.ts";

test("receives only failed messages, acknowledges them, and delivers each to one consumer", () => {
  expect(recordVisit(queue, {})).toBe("serve() then deliver one");
  expect(queue.edges({})).toEqual({ incomingMode: "asynchronous", incomingCondition: "fallback" });
});

test("retains messages for 14 days by default", () => {
  expect(queue.messageLog({})?.retentionMs).toBe(14 * 86_400_000);
  expect(queue.caption({})).toBe("14-day retention");
});
