import { expect, test } from "vitest";
import { decodeLines, encodeLike } from "./encode-like.ts";

test.each<[string, (text: string) => Buffer]>([
  ["UTF-8", (text) => Buffer.from(text)],
  ["a byte order mark", (text) => Buffer.from(`\ufeff${text}`)],
  ["CRLF", (text) => Buffer.from(text.replaceAll("\n", "\r\n"))],
  ["CR", (text) => Buffer.from(text.replaceAll("\n", "\r"))],
  ["a missing final newline", (text) => Buffer.from(text.trimEnd())],
])("keeps %s", (_, encode) => {
  const original = encode("# Köln\nweb -> api\n");
  const text = `${decodeLines(original).trimEnd()}\napi -> db`;
  for (const end of ["", "\n"])
    expect(encodeLike(original, text + end)).toEqual(encode("# Köln\nweb -> api\napi -> db\n"));
});

test.each(["latin1", "utf16le"] as const)("rejects a file in %s", (encoding) => {
  const bytes = Buffer.from("Köln", encoding);
  expect(() => decodeLines(bytes, "a.txt")).toThrow("a.txt isn't UTF-8 text. Save it as UTF-8.");
});
