import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parseJsonText } from "#src/core/design/file/parse-json-text.ts";
import { bySize } from "../support/sample-size.ts";
import { lenientJson } from "./lenient-json.ts";

test("parses lenient JSON to the same value as strict JSON", async () => {
  await fc.assert(
    fc.property(lenientJson, ({ value, text }) => {
      const parsed = parseJsonText(text);
      expect(parsed.ok ? parsed.value.value : parsed.problem).toEqual(value);
    }),
    { seed: 20_261_222, numRuns: bySize({ small: 500, full: 50_000 }) },
  );
});
