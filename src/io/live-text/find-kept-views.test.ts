import { describe, expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { applyTextSyntax } from "#tests/support/io/text-syntax.ts";
import { editText, showText } from "./live-text.ts";

const text = "users -> shop\nshop -> billing\nview Money { shop, billing }";
const shop = editText(emptyDesign(), text).design;
const idsIn = ({ nodes, views }: Design) => [...[...nodes.keys()].sort(), ...views.keys()];

describe.each([
  ["the pane", false],
  ["a watched file", true],
])("in %s", (_, isLiteral) => {
  const edit = (base: Design, typed: string): Design => editText(base, typed, { isLiteral }).design;

  test.each(["", "# shop -> billing\n"])("a view stays a view if its member's line becomes %j", (line) => {
    const removed = edit(shop, text.replace("shop -> billing\n", line));
    expect(idsIn(removed)).toEqual(["shop", "users", "view-money"]);
    const renamed = edit(removed, showText(removed).text.replace("Money", "Cash"));
    expect(idsIn(renamed)).toEqual(idsIn(removed));
    expect(edit(removed, text).views.get("view-money")?.members).toEqual(["shop", "billing"]);
  });

  test("a view stays a view while a member is half typed", () => {
    expect(idsIn(edit(shop, text.replace(" }", ", use }")))).toEqual(idsIn(shop));
  });

  test("a new list that introduces a component is a group", () => {
    const design = edit(shop, `${text}\nview layer { shop, templates }`);
    expect([design.nodes.get("templates")?.parent, design.views.size]).toEqual(["view-layer", 1]);
  });

  test("a list becomes a view once its members have their lines", () => {
    const early = edit(emptyDesign(), "view Money { shop, billing }");
    const design = edit(early, "view Money { shop, billing }\nusers -> shop -> billing");
    expect([design.nodes.size, design.views.size]).toEqual([3, 1]);
  });
});

test("the text keeps a group if the canvas connects its last member", () => {
  const typed = editText(emptyDesign(), "users -> web\nview layer { web, templates }").design;
  const { design } = applyTextSyntax("web -> templates", { design: typed });
  const reopened = editText(emptyDesign(), showText(design).text).design;
  expect([reopened.nodes.get("templates")?.parent, reopened.edges.size]).toEqual(["view-layer", 2]);
  expect(reopened.views.size).toBe(0);
});

test("the text drops a deleted view that lists an unknown member", () => {
  const stale = editText(shop, text.replace("shop -> billing\n", "")).design;
  expect(showText({ ...stale, views: new Map() }).text).not.toMatch(/money|billing/i);
});
