import { expect, test } from "vitest";
import { cacheRuleCases } from "#tests/models/rules/cache-rule-cases.ts";
import { testRules } from "#tests/models/rules/test-rules.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import view from "./definition.ts";

test("serves covered reads, and updates the view on each write before forwarding it", () => {
  expect(recordVisit(view, {})).toBe("serve(calls by outcome at 0.9)");
  expect(recordVisit(view, {}, { operation: "write" })).toBe("serve(calls by outcome at 0.9) at 3 times the work");
});

test("with scheduled refresh, forwards writes unchanged and bounds staleness by the interval", () => {
  const scheduled = { maintenance: "on-schedule", refreshIntervalMs: 60_000 };
  expect(recordVisit(view, scheduled, { operation: "write" })).toBe("serve(calls by outcome at 0.9)");
  expect(view.content(scheduled)).toMatchObject({ ttlMs: 60_000, writesUpdateEntries: false });
  expect(view.content({})).toMatchObject({ ttlMs: null, writesUpdateEntries: true });
});

const { "cache.down": down } = cacheRuleCases("materialised-view", { coveredRatio: 0.9 });
testRules("materialised-view", { "cache.down": down });
