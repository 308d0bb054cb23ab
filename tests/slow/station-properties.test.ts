import * as fc from "fast-check";
import { expect, it } from "vitest";
import { findStationViolations, randomStation } from "../models/station-properties.ts";
import { bySize, range } from "../support/sample-size.ts";

const batches = bySize({ small: 1, full: 20 });
const BATCH_SIZE = 500;

it.each(range(batches))(`${BATCH_SIZE} random stations meet every invariant (batch %i)`, async (batch) => {
  await fc.assert(
    fc.property(randomStation, (station) => {
      expect(findStationViolations(station)).toEqual([]);
    }),
    { seed: 2000 + batch, numRuns: BATCH_SIZE },
  );
});
