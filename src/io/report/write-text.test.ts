import { expect, test } from "vitest";
import { paragraphs, titledList } from "./document.ts";
import { dataTable } from "./tables/data-table.ts";
import { writeText } from "./write-text.ts";

test("aligns text left and numbers right, and omits empty columns", () => {
  const rows = [
    { Component: { text: "API", note: "auto" }, Rate: "1,200/s", Limit: "", State: "ok" },
    { Component: "Database", Rate: "5/s", Limit: "", State: "overloaded" },
  ];
  expect(writeText(dataTable("Components", rows))).toEqual([
    "Component      Rate  State",
    "API (auto)  1,200/s  ok",
    "Database        5/s  overloaded",
  ]);
});

test("wraps paragraphs and list items, and separates sections with a blank line", () => {
  expect(writeText([...paragraphs("one two three", "four"), ...titledList("Fixes", ["add a replica"])], 10)).toEqual([
    "one two",
    "three",
    "four",
    "",
    "Fixes",
    "  - add a",
    "    replica",
  ]);
});
