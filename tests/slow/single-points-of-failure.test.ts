import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { simulationReport } from "#src/analysis/compile/simulation/simulation-report.ts";
import { planDesignRun } from "#src/analysis/metrics/simulation/simulate-design.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { isSinglePoint } from "#src/analysis/risks/listed-risks.ts";
import { formatWhatIfHeadline } from "#src/analysis/what-if/format-what-if.ts";
import { listOutages } from "#src/analysis/what-if/outage.ts";
import { addedHarmPerSecond, offeredRateOf } from "#src/analysis/what-if/outcome-change.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import { formatFindingLines } from "#src/cli/finding-lines.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { SimulationRun } from "#src/core/engine/simulation/results/simulation-run.ts";
import { minErrorRate } from "#src/core/results/outage-report.ts";
import type { SimulatedJourney } from "#src/core/results/simulation-report.ts";
import { once } from "#src/core/util/once.ts";
import type { Result } from "#src/core/util/result.ts";
import { findingAppendix } from "#src/io/report/sections/findings.ts";
import { generatedDesigns, realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { bySize, sampleOf } from "#tests/support/sample-size.ts";
import { isPlausibleFraction } from "#tests/support/sampling-error.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

/** At this fraction of the max throughput, no outage causes an overload. */
const lowLoadFraction = 0.01;
/** Caps each journey's rate, so that frequent and rare journeys get a similar number of samples. */
const maxRatePerSecond = 0.2;
const seconds = 10_000;
/** Longer than any failover or DNS TTL in these designs. */
const warmUpSeconds = 600;

function unwrap<Value>(result: Result<Value, unknown>): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}

function simulateOutage(design: Design, load: number, effects: readonly ScenarioEffect[]): readonly SimulatedJourney[] {
  const options = { load: 1, seed: 1, seconds, warmUpSeconds, intervalMs: 1e6, scenario: null, tracedRequests: 0 };
  const planned = unwrap(planDesignRun(design, catalog, { ...options, whatIf: effects }));
  const { model } = planned.plan;
  const journeys = model.journeys.map((journey) => ({
    ...journey,
    ratePerSecond: Math.min(maxRatePerSecond, load * journey.ratePerSecond),
  }));
  // Endless redelivery doesn't affect the producers, and would take most of the run time.
  const calls = model.calls.map((call) => ({
    ...call,
    delivery: call.delivery && { ...call.delivery, maxAttempts: 1 },
  }));
  const plan = { ...planned.plan, model: { ...model, journeys, calls } };
  const run = new SimulationRun(plan, 1);
  while (!run.advance(1_000_000));
  return simulationReport({ ...planned, plan }, run.result).journeys;
}

function analyze(design: Design) {
  const analysis = unwrap(prepareAnalysis(design, catalog));
  const report = fullReportAt(analysis, catalog, 1, { pathsOf: [], mayBePending: true });
  const dependencies = report.risks.filter(({ singlePointOfFailure }) => singlePointOfFailure);
  const singlePoints = dependencies.filter(isSinglePoint);
  const listedErrorRate = (target: string, journey: string): number => {
    const outage = dependencies.find(({ at }) => at[0] === target)?.singlePointOfFailure;
    return outage?.journeys.find(({ id }) => id === journey)?.errorRate ?? 0;
  };
  const lowLoad = lowLoadFraction * (analysis.breaksFirst[0]?.load ?? 1);
  return { analysis, report, dependencies, singlePoints, listedErrorRate, lowLoad };
}

const sharedShards = {
  id: "shards that one request calls twice",
  open: once(() => sketchFrom("users reads 100/s -> api -> postgres (4 shards); api -> tax service -> postgres")),
};

const unequalQuorums = {
  id: "a data store with different read and write quorums",
  open: once(() => sketchFrom("users reads 90/s writes 10/s -> api -> cassandra x3 (write quorum: 3, read quorum: 1)")),
};

const cases = [
  sharedShards,
  unequalQuorums,
  ...sampleOf(realisticDesigns, 3),
  ...generatedDesigns(bySize({ small: 2, full: 60 })),
];

describe.each(cases)("single points of failure in $id", ({ open }) => {
  const analyzed = once(() => analyze(open()));

  it("are the same in the risks, the outage report, the CLI, and the report's appendix", () => {
    const { analysis, report, dependencies, singlePoints } = analyzed();
    const { design } = analysis.compiled.state;
    expect(dependencies.map(({ at }) => at[0]).sort()).toEqual(report.outages.singlePoints.toSorted());
    const printed = formatFindingLines(design, report).join("\n");
    expect(Number(/Single points of failure \((\d+)\)/.exec(printed)?.[1] ?? 0)).toBe(singlePoints.length);
    for (const text of [printed, JSON.stringify(findingAppendix({ design, report }))])
      for (const { title } of singlePoints) expect(text).toContain(title);
  });

  it("have the error rates that the what-if analysis computes, and no other outage fails requests", () => {
    const { analysis, report, singlePoints, listedErrorRate, lowLoad } = analyzed();
    const result = whatIf(analysis, catalog, { load: lowLoad, among: ({ isLeast }) => isLeast });
    const mismatches = result.consequences.flatMap(({ loss: { target }, journeys }) =>
      report.journeys.flatMap(({ id }) => {
        const impact = journeys.find((journey) => journey.id === id);
        const [listed, computed] = [
          listedErrorRate(target, id),
          impact ? addedHarmPerSecond(impact) / offeredRateOf(impact.after) : 0,
        ];
        return Math.abs(listed - computed) <= minErrorRate ? [] : `${target}, ${id}: ${listed}, what-if ${computed}`;
      }),
    );
    expect(mismatches).toEqual([]);
    expect(result.overBudget).toBeUndefined();
    expect(Number.parseInt(formatWhatIfHeadline(result), 10) || 0).toBe(singlePoints.length);
  });

  it("have the error rates that the simulator measures, and no other outage fails requests", () => {
    const { analysis, listedErrorRate, lowLoad } = analyzed();
    const outages = listOutages(analysis).filter(({ isLeast }) => isLeast);
    const mismatches = sampleOf(outages, 3).flatMap(({ target, effects }) =>
      simulateOutage(open(), lowLoad, effects).flatMap(({ id, errorRate, offeredPerSecond }) => {
        const listed = listedErrorRate(target, id);
        // The list leaves out error rates up to `minErrorRate`.
        const isPlausible = isPlausibleFraction(errorRate, Math.max(listed, minErrorRate), offeredPerSecond * seconds);
        return isPlausible ? [] : `${target}, ${id}: ${listed}, simulated ${errorRate}`;
      }),
    );
    expect(mismatches).toEqual([]);
  });
});
