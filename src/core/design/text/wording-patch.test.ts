import * as fc from "fast-check";
import { expect, test } from "vitest";
import { diffWording, patchWording } from "./wording-patch.ts";

const lines = fc.array(fc.constantFrom("a -> b", "b -> c", "# why", "}", "", "c x3"), { minLength: 1 });

test("a patch reproduces the text that it was made from", async () => {
  await fc.assert(
    fc.property(lines, lines, (before, after) => {
      const patch = diffWording({ lines: before }, { lines: after });
      expect(patchWording({ lines: before }, patch)).toEqual({ lines: after });
    }),
    { numRuns: 1000 },
  );
});

test("a patch has only the changed lines, and keeps lines that were added since", () => {
  const before = ["users -> api", "api -> db", "db x2"];
  const patch = diffWording({ lines: before }, { lines: ["users -> api", "api -> db", "db x4 # for the sale"] });
  expect(JSON.stringify(patch)).not.toContain("users");
  expect(patchWording({ lines: ["# Shop", ...before, "api -> mail"] }, patch)?.lines).toEqual([
    "# Shop",
    "users -> api",
    "api -> db",
    "db x4 # for the sale",
    "api -> mail",
  ]);
});
