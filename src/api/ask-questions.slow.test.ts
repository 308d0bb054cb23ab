import { expect, it } from "vitest";
import { expectAnswersHold } from "#tests/support/questions.ts";
import { generatedDesigns, realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";

it.each([...realisticDesigns, ...generatedDesigns(4, 14)])(
  "gives the predicted result and settles the question for each answer in $id",
  ({ open }) => {
    expect(expectAnswersHold(open(), true).length).toBeGreaterThan(0);
  },
  180_000,
);
