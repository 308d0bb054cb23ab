import { expect, test } from "vitest";
import { serviceTimeMs } from "#src/core/component-api/serving-settings.ts";
import { messageRuleCases } from "#tests/models/rules/broker-rule-cases.ts";
import { testRules } from "#tests/models/rules/test-rules.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import queue from "./definition.ts";

test("acknowledges the producer, then delivers the message to one consumer", () => {
  expect(recordVisit(queue, {})).toBe("serve() then deliver one");
  expect(recordVisit(queue, {}, { operation: "write" })).toBe("serve() then deliver one");
});

test("has 0.05 ms of service time and 2.95 ms of pure delay at 20,000 messages/s", () => {
  const serving = queue.serving({});
  const service = serving === null ? 0 : serviceTimeMs(serving);
  expect(service).toBeCloseTo(0.05, 12);
  expect((serving?.latencyMs ?? 0) - service).toBeCloseTo(2.95, 12);
});

test("drops, duplicates, or delays messages according to the delivery guarantee", () => {
  const visit = (deliveryGuarantee: string) =>
    recordVisit(queue, { deliveryGuarantee, lostRatio: 0.1, duplicateRatio: 0.05 });
  expect(visit("at-most-once")).toBe("serve() then (0.1: nothing or 0.9: deliver one)");
  expect(visit("at-least-once")).toBe("serve() then (0.05: deliver one then deliver one or 0.95: deliver one)");
  expect(visit("exactly-once")).toBe("serve() then pause of 5 ms then deliver one");
  expect(queue.messageLog({ deliveryGuarantee: "at-most-once" })?.maxReceives).toBe(1);
});

testRules("queue", messageRuleCases("queue"));
