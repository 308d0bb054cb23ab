import { expect, it } from "vitest";
import { expectAnswersHold } from "#tests/support/questions.ts";
import { generatedDesigns, realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { sampleOf } from "#tests/support/sample-size.ts";

it.each(sampleOf([...realisticDesigns, ...generatedDesigns(4, 14)], 3))(
  "gives the predicted result and settles the question for each answer in $id",
  ({ open }) => {
    expect(expectAnswersHold(open(), true).length).toBeGreaterThan(0);
  },
  180_000,
);
