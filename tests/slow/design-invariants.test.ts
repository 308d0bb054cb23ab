import * as fc from "fast-check";
import { afterAll, expect, it } from "vitest";
import { findInvariantViolations } from "../models/design-invariants.ts";
import { randomDesign } from "../models/random-designs.ts";
import { bySize, range } from "../support/sample-size.ts";

const { batches, batchSize } = bySize({ small: { batches: 1, batchSize: 200 }, full: { batches: 20, batchSize: 500 } });
let solved = 0;

it.each(range(batches))(
  `${batchSize} random designs meet the invariants between solutions (batch %i)`,
  async (batch) => {
    await fc.assert(
      fc.property(randomDesign, ({ file }) => {
        const violations = findInvariantViolations(file);
        if (violations !== null) solved += 1;
        expect(violations ?? []).toEqual([]);
      }),
      { seed: 3000 + batch, numRuns: batchSize },
    );
  },
);

afterAll(() => {
  expect(solved).toBeGreaterThan(0.9 * batches * batchSize);
});
