import * as fc from "fast-check";
import { expect, test } from "vitest";
import { escapeControlChars, formatJson, toTerminalText } from "./standard-streams.ts";

test("escapes terminal sequences, lone carriage returns, and text direction overrides", () => {
  expect(escapeControlChars("\u001b[31mRED\u0007 \u009b a\rb \u202egpj \u2066")).toBe(
    String.raw`\u001b[31mRED\u0007 \u009b a\u000db \u202egpj \u2066`,
  );
});

test("keeps tabs, both line ends, emoji, and right-to-left text", () => {
  const text = "a\tb\r\nc\n👩‍💻 שלום";
  expect(toTerminalText("-", text)).toBe(text);
});

test("rejects binary content for a terminal", () => {
  expect(() => toTerminalText("-", new Uint8Array(1))).toThrow("can't write binary output to a terminal");
});

test("formatJson puts each innermost array or object on one line", () => {
  const lines = formatJson({ ids: ["a", "b"], rows: [{ id: "a", text: "{\n" }], empty: [] }).split("\n");
  expect(lines).toEqual([
    "{",
    '  "ids": ["a", "b"],',
    '  "rows": [',
    '    {"id": "a", "text": "{\\n"}',
    "  ],",
    '  "empty": []',
    "}",
  ]);
});

test("formatJson changes no value", async () => {
  const keepsValue = fc.property(fc.jsonValue(), (value) => {
    expect(JSON.stringify(JSON.parse(formatJson(value)))).toBe(JSON.stringify(value));
  });
  await fc.assert(keepsValue, { seed: 5, numRuns: 300 });
});
