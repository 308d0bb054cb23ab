import { expect, test } from "vitest";
import { serviceTimeMs } from "#src/core/component-api/serving-settings.ts";
import { streamRuleCases } from "#tests/models/rules/broker-rule-cases.ts";
import { testRules } from "#tests/models/rules/test-rules.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import stream from "./definition.ts";

test("acknowledges the producer, then delivers the message to every consumer group", () => {
  expect(recordVisit(stream, {})).toBe("serve() then deliver each");
  expect(recordVisit(stream, {}, { operation: "write" })).toBe("serve() then deliver each");
});

test("has a 0.08 ms service time with 8 slots at 100,000 messages/s, and 3 brokers serve 300,000/s", () => {
  const serving = stream.serving({ instances: 3 });
  expect(serving === null ? 0 : serviceTimeMs(serving)).toBeCloseTo(0.08, 12);
  expect((serving?.instances ?? 0) * (serving?.capacityPerSecond ?? 0)).toBe(300_000);
});

test("drops, duplicates, or delays messages according to the delivery guarantee", () => {
  const visit = (deliveryGuarantee: string) =>
    recordVisit(stream, { deliveryGuarantee, lostRatio: 0.1, duplicateRatio: 0.05 });
  expect(visit("at-most-once")).toBe("serve() then (0.1: nothing or 0.9: deliver each)");
  expect(visit("at-least-once")).toBe("serve() then (0.05: deliver each then deliver each or 0.95: deliver each)");
  expect(visit("exactly-once")).toBe("serve() then pause of 5 ms then deliver each");
  expect(stream.messageLog({ deliveryGuarantee: "at-most-once" })?.maxReceives).toBe(1);
});

testRules("stream", streamRuleCases());
