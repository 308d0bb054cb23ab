import { expect, test } from "vitest";
import { indexLines, parseJsonDocuments } from "./json-source.ts";

const parse = (text: string) => parseJsonDocuments({ path: "a.json", text });

test("parses one document, JSON Lines, and indented documents in a row", () => {
  expect(parse('{"a": 1}')).toEqual({ ok: true, value: [{ a: 1 }] });
  expect(parse('{"a": "}\\""}\n\n{"b": 2}\n')).toEqual({ ok: true, value: [{ a: '}"' }, { b: 2 }] });
  expect(parse('{\n "a": 1\n}\n[\n 2\n]')).toEqual({ ok: true, value: [{ a: 1 }, [2]] });
});

test.each([
  ['{\n "a": "hunter2"\n "b": 2\n}', 3, "a comma is missing"],
  ['{"a": 1}\n{"b": hunter2}\n{"c": 3}', 2, "it has unexpected text"],
  ['{\n "a": [1,\n "hunter2', 3, "the file ends too early"],
  ["[".repeat(200_000), 1, "it's nested too deeply"],
])("reports the line and cause of syntax error %#, without quoting the file", (text, line, cause) => {
  const problem = { message: `The JSON is invalid because ${cause}.`, at: { file: "a.json", line } };
  expect(parse(text)).toEqual({ ok: false, problem });
});

test("indexLines finds the first line of each key", () => {
  const lines = indexLines({ path: "a", text: "x=1\n\ny=2\nx=3" }, /(\w)=/g, (match) => match[1] ?? "");
  expect([...lines].map(([key, { line }]) => [key, line])).toEqual([
    ["x", 1],
    ["y", 3],
  ]);
});
