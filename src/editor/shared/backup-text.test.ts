import { expect, test } from "vitest";
import { describeRestore, type RestoreSummary } from "./backup-text.ts";

const counts = { added: 1, trashed: 0, existing: 0, existingInTrash: 0, interviews: 0, goals: 0 };
const complete: RestoreSummary = { ...counts, rescued: [], unreadable: [], unresumable: [] };

test.each([true, false])("a restore mentions a newer release only if a design suggests one: %s", (mayBeNewer) => {
  const design = { name: "Shop", savedAtMs: null, mayBeNewer };
  const rescued = describeRestore({ ...complete, rescued: [design] });
  const skipped = describeRestore({ ...complete, unreadable: [design] });
  expect(rescued.includes("newer release")).toBe(mayBeNewer);
  expect(rescued.includes("corrupted")).toBe(!mayBeNewer);
  expect(skipped.includes("newer release")).toBe(mayBeNewer);
});
