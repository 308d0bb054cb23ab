import { expect, test } from "vitest";
import { applyQuickAdd } from "#tests/support/editor/apply-quick-add.ts";
import { splitHighlights } from "./text-highlights.ts";

test("splitHighlights marks existing components and warnings, and its segments cover the whole text", () => {
  const text = "booking api -> kafka, redis (postgrse)";
  const { plan } = applyQuickAdd(text, applyQuickAdd("booking api").design);
  const highlights = splitHighlights(text, plan);
  expect(highlights.map((highlight) => highlight.text).join("")).toBe(text);
  expect(highlights.filter(({ isKnown }) => isKnown).map((highlight) => highlight.text)).toEqual(["booking api"]);
  expect(highlights.filter(({ hasWarning }) => hasWarning).map((highlight) => highlight.text)).toEqual(["postgrse"]);
});
