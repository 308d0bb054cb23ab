import { expect, test } from "vitest";
import { applyQuickAdd } from "#tests/support/editor/apply-quick-add.ts";
import { listSearchableItems } from "./searchable-items.ts";

test("listSearchableItems returns components, notes, and connection labels, each with a hint", () => {
  const { design } = applyQuickAdd("web -> api: book\napi -> pg\napi # no seat is sold twice");
  expect(listSearchableItems(design).map(({ label, hint }) => `${label} (${hint})`)).toEqual([
    "Web (Client)",
    "API (Service)",
    "PostgreSQL (Relational database)",
    "no seat is sold twice (note)",
    "book (Web → API)",
  ]);
});
