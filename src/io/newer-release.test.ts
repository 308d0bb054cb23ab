import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import type { Problem } from "#src/core/design/document.ts";
import { newerReleaseHint } from "#src/core/design/file/newer-release.ts";
import { readDesignFile, readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { readFragment } from "#src/core/design/fragment.ts";

/** Returns the errors of a file, of a value that a program passes, and of a paste. */
function problemsOf(fields: object): readonly Problem[] {
  const file = { format: "plimsoll", version: 1, nodes: [], ...fields };
  const results = [
    readDesignFile(JSON.stringify(file), kindDirectory),
    readDesignValue(file, kindDirectory),
    readFragment(JSON.stringify({ ...file, format: "plimsoll-fragment" }), kindDirectory),
  ];
  return results.flatMap((result) => (result.ok ? [] : result.problem));
}

const withNode = (fields: object): object => ({ nodes: [{ id: "a", kind: "cache", ...fields }] });

test.each([
  ["top-level key", { roadmap: [] }],
  ["key of a component", withNode({ roadmap: [] })],
  ["setting", withNode({ settings: { roadmap: 1 } })],
  ["component type", withNode({ kind: "xyzzy" })],
])("an unknown %s may be from a newer release", (_, fields) => {
  const problem = { message: expect.stringContaining(newerReleaseHint), mayBeNewer: true };
  expect(problemsOf(fields)).toMatchObject(Array(3).fill(problem));
});

test.each([
  ['"edges"', { edgs: [] }],
  ['"hitRatio"', withNode({ settings: { hitRatoi: 1 } })],
])("a typo of %s gets only the suggestion", (expected, fields) => {
  const problem = { expected, message: expect.not.stringContaining("newer") };
  expect(problemsOf(fields)).toMatchObject(Array(3).fill(problem));
});
