import { expect, test } from "vitest";
import { hasBackedUpVersions } from "./has-backed-up-versions.ts";

const version = (revision: number, name: string | null = null) => ({ revision, savedAtMs: revision, name, text: "" });
const range = (first: number, last: number) =>
  Array.from({ length: last - first + 1 }, (_, index) => version(first + index));
const named = version(1, "First");
const backup = { ...version(3), versions: [named, version(2), version(3)] };

test.each([
  ["has later edits too", [named, ...range(2, 9)], true],
  ["pruned the unnamed versions", [named, ...range(4, 53)], true],
  ["lacks versions that pruning keeps", [named, ...range(4, 52)], false],
  ["has only the last save", [version(3)], false],
  ["lacks a name", range(1, 3), false],
  ["lacks a named version", range(2, 99), false],
  ["has another save at the same revision", [named, version(2), { ...version(3), savedAtMs: 9 }], false],
])("compares a backup with a history that %s", (_, stored, expected) => {
  expect(hasBackedUpVersions(stored, backup)).toBe(expected);
});
