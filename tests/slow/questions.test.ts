import { expect, test } from "vitest";
import { questionEntries } from "#src/features/interview/model/questions/question-catalog.ts";
import { countBaselineMisses, findReferenceMismatches, questionOf } from "#tests/support/interview/questions.ts";

test.each(questionEntries)(
  "the question $id is passed by its reference design, but not by a trivial design",
  async ({ id }) => {
    const question = await questionOf(id);
    const failedConditions = await findReferenceMismatches(question);
    expect(failedConditions.map(({ id: condition, result }) => [condition, result.holds, result.found])).toEqual([]);
    expect(await countBaselineMisses(question)).toBeGreaterThanOrEqual(question.kind === "design" ? 0.5 : 1);
  },
);
