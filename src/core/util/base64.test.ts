import * as fc from "fast-check";
import { expect, test } from "vitest";
import { fromBase64, toBase64 } from "./base64.ts";

test("toBase64 and fromBase64 match Node's Buffer", async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 50 }), (bytes) => {
      const text = Buffer.from(bytes).toString("base64");
      expect(toBase64(bytes)).toBe(text);
      expect(fromBase64(text)).toEqual(bytes);
    }),
  );
});

test.each(["a", "ab=", "====", "a===", "ab!d", "abcd\n"])("fromBase64 rejects %j", (text) => {
  expect(fromBase64(text)).toBeNull();
});
