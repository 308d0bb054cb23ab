import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis, reportAt, solutionAt } from "#src/analysis/compile/analyze.ts";
import { withAutoSizes } from "#src/analysis/compile/auto-size.ts";
import { withoutPeaks } from "#src/analysis/compile/peak-rates.ts";
import { planSimulation } from "#src/analysis/compile/simulation/simulation-plan.ts";
import { journeySteps, tailSteps } from "#src/analysis/metrics/steps/journey-steps.ts";
import { splitByService } from "#src/analysis/paths/split-by-service.ts";
import { mapRecords } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { quantiles } from "#src/core/engine/latency/quantile.ts";
import { Replication } from "#src/core/engine/simulation/replication.ts";
import type { RequestTrace } from "#src/core/engine/simulation/replication-record.ts";
import { addTo, findById, maxBy, sum } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { realisticDesigns, reviewedDesigns } from "../support/realistic/realistic-designs.ts";
import { bySize, range } from "../support/sample-size.ts";
import { sketchFrom } from "../support/sketches.ts";

const tracedRequests = 3000;
/** A journey with fewer traces has too small a tail to judge. */
const minTraces = 2000;
const maxEvents = bySize({ small: 2e6, full: 4e6 });
/** A step dominates if it has more than this fraction of the simulated tail's latency. */
const dominantFraction = 0.5;

const analysisOf = (design: Design) => required(valueOrNull(prepareAnalysis(design, catalog)), "analysis");
const parcel = required(findById(reviewedDesigns, "parcel-final"), "design");

function reportWithTails(design: Design, load = 1) {
  const options = { mayBePending: true, isBrief: true, pathsOf: [], withFlows: true };
  return reportAt(analysisOf(design), load, { ...options, tailsOf: [...design.journeys.keys()] });
}

/** Walks back from a trace's end through the spans that it waited for, and adds their time to their nodes. */
function addCriticalPath({ spans, endedMs }: RequestTrace, charge: (node: number, ms: number) => void): void {
  const awaited = spans.flatMap((span, index) => (span.type === "message" ? [] : { ...span, index }));
  const childrenOf = Map.groupBy(awaited, ({ parent }) => parent);
  const endOf = ({ endMs }: (typeof awaited)[number]): number => endMs ?? Number.POSITIVE_INFINITY;
  function walk(span: (typeof awaited)[number], untilMs: number, parentNode: number): void {
    // A wait for a connection belongs to the call's target.
    const node = span.type === "visit" || span.type === "call" ? span.node : parentNode;
    const isCutOff = span.failed || endOf(span) > untilMs;
    let nowMs = untilMs;
    for (;;) {
      const started = (childrenOf.get(span.index) ?? []).filter(({ startMs }) => startMs < nowMs);
      const last = maxBy(isCutOff ? started : started.filter((child) => endOf(child) <= nowMs), endOf);
      if (last === undefined) break;
      const endMs = Math.min(nowMs, endOf(last));
      charge(node, nowMs - endMs);
      walk(last, endMs, node);
      nowMs = last.startMs;
    }
    charge(node, nowMs - span.startMs);
  }
  const root = required(awaited[0], "root span");
  walk(root, endedMs ?? 0, root.node);
}

