import { catalog } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { isTargetedBy } from "#src/analysis/compile/scenario.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { ascending, idsOf, sumBy } from "#src/core/util/collections.ts";
import { type Random, seededRandom } from "#src/core/util/random.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { IncidentSimulation } from "./incident-simulation.ts";
import { exceedsLimits, type JourneyLimits, tickMs } from "./on-call-types.ts";

export interface Incident {
  /** The load as a fraction of peak load. */
  readonly load: number;
  readonly limits: ReadonlyMap<string, JourneyLimits>;
  readonly fault: ScenarioEffect;
}

/**
 * The highest request rate that a typical machine can simulate at 10× real time. Busier designs run at off-peak load.
 */
const maxRatePerSecond = 2000;
/**
 * The fastest that a backlog may grow, in requests per second. At this rate, 30 minutes of backlog still fits in
 * memory.
 */
const maxBacklogGrowthPerSecond = 400;
const pilotTicks = 4;
const maxPilotRuns = 16;

/** Picks a random fault from the seed. A short simulation first checks that the fault affects users. */
export function pickIncident(design: Design, seed: number): Result<Incident, string> {
  const prepared = hasTraffic(design) ? prepareAnalysis(design, catalog) : null;
  if (prepared === null) return fail("This design has no traffic. Set a request rate on a journey first.");
  if (!prepared.ok) return fail(prepared.problem[0]?.message ?? "This design can't be analyzed.");
  if (prepared.value.compiled.unboundedLoops.length > 0)
    return fail("This design has an infinite call loop, so it can't be simulated. Apply the fix for its first risk.");
  const peak = reportAt(prepared.value, 1, { mayBePending: true });
  const rate = sumBy(peak.journeys, ({ offeredPerSecond }) => offeredPerSecond);
  const load = Math.min(1, maxRatePerSecond / rate, 0.7 * (peak.maxLoad ?? Number.POSITIVE_INFINITY));
  const baseline = reportAt(prepared.value, load, { mayBePending: true });
  const limits = new Map(
    baseline.journeys.map(({ id, errorRate, latencyMs: { p99 }, targets }): [string, JourneyLimits] => {
      const sloMs = targets.find(({ percentile }) => percentile === 99)?.ms;
      // Measurements over a few seconds are noisy, so the health thresholds include a margin.
      const p99Ms = Math.max(sloMs ?? 3 * (p99 ?? 0), 1.5 * (p99 ?? 0), 1);
      return [id, { errorRate: 0.02 + 2 * (errorRate ?? 0), p99Ms }];
    }),
  );
  const affectsUsers = (fault: ScenarioEffect): boolean => {
    const run = new IncidentSimulation(design, load, seed);
    run.tick();
    run.begin("fault", fault);
    const samples = Array.from({ length: pilotTicks }, () => run.tick()).slice(1);
    const staysOverLimit = ([id, limit]: [string, JourneyLimits]) =>
      samples.every(({ journeys }) => exceedsLimits(journeys.get(id) ?? { errorRate: 0, p99Ms: null }, limit));
    return [...limits].some(staysOverLimit) && run.inFlight < (maxBacklogGrowthPerSecond * pilotTicks * tickMs) / 1000;
  };
  const surge = Math.max(2, Math.ceil((1.2 * (peak.maxLoad ?? Number.POSITIVE_INFINITY)) / load));
  const surges = surge <= 10 && surge * load * rate <= 3 * maxRatePerSecond ? [surge] : [];
  const fault = interleaveByType(candidateFaults(design, baseline, surges), seededRandom(seed))
    .slice(0, maxPilotRuns)
    .find(affectsUsers);
  return fault === undefined
    ? fail("None of the tested faults affects users. Try again, or use a design with more components.")
    : succeed({ load, limits, fault });
}

/** Returns the possible faults, grouped by type. */
function candidateFaults(design: Design, baseline: AnalysisReport, surges: readonly number[]): ScenarioEffect[][] {
  const syncIds = new Set(baseline.journeys.flatMap(({ breakdown }) => breakdown.map(({ node }) => node)));
  const components = baseline.nodes.filter(
    ({ id, capacityPerSecond }) => syncIds.has(id) && capacityPerSecond !== null,
  );
  const ids = new Set(idsOf(components));
  const nodes = [...design.nodes.values()];
  const zones = nodes.filter(
    ({ id, kind }) =>
      kind === "availability-zone" && nodes.some((node) => ids.has(node.id) && isTargetedBy(design, node, id)),
  );
  const calls = baseline.edges.filter(({ id, mode, callsPerSecond }) => {
    const { source = "", target = "" } = design.edges.get(id) ?? {};
    return mode === "synchronous" && callsPerSecond > 0 && ids.has(source) && ids.has(target);
  });
  return [
    components.flatMap(({ id }) => [10, 50].map((amount) => ({ type: "slow", target: id, amount }) as const)),
    components.map(({ id }) => ({ type: "errors", target: id, amount: 0.3 })),
    // Skip nodes with automatic failover, because their failure wouldn't page anyone.
    components.filter(({ failsOver }) => !failsOver).map(({ id }) => ({ type: "down", target: id })),
    components.filter(({ cache }) => cache !== undefined).map(({ id }) => ({ type: "cold", target: id })),
    zones.map(({ id }) => ({ type: "down", target: id })),
    calls.map(({ id }) => ({ type: "partition", target: id })),
    surges.map((amount) => ({ type: "traffic", amount })),
  ];
}

function shuffled<Item>(items: readonly Item[], random: Random): Item[] {
  return items
    .map((item) => ({ item, place: random.next() }))
    .toSorted(ascending(({ place }) => place))
    .map(({ item }) => item);
}

/** Shuffles the faults, taking two of each type in turn, so that types with many faults aren't picked more often. */
function interleaveByType(groups: readonly (readonly ScenarioEffect[])[], random: Random): readonly ScenarioEffect[] {
  return shuffled(groups, random)
    .flatMap((group) => shuffled(group, random).map((fault, index) => ({ fault, turn: Math.floor(index / 2) })))
    .toSorted(ascending(({ turn }) => turn))
    .map(({ fault }) => fault);
}
