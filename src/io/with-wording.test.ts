import { expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { applyQuickAdd } from "#tests/support/editor/apply-quick-add.ts";
import { identifyFile } from "./files/identify-file.ts";
import { withWording } from "./with-wording.ts";

const add = (design: Design, text: string): Design => withWording(design, applyQuickAdd(text, design).design, text);
const first = "journey Buy: 5/s { app -> api x4 }";
const typed = add(emptyDesign(), first);

test("appends the lines that add components or connections", () => {
  expect(add(typed, "api  ->  pg\r\n\r\nredis\n").text?.lines).toEqual([first, "api  ->  pg", "", "redis"]);
});

test.each([
  ["an edit", "api 40 ms"],
  ["a line that replaces a value", "api x8 -> redis"],
  ["an arrow from the selection", "-> redis"],
  ["a block for an existing journey", "journey Buy { app -> api -> pg }"],
  ["Mermaid", "flowchart LR\na --> b"],
  ["an export", 'design "Shop" {\n  Orders (service)\n}'],
  ["a line that a design file can't contain", `pg # ${"long ".repeat(2001)}`],
])("doesn't store %s", (_, text) => {
  expect(add(typed, text).text?.lines).toEqual([first]);
});

test("doesn't start a text for a drawn design", () => {
  expect(add(applyQuickAdd("api").design, "api -> pg").text).toBeUndefined();
});

test("a sketch file keeps its wording on request, without fences and prose", () => {
  const bytes = new TextEncoder().encode("Here is the design that you asked me for:\n```\nweb -> api\napi -> pg\n```");
  const open = (keepsWording: boolean) => identifyFile({ path: "a.txt", bytes, keepsWording }).open();
  expect(open(true)).toHaveProperty("value.text.lines", ["web -> api", "api -> pg"]);
  expect(open(false)).not.toHaveProperty("value.text");
});
