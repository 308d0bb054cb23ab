import { expect, test } from "vitest";
import { listSections, type ReviewItem } from "./review-item.ts";

test.each([
  [[true, true], "2 of 2 passed"],
  [[true, null], "1 of 1 passed, 1 not assessed"],
])("a section's tally includes its undecided checks: %j", (results, tally) => {
  const items = results.map((isMet) => ({ kind: "condition", area: "solution-design", isMet }) as ReviewItem);
  expect(listSections(items)).toMatchObject([{ title: "Diagram", tally }]);
});
