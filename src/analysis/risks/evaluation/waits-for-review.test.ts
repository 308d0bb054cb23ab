import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { allRules } from "../risk-search.ts";

const rules = new Map(allRules(catalog).map((rule) => [rule.id, rule]));

test("the canvas marks no rule that only improves hygiene", () => {
  const marked = [...rules.values()].filter(({ waitsForReview }) => waitsForReview === false);
  expect(marked.map(({ id }) => id)).toContain("structure.saturated");
  expect(marked.filter(({ harm }) => harm === "hygiene").map(({ id }) => id)).toEqual([]);
});

test("a rule that supersedes a marked risk is also marked", () => {
  const hidden = [...rules.values()].flatMap(({ id, waitsForReview = true, supersedes = [] }) =>
    waitsForReview
      ? supersedes.filter((other) => rules.get(other)?.waitsForReview === false).map((it) => [id, it])
      : [],
  );
  expect(hidden).toEqual([]);
});
