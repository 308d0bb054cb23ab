import { expect, test } from "vitest";
import { escapeControlChars, toTerminalText } from "./standard-streams.ts";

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
