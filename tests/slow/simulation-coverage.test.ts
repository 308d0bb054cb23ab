import { describe, expect, it } from "vitest";
import { countCoveringRuns, coverageCases } from "../models/simulation/confidence-interval-coverage.ts";
import { bySize } from "../support/sample-size.ts";
import { coverageRange } from "../support/sampling-error.ts";

const FULL_RUNS = 200;
const runs = bySize({ small: 30, full: FULL_RUNS });
const { min, max } = coverageRange(runs / FULL_RUNS);

describe(`95% confidence intervals contain the exact value in about 95% of ${runs} runs`, () => {
  it.each(coverageCases.map((station) => [station.name, station] as const))("%s", (_, station) => {
    for (const [metric, covered] of Object.entries(countCoveringRuns(station, runs, 40_000))) {
      expect(covered / runs, metric).toBeGreaterThanOrEqual(min);
      expect(covered / runs, metric).toBeLessThanOrEqual(max);
    }
  });
});
