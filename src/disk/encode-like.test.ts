import { expect, test } from "vitest";
import { decodeLines, encodeLike } from "./encode-like.ts";

test.each<[string, (text: string) => Buffer]>([
  ["UTF-8", (text) => Buffer.from(text)],
  ["a byte order mark", (text) => Buffer.from(`\ufeff${text}`)],
  ["CRLF", (text) => Buffer.from(text.replaceAll("\n", "\r\n"))],
  ["CR", (text) => Buffer.from(text.replaceAll("\n", "\r"))],
  ["a missing final newline", (text) => Buffer.from(text.trimEnd())],
  ["UTF-16LE", (text) => Buffer.from(`\ufeff${text}`, "utf16le")],
  ["UTF-16BE", (text) => Buffer.from(text, "utf16le").swap16()],
  ["Latin-1", (text) => Buffer.from(text, "latin1")],
])("keeps %s", (_, encode) => {
  const original = encode("# Köln\nweb -> api\n");
  const text = `${decodeLines(original).trimEnd()}\napi -> db`;
  for (const end of ["", "\n"])
    expect(encodeLike(original, text + end)).toEqual(encode("# Köln\nweb -> api\napi -> db\n"));
});

test("rejects a character that the encoding doesn't have", () => {
  expect(() => encodeLike(Buffer.from("Köln", "latin1"), "東京")).toThrow("Save the file as UTF-8");
});
