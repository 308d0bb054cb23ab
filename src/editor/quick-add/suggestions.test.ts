import { expect, test } from "vitest";
import { quotedIfNeeded } from "#src/io/text-syntax/parse-text-syntax.ts";
import { applyQuickAdd } from "#tests/support/editor/apply-quick-add.ts";
import { suggestionsAt } from "./suggestions.ts";

function suggested(text: string, before?: string) {
  const { plan, design } = applyQuickAdd(text, before === undefined ? undefined : applyQuickAdd(before).design);
  return suggestionsAt(text, text.length, design, plan);
}

test("suggests the usual next component after ->, even if the caller doesn't exist yet", () => {
  const found = suggested("api ~> kafka -> ");
  expect(found?.at).toEqual({ from: 16, to: 16 });
  expect(found?.choices[0]?.insertText).toBe("Worker");
});

test("completes the word at the caret with text that parses to the suggested type", () => {
  const found = suggested("api -> ela");
  expect(found?.at).toEqual({ from: 7, to: 10 });
  const [first] = found?.choices ?? [];
  expect(first).toBeDefined();
  const { design } = applyQuickAdd(`api -> ${first?.insertText}`);
  const kind = first !== undefined && "component" in first.selection ? first.selection.component.kind : null;
  expect([...design.nodes.values()].at(-1)?.kind).toBe(kind);
});

test("offers the typed word as a plain box in the last suggestion", () => {
  const last = suggested("api -> red")?.choices.at(-1);
  expect(last?.insertText).toBe('"red"');
  expect([...applyQuickAdd(`api -> ${last?.insertText}`).design.nodes.values()].at(-1)).toMatchObject({
    name: "red",
    kind: "undecided",
  });
});

test("suggests nothing if the caret isn't at a component name", () => {
  expect(suggested("")).toBeNull();
  expect(suggested("api: ")).toBeNull();
});

test("quotedIfNeeded quotes names that contain syntax characters or keywords", () => {
  expect(quotedIfNeeded("Booking API")).toBe("Booking API");
  for (const name of ["Search & rank, fast", "API x4", "a -> b", "Orders (postgres)", "x; y"]) {
    expect(quotedIfNeeded(name)).toBe(`"${name}"`);
  }
});
