import * as fc from "fast-check";
import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { answerQuestion } from "#src/analysis/advice/what-if/answer-question.ts";
import { computeBaseline } from "#src/analysis/what-if/baseline.ts";
import { searchFailurePairs } from "#src/analysis/what-if/combinations/search-failure-pairs.ts";
import { applyEdit } from "#src/core/design/commands/apply-edit.ts";
import type { Design, ScenarioEffect, Settings } from "#src/core/design/document.ts";
import { withP99Slo } from "#src/core/design/slo-targets.ts";
import { runToEnd } from "#src/core/util/collections.ts";
import { sketchFrom } from "../support/sketches.ts";
import { solve } from "../support/solved-state.ts";

function designOf(text: string, nodeSettings: Record<string, Settings>): Design {
  const edited = applyEdit(sketchFrom(text), { edit: { nodeSettings }, kinds: kindDirectory });
  if (!edited.ok) throw new Error(JSON.stringify(edited.problem));
  return edited.value;
}

function search(design: Design, limits: Parameters<typeof searchFailurePairs>[1] = {}) {
  const { analysis, catalog, report } = solve(design);
  return runToEnd(searchFailurePairs(computeBaseline(analysis, catalog, 1, report), limits));
}

const keyOf = ({ effects }: { effects: readonly ScenarioEffect[] }): string =>
  effects
    .map(({ target, amount = "all" }) => `${target} ${amount}`)
    .sort()
    .join(" + ");

const fleet = fc.record({
  instances: fc.integer({ min: 2, max: 5 }),
  mtbfHours: fc.integer({ min: 2000, max: 9000 }),
  mttrMinutes: fc.integer({ min: 5, max: 60 }),
  percentBusy: fc.integer({ min: 21, max: 49 }),
});
const samples = await fc.sample(
  fc.noBias(fc.record({ "a-api": fleet, "b-api": fleet, "c-api": fleet, "d-api": fleet })),
  {
    seed: 51,
    numRuns: 8,
  },
);

/** Three services in a chain, and one with its own users. Each SLO is 25% above the normal p99. */
function seededDesign(fleets: (typeof samples)[number]): Design {
  const settings = Object.entries(fleets).map(([id, { percentBusy, ...rest }]) => {
    const capacityPerSecond = 10_000 / percentBusy / rest.instances;
    return [
      id,
      { ...rest, capacityPerSecond, concurrency: 1, latencyMs: 1000 / capacityPerSecond, commonCauseShare: 0 },
    ];
  });
  const design = designOf(
    "users 100/s -> a api -> b api -> c api; partners 100/s -> d api",
    Object.fromEntries(settings),
  );
  const p99s = solve(design).report.journeys.map(({ latencyMs }) => latencyMs.p99 ?? 0);
  const journeys = [...design.journeys].map(
    ([id, journey], index) => [id, withP99Slo(journey, 1.25 * (p99s[index] ?? 0))] as const,
  );
  return { ...design, journeys: new Map(journeys) };
}

/** Builds a full report for every pair. To first order, two machines overlap at the rate λ₁λ₂(r₁ + r₂). */
function exhaustiveSearch(design: Design, fleets: (typeof samples)[number]) {
  const down = (target: string, amount = 1): ScenarioEffect => ({ type: "down", target, amount });
  const misses = (effects: readonly ScenarioEffect[]): boolean =>
    solve(design, 1, effects).report.journeys.some(
      ({ errorRate, targets }) => (errorRate ?? 1) > 0.001 || targets.some(({ met }) => !met),
    );
  const tolerated = Object.entries(fleets).filter(([id]) => !misses([down(id)]));
  return tolerated
    .flatMap(([first, a], index) =>
      tolerated.slice(index).map(([second, b]) => {
        const machinePairs = a === b ? (a.instances * (a.instances - 1)) / 2 : a.instances * b.instances;
        return {
          effects: a === b ? [down(first, 2)] : [down(first), down(second)],
          timesPerYear: (8766 * machinePairs * (a.mttrMinutes + b.mttrMinutes)) / 60 / a.mtbfHours / b.mtbfHours,
        };
      }),
    )
    .filter(({ effects }) => misses(effects))
    .sort((a, b) => b.timesPerYear - a.timesPerYear);
}