/** Compares each row's largest step with the simulator's, at a load that keeps every component below 70%. */
function compareTails(whole: Design) {
  const design = splitByService(withoutPeaks(withAutoSizes(whole, catalog)));
  const load = Math.min(1, 0.7 * (analysisOf(design).breaksFirst[0]?.load ?? Number.POSITIVE_INFINITY));
  const { journeys } = reportWithTails(design, load);
  const rates = journeys.map(({ offeredPerSecond }) => offeredPerSecond).filter((rate) => rate > 0);
  const durationMs = (2000 * tracedRequests) / Math.min(...rates);
  const options = { load, seed: 1, durationMs, warmUpMs: 0, scenario: null, tracedRequests };
  const { plan } = required(valueOrNull(planSimulation(design, catalog, options)), "plan");
  const run = new Replication(plan, 0);
  run.advance(durationMs, maxEvents);
  // The first tenth of the run warms up the queues.
  const completed = run
    .record()
    .traces.filter((each) => each.outcome === "completed" && each.arrivedMs > run.timeMs / 10);
  const latencyOf = ({ arrivedMs, endedMs }: RequestTrace): number => (endedMs ?? 0) - arrivedMs;
  const byJourney = Map.groupBy(completed, ({ journey }) => plan.model.journeyIds[journey]);
  return journeys.flatMap(({ id, flow }) => {
    const traces = [...(byJourney.get(id) ?? [])].sort((a, b) => latencyOf(b) - latencyOf(a));
    if (flow === undefined || traces.length < minTraces) return [];
    const byNode = new Map<string, number>();
    for (const trace of traces.slice(0, Math.round(traces.length / 100)))
      addCriticalPath(trace, (node, ms) => addTo(byNode, ownerId(plan.model.nodeIds[node] ?? ""), ms));
    const [simulated, ms] = required(
      maxBy(byNode, ([, each]) => each),
      "largest step",
    );
    const isDominant = ms > dominantFraction * sum([...byNode.values()]);
    return { id, isDominant, simulated, computed: tailSteps(flow)?.slowest?.nodeId };
  });
}

describe("the steps of the slowest 1%", () => {
  test("have the simulator's largest step in 90% of the realistic journeys where one step dominates", () => {
    const all = [...realisticDesigns, ...reviewedDesigns];
    const cases = bySize({ small: [parcel], full: all });
    const rows = cases.flatMap(({ id, open }) => compareTails(open()).map((row) => ({ design: id, ...row })));
    const dominated = rows.filter(({ isDominant }) => isDominant);
    const misses = dominated.filter(({ simulated, computed }) => simulated !== computed);
    expect(dominated.length).toBeGreaterThanOrEqual(cases.length);
    expect(misses.length, JSON.stringify(misses)).toBeLessThanOrEqual(0.1 * dominated.length);
  }, 900_000);

  test("name Maps for Track parcel, although Tracking is the largest step on average", () => {
    const design = parcel.open();
    const journey = reportWithTails(design).journeys.find(({ id }) => journeyName(design, id) === "Track parcel");
    const flow = required(journey?.flow, "flow");
    const names = [journeySteps(flow), tailSteps(flow)].map((steps) => nodeName(design, steps?.slowest?.nodeId ?? ""));
    expect(names).toEqual([expect.stringMatching(/^Tracking/), expect.stringMatching(/Maps/)]);
  });

  const search = "users reads 50/s -> api\napi -> search api 40ms";
  const withCall = (settings: object): Design => {
    const design = sketchFrom(search);
    const edges = mapRecords(design.edges, (edge) =>
      edge.source === "api" ? { ...edge, settings: { ...edge.settings, ...settings } } : edge,
    );
    return { ...design, edges };
  };

  test.each([
    ["a cache", () => sketchFrom("users reads 500/s -> lb -> api -> redis, postgres")],
    ["parallel calls", () => sketchFrom(`${search}, ads api 30ms: in parallel`)],
    ["repeated calls", () => withCall({ calls: 2.5 })],
    ["timeouts and retries", () => withCall({ timeoutMs: 80, retries: 2 })],
    ["hedging", () => withCall({ hedgeAfterMs: 50 })],
  ])("add up to the mean of the solver's slowest requests with %s, on every run", (_name, open) => {
    const design = open();
    const distribution = required(solutionAt(analysisOf(design), 1).solution.journeys[0]?.distribution, "distribution");
    const levels = range(200).map((index) => 0.99 + (0.01 * (index + 0.5)) / 200);
    const tailMs = sum(quantiles(distribution, levels)) / levels.length;
    const [first, second] = range(2).map(() => required(reportWithTails(design).journeys[0]?.flow, "flow"));
    expect(second?.tail).toEqual(first?.tail);
    expect((tailSteps(required(first, "flow"))?.meanMs ?? 0) / tailMs).toBeCloseTo(1, 1);
  });
});
