import { expect, test } from "vitest";
import { serviceTimeMs } from "#src/core/component-api/serving-settings.ts";
import { messageRuleCases } from "#tests/models/rules/broker-rule-cases.ts";
import { testRules } from "#tests/models/rules/test-rules.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import topic from "./definition.ts";

test("acknowledges the publisher, then delivers the message to every subscriber", () => {
  expect(recordVisit(topic, {})).toBe("serve() then deliver each");
  expect(recordVisit(topic, {}, { operation: "write" })).toBe("serve() then deliver each");
});

test("has a 0.4 ms service time with 8 slots at 20,000 messages/s", () => {
  const serving = topic.serving({});
  expect(serving === null ? 0 : serviceTimeMs(serving)).toBeCloseTo(0.4, 12);
});

test("drops, duplicates, or delays messages according to the delivery guarantee", () => {
  const visit = (deliveryGuarantee: string) =>
    recordVisit(topic, { deliveryGuarantee, lostRatio: 0.1, duplicateRatio: 0.05 });
  expect(visit("at-most-once")).toBe("serve() then (0.1: nothing or 0.9: deliver each)");
  expect(visit("at-least-once")).toBe("serve() then (0.05: deliver each then deliver each or 0.95: deliver each)");
  expect(visit("exactly-once")).toBe("serve() then pause of 5 ms then deliver each");
  expect(topic.messageLog({ deliveryGuarantee: "at-most-once" })?.maxReceives).toBe(1);
});

testRules("pub-sub", messageRuleCases("pub-sub"));