test("finds the same pairs, in the same order, as an exhaustive search", () => {
  const sizes = samples.flatMap((fleets) => {
    const design = seededDesign(fleets);
    const [expected, found] = [exhaustiveSearch(design, fleets), search(design, { maxPairs: 100 })];
    expect(found.pairs.map(keyOf)).toEqual(expected.map(keyOf));
    // The first-order rate is off by at most the unavailability of 10 machines: 10 × 1 h / 2,000 h.
    for (const [index, { timesPerYear }] of found.pairs.entries())
      expect(Math.abs(timesPerYear / (expected[index]?.timesPerYear ?? 0) - 1)).toBeLessThan(0.005);
    expect([found.tried + found.ruledOut, found.untried, found.isPartial]).toEqual([10, 0, false]);
    expect(search(design, { maxPairs: 1 }).pairs).toEqual(found.pairs.slice(0, 1));
    return expected.map(({ effects }) => effects.length);
  });
  expect(new Set(sizes)).toEqual(new Set([1, 2]));
});

test("gives a primary and its standby the rate and duration of a parallel system", () => {
  const postgres = { standbys: 1, mtbfHours: 3000, mttrMinutes: 60, commonCauseShare: 0 };
  const { pairs, singles } = search(designOf("users 100/s -> api x4 -> postgres", { postgresql: postgres }));
  expect(singles.map(keyOf)).toEqual(["api all"]);
  expect(pairs).toMatchObject([{ effects: [{ target: "postgresql", amount: 2, forMs: 1_800_000 }] }]);
  expect(pairs[0]?.timesPerYear).toBeCloseTo((2 * 8766) / 3001 ** 2, 9);
});

test("pairs a zone with another zone and with an instance outside it", () => {
  const design = designOf("users 150/s -> api x3", { api: { zones: 3, capacityPerSecond: 100 } });
  const { pairs } = search(design, { maxPairs: 100 });
  const zonesDown = pairs.map(({ effects }) => effects.filter(({ target }) => target !== "api").length);
  expect(zonesDown.sort()).toEqual([0, 1, 1, 1, 2, 2, 2]);
});

test("tries the pairs that stress one component if the work limit skips others", () => {
  const design = sketchFrom(`users 10/s -> ${[..."abcdefg"].map((name) => `${name} api x9`).join(" -> ")} -> h api x2`);
  const found = search(design, { maxWork: 300 });
  expect(found.pairs.map(keyOf)).toEqual(["h-api 2"]);
  expect(found.isPartial).toBe(true);
  expect(found.tried + found.untried).toBe(36);
});

test("ranks the outage of a rare journey above a few errors in a busy one, and merges equal impacts", () => {
  const design = sketchFrom(
    "fans reads 800/s -> cdn 95% hit rate -> Maps (s3)\nbuyers 1/s -> api x3 -> Sift (external api), Tax (external api)",
  );
  const answer = runToEnd(answerQuestion(solve(design), { type: "combinations" }));
  expect(
    answer.ok &&
      answer.value.lists
        .at(-1)
        ?.items.map(({ text }) => text)
        .join(),
  ).toMatch(/Losing Sift.*applies to Tax.*Losing Maps/);
});

function listedFailures(design: Design): string {
  const answer = runToEnd(answerQuestion(solve(design), { type: "combinations" }));
  return answer.ok ? answer.value.lists.flatMap(({ items }) => items.map(({ text }) => text)).join("\n") : "";
}

test("reports the outage of a zone's database even if the zone also saturates a service", () => {
  const design = designOf("2 zones\nusers 150/s -> api x2 -> postgres", { api: { capacityPerSecond: 100 } });
  const text = listedFailures(design);
  expect(text).toMatch(/Losing Zone 1 takes down PostgreSQL.* fails 100% of requests/);
  expect(text).not.toMatch(/Zone 1.*Zone 2/);
});

test("names each journey that a failure hits, even if it's a small part of all requests", () => {
  const text = listedFailures(
    sketchFrom(`users -> api x3 -> orders db (postgres) with a standby, redis x2
sensors writes 2000/s -> kafka -> worker x4
journey Pay: writes 40/s {
  users -> api -> orders db
}
journey Look: reads 80/s {
  users -> api -> redis
  api -> orders db: on miss
}`),
  );
  expect(text).toContain("Losing 2 instances of Orders DB fails 100% of “Pay” and 20% of “Look”,");
});

test("ranks a failure that stops only a scheduled job last, unless the job misses its SLO", () => {
  const design = designOf("users 100/s -> api x3 -> postgres\ncron writes 1/min -> exporter x1", {
    exporter: { mtbfHours: 10 },
  });
  expect(listedFailures(design)).toMatch(/Losing PostgreSQL.*Losing Exporter/s);
  const journeys = new Map([...design.journeys].map(([id, each]) => [id, { ...each, availabilityTarget: 0.999 }]));
  expect(listedFailures({ ...design, journeys })).toMatch(/Losing Exporter.*Losing PostgreSQL/s);
});
