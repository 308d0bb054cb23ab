import { expect, test } from "vitest";
import { diffDesigns } from "#src/core/design/change.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { indexById } from "#src/core/util/collections.ts";
import { describeInterviewChange } from "./describe-change.ts";

test("names the view that a change adds", () => {
  const design = { ...emptyDesign(), views: indexById([{ id: "data", name: "Data tier" }]) };
  expect(describeInterviewChange(diffDesigns(emptyDesign(), design), design)).toBe("Added the view Data tier");
});
