import { expect, test } from "vitest";
import { externalRuleCases } from "#tests/models/rules/external-rule-cases.ts";
import { testRules } from "#tests/models/rules/test-rules.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import provider from "./definition.ts";

test("pauses challenged payments for the payer's confirmation before serving them", () => {
  expect(recordVisit(provider, {})).toBe("serve(calls in order)");
  expect(recordVisit(provider, { challengedRatio: 0.25 })).toBe(
    "(0.25: pause of 15000 ms or 0.75: nothing) then serve(calls in order)",
  );
});

testRules("payment-provider", externalRuleCases("payment-provider"));
