import { expect, test } from "vitest";
import { isAutoSized } from "#src/analysis/compile/auto-size.ts";
import { autoSizeCounts } from "#src/analysis/compile/auto-size-counts.ts";
import { maxThroughputOf } from "#src/analysis/metrics/headline-metrics.ts";
import { likelyRanges } from "#src/analysis/uncertainty/likely-ranges.ts";
import { costMeasure, latencyMeasure, throughputMeasure } from "#src/analysis/uncertainty/measures.ts";
import { seededSamples, solveWith } from "#src/analysis/uncertainty/samples.ts";
import { sampleQuantile } from "#src/analysis/uncertainty/sampling.ts";
import { uncertainInputs } from "#src/analysis/uncertainty/uncertain-inputs.ts";
import { generatedDesigns, realisticDesigns } from "../support/realistic/realistic-designs.ts";
import { bySize, range } from "../support/sample-size.ts";
import { solve } from "../support/solved-state.ts";

test("ranges are close to those from solving every sample", () => {
  const [errors, overloadErrors]: [number[], number[]] = [[], []];
  for (const { open } of realisticDesigns.filter(
    (_, index) => index % bySize({ small: 6, full: 1 }) === bySize({ small: 2, full: 0 }),
  )) {
    const state = solve(open());
    const [samples, inputs] = [seededSamples(1000), uncertainInputs(state)];
    // Solved samples don't include the solver's error.
    const journeys = state.report.journeys.map((each) => ({
      ...each,
      exactness: { ...each.exactness, typicalErrorPercent: 0 },
    }));
    const likely = likelyRanges({ ...state, report: { ...state.report, journeys } });
    const journey = journeys.find(({ id }) => id === likely.journeys[0]?.id);
    if (journey === undefined) throw new Error(likely.note);
    const [throughput, latency] = [throughputMeasure(state), latencyMeasure(state, journey)];
    const rows = range(bySize({ small: 250, full: samples.count })).map((index) => {
      const solveSample = (counts?: ReadonlyMap<string, number>) => {
        const variant = solveWith(state, inputs, (input) => samples.values(input)?.[index + 1] ?? input.value, counts);
        if (variant === null) throw new Error("A sample is invalid");
        return variant;
      };
      const pinned = solveSample();
      const auto = pinned.compiled.resolved.nodes.filter(({ node, kind }) => isAutoSized(node, kind));
      const counts = [...autoSizeCounts(pinned.compiled, pinned.prepared, auto)];
      const resized =
        auto.length === 0 ? pinned : solveSample(new Map(counts.map(([{ node }, count]) => [node.id, count])));
      return [throughput.solve(pinned), latency.solve(resized)];
    });
    for (const [index, ends] of [likely.maxPerSecond, likely.p99Ms].entries()) {
      const finite = rows.map((row) => Number(row[index])).filter(Number.isFinite);
      if (index === 1) overloadErrors.push(Math.abs(1 - finite.length / rows.length - likely.overloadChance));
      for (const [end, value] of ends?.entries() ?? [])
        errors.push(Math.expm1(Math.abs(Math.log(value / sampleQuantile(finite, end === 0 ? 0.1 : 0.9)))));
    }
  }
  const summary = [errors, overloadErrors].map((values) => [0.5, 0.9, 1].map((p) => sampleQuantile(values, p)));
  process.stdout.write(
    `Median, 90th percentile, and worst error of ends and overload chances: ${summary.join("; ")}\n`,
  );
  // A typical range spans 4×. Solving 100 random samples would leave a standard error of 9% in its ends, and of 0.05
  // in a chance. The median must beat that, and the worst must be within four of those.
  expect(summary[0]?.[0]).toBeLessThan(0.06);
  expect(summary[0]?.[2]).toBeLessThan(0.41);
  expect(summary[1]?.[2]).toBeLessThan(0.2);
}, 1_800_000);

test.each(generatedDesigns(bySize({ small: 3, full: 60 })))(
  "the ranges of $id contain its central values",
  ({ open }) => {
    const state = solve(open());
    const likely = likelyRanges(state);
    expect(likely.note).toBeUndefined();
    const pairs = [
      [likely.maxPerSecond, throughputMeasure(state).central] as const,
      [likely.maxThroughputPerSecond, maxThroughputOf(state.report)] as const,
      [likely.monthlyCost, costMeasure(state).central] as const,
      ...likely.journeys.flatMap(({ id, p99Ms, availability, answeredRatio }) => {
        const journey = state.report.journeys.find((each) => each.id === id);
        return [
          [p99Ms, journey?.latencyMs.p99] as const,
          [availability, journey?.availability] as const,
          [answeredRatio, journey?.answeredRatio] as const,
        ];
      }),
    ];
    expect(likely.monthlyCost).not.toBeNull();
    for (const [ends, central] of pairs)
      if (ends !== null && central != null)
        expect(ends[0] <= central && central <= ends[1] && Number.isFinite(ends[1]), `${central} in ${ends}`).toBe(
          true,
        );
  },
);
