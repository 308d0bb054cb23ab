import { expect, test } from "vitest";
import { testKinds } from "#tests/support/design/sample-designs.ts";
import { limits } from "../limits.ts";
import { printDesignFile } from "./print-design-file.ts";
import { readDesignFile, readStoredDesign } from "./read-design-file.ts";

/** Builds a design file whose journeys each have an arrival trace of the maximum length. */
function fileWithTraces(journeys: number, time: (index: number) => number) {
  const timesMs = Array.from({ length: limits.traceTimes }, (_, index) => time(index));
  const arrivals = { pattern: "trace", timesMs, periodMs: time(limits.traceTimes) };
  const rows = Array.from({ length: journeys }, (_, row) => ({ id: `j${row}`, source: "c", arrivals }));
  return { format: "plimsoll", version: 1, name: "Replay", journeys: rows, nodes: [{ id: "c", kind: "client" }] };
}

test.each([
  ["long arrival traces", (index: number) => 10_000_000 + index * 100.1],
  ["numbers that get longer when printed", (index: number) => index * 1e15],
])("a file with %s can be printed and read again", (_, time) => {
  const source = JSON.stringify(fileWithTraces(4, time));
  const read = readDesignFile(source, testKinds);
  if (!read.ok) throw new Error(read.problem[0]?.message);
  const printed = printDesignFile(read.value);
  const reread = readDesignFile(printed, testKinds);
  if (!reread.ok) throw new Error(reread.problem[0]?.message);
  expect(printDesignFile(reread.value) === printed).toBe(true);
});

test("reads a legacy file that has one number per line", () => {
  const text = JSON.stringify(
    fileWithTraces(4, (index) => index * 100),
    null,
    2,
  );
  expect(text.length).toBeGreaterThan(7_000_000);
  expect(readDesignFile(text, testKinds).ok).toBe(true);
});

test("reads a design above the file size limit from storage, but not from a file", () => {
  const text = JSON.stringify(fileWithTraces(6, (index) => index));
  expect(readDesignFile(text, testKinds)).toMatchObject({ ok: false, problem: [{ code: "too-large" }] });
  expect(readStoredDesign(text, testKinds).ok).toBe(true);
});
