import { expect, test } from "vitest";
import { noMergeCounts } from "#src/editor/session/merge-counts.ts";
import { describeRestore, type RestoreSummary } from "./backup-text.ts";

const counts = { added: 1, trashed: 0, existing: 0, existingInTrash: 0, interviews: 0, goals: 0, rejectedGoals: 0 };
const complete: RestoreSummary = {
  ...counts,
  merged: noMergeCounts,
  mergedInTrash: [],
  rescued: [],
  unreadable: [],
  unresumable: [],
};

test.each([true, false])("a restore mentions a newer release only if a design suggests one: %s", (mayBeNewer) => {
  const design = { name: "Shop", savedAtMs: null, mayBeNewer };
  const rescued = describeRestore({ ...complete, rescued: [design] });
  const skipped = describeRestore({ ...complete, unreadable: [design] });
  expect(rescued.includes("newer release")).toBe(mayBeNewer);
  expect(rescued.includes("corrupted")).toBe(!mayBeNewer);
  expect(skipped.includes("newer release")).toBe(mayBeNewer);
});

test("a restore counts merged items, and reports the trash and what a limit rejected", () => {
  const merged = { versions: 21, names: 1, images: 2, rejectedNames: 3 };
  expect(describeRestore({ ...complete, added: 0, merged, mergedInTrash: ["Shop"], rejectedGoals: 1 })).toBe(
    'Added 21 versions, 1 version name, and 2 images. "Shop" is in the trash. ' +
      "Couldn't add 3 version names and 1 goal, because a design has reached its limit. " +
      "Remove some, and import the backup again.",
  );
});
