import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { withAutoSizes } from "#src/analysis/compile/auto-size.ts";
import { compileDesign } from "#src/analysis/compile/compile-design.ts";
import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { outagesOfDesign } from "#src/analysis/compile/results/availability/outages.ts";
import { generatedDesigns, realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { bySize, sampleOf } from "#tests/support/sample-size.ts";
import { sampleUnavailability } from "./sample-availability.ts";

const designs = [...sampleOf(realisticDesigns, 6), ...generatedDesigns(bySize({ small: 1, full: 100 }))];
const samples = 40_000;
/** With about 700 comparisons at full size, a correct result exceeds this in one of 200 runs. */
const standardErrors = 4.5;

function withFailureRate(factor: number): Catalog {
  return new Map(
    [...catalog].map(([id, kind]) => {
      const reliability = (settings: unknown) => {
        const spec = kind.reliability(settings);
        return { ...spec, mtbfHours: spec.mtbfHours / factor };
      };
      return [id, { ...kind, reliability }];
    }),
  );
}

// At the higher rate, failures also overlap often enough to matter.
describe.each([1, 50])("with %i× the default failure rates", (factor) => {
  test.each(designs)("the availability of $id matches sampled requests", ({ open }) => {
    const compiled = compileDesign(withAutoSizes(open(), catalog), withFailureRate(factor));
    if (!compiled.ok) throw new Error(JSON.stringify(compiled.problem));
    const { journeyAvailability } = outagesOfDesign(compiled.value, []);
    expect(journeyAvailability).not.toEqual([]);
    journeyAvailability.forEach((availability, journey) => {
      const { mean, standardError } = sampleUnavailability(compiled.value, journey, samples);
      const message = `${compiled.value.model.journeyIds[journey]}: computed ${1 - availability}, sampled ${mean}`;
      expect(Math.abs(1 - availability - mean), message).toBeLessThanOrEqual(standardErrors * standardError);
    });
  });
});
