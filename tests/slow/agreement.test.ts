import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { peakToMeanRatio } from "#src/analysis/compile/peak-rates.ts";
import { maxLoadOf } from "#src/analysis/metrics/headline-metrics.ts";
import { refinedReport } from "#src/analysis/report/refined-report.ts";
import { listOutages } from "#src/analysis/what-if/outage.ts";
import { evaluateVariant } from "#src/analysis/what-if/variant.ts";
import { answerDesign } from "#src/api/answer-design.ts";
import { simulateDesign } from "#src/api/simulate-design.ts";
import { applyEdit } from "#src/core/design/commands/apply-edit.ts";
import type { Design, DesignNode, ScenarioEffect, Settings } from "#src/core/design/document.ts";
import type { SolverReport } from "#src/core/results/solver-report.ts";
import { descending, indexById, runToEnd, sumBy } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { once } from "#src/core/util/once.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { bySize, sampleOf } from "../support/sample-size.ts";
import { sketchFrom } from "../support/sketches.ts";
import { solve } from "../support/solved-state.ts";

type SolvedState = ReturnType<typeof solve>;

const sketches = ["ticketing", "b2b-saas", "ci-platform", "food-delivery", "news-site", "rag-assistant"];
const templateIds = [
  ...["auto-scaling", "kafka-pipeline", "work-queue", "rpc-services", "notifications"],
  ...["order-saga", "primary-replicas", "three-tier-vpc", "ticket-booking", "url-shortener"],
];

/** The simulator follows a daily pattern, but the analysis takes its peak, so this flattens the pattern at its peak. */
function solveAtPeak(design: Design): SolvedState {
  const journeys = [...design.journeys.values()].map((journey) => {
    const { arrivals, ...flat } = journey;
    const ratePerSecond = Number(journey.ratePerSecond) * peakToMeanRatio(journey);
    return arrivals?.pattern === "daily" ? { ...flat, ratePerSecond } : journey;
  });
  return solve({ ...design, journeys: indexById(journeys) });
}

const cases = [
  ...sketches.map((id) => ({
    id: `the ${id} sketch`,
    load: async () => sketchFrom(readFileSync(`tests/support/io/export-inputs/${id}.line.txt`, "utf8")),
  })),
  ...templateIds.map((id) => ({ id, load: () => templateDesign(id) })),
].map(({ id, load }) => ({ id, open: once(async () => solveAtPeak(await load())) }));

/** Collects comparisons, so that a failure lists every value that disagrees. */
class Comparisons {
  readonly disagreements: string[] = [];
  count = 0;
  collapseWarnings = 0;

  /** Two values agree within a fraction of the larger one, plus `slack`. */
  add(label: string, computed: number | null, other: number | null, fraction: number, slack = 0): void {
    const [first, second] = [computed ?? Number.NaN, other ?? Number.NaN];
    this.count++;
    if (!(Math.abs(first - second) <= fraction * Math.max(first, second) + slack))
      this.disagreements.push(`${label}: ${first.toPrecision(4)} against ${second.toPrecision(4)}`);
  }
}

describe.each(sampleOf(cases, 3))("in $id", ({ open }) => {
  test("the cost is the sum of its lines, and of the components and connections", async () => {
    const { cost, nodes, edges } = (await open()).report;
    const total = (items: readonly { readonly monthlyCost?: number | null }[]) =>
      expect.closeTo(
        sumBy(items, ({ monthlyCost }) => monthlyCost ?? 0),
        4,
      );
    expect(cost.monthlyTotal).toEqual(total(cost.lines));
    expect(cost.monthlyTotal).toEqual(total([...nodes, ...edges]));
    for (const { id, monthlyCost } of nodes)
      expect(monthlyCost ?? 0, id).toEqual(total(cost.lines.filter((line) => line.of === "node" && line.id === id)));
  });

  test("the verdict changes at each load limit", async () => {
    const state = await open();
    const { maxLoad, loadLimit } = state.report;
    const verdictAt = (load: number) => evaluateVariant(state, {}, load)?.report().verdict;
    expect([0.98, 1.02].map((factor) => verdictAt(factor * Number(maxLoad))?.overloaded)).toEqual([false, true]);
    if (loadLimit?.cause !== "latency" || loadLimit.load === 0) return;
    const meetsSlos = (load: number) => verdictAt(load)?.slos.every(({ type, met }) => met || type !== "latency");
    expect([0.97, 1.03].map((factor) => meetsSlos(factor * loadLimit.load))).toEqual([true, false]);
  }, 120_000);

  test("twice the instances or vCPUs make no metric worse, except the cost", async () => {
    const { design, report } = await open();
    const busiest = report.nodes.toSorted(descending(({ demandUtilization }) => demandUtilization));
    const edits = busiest.flatMap(({ id }) => doublingsOf(design.nodes.get(id)).map((each) => ({ [id]: each })));
    const larger = edits.flatMap((nodeSettings) => {
      const edited = applyEdit(design, { edit: { nodeSettings }, kinds: kindDirectory });
      return edited.ok ? { label: JSON.stringify(nodeSettings), design: edited.value } : [];
    });
    expect(larger.length).toBeGreaterThan(0);
    for (const { label, design: changed } of larger.slice(0, bySize({ small: 2, full: 6 }))) {
      const [before, after] = [harmsOf(report), harmsOf(solve(changed).report)];
      const worse = [...before].filter(([name, harm]) => Number(after.get(name)) > 1.01 * harm + 1e-12);
      expect(worse.map(([name, harm]) => `${label} ${name}: ${harm} to ${after.get(name)}`)).toEqual([]);
    }
  }, 120_000);
});

/** The machine is invalid if its family has no larger size. */
function doublingsOf(node: DesignNode | undefined): readonly Settings[] {
  const { instances, maxInstances, machine } = node?.settings ?? {};
  const doubled = String(machine).replace(/\.(\d*)(x?)large$/, (_, multiple, x) =>
    x === "" ? ".xlarge" : `.${2 * Number(multiple || 1)}xlarge`,
  );
  return [
    ...(typeof instances === "number" && maxInstances === undefined ? [{ instances: 2 * instances }] : []),
    ...(typeof machine === "string" && doubled !== machine ? [{ machine: doubled }] : []),
  ];
}

/** Returns metrics for which lower is better. */
function harmsOf(report: SolverReport): ReadonlyMap<string, number> {
  return new Map([
    ["1 / max load", 1 / (maxLoadOf(report) ?? Number.POSITIVE_INFINITY)],
    ...report.journeys.flatMap(({ id, latencyMs, answeredRatio }) => [
      [`p99 of ${id}`, latencyMs.p99 ?? Number.POSITIVE_INFINITY] as const,
      [`failures of ${id}`, 1 - answeredRatio] as const,
    ]),
  ]);
}

/** The component visits that a simulation aims for. One that needs several times more is left out. */
const visitBudget = 200_000;
/** A metric is compared only if a run has this many requests for it. */
const minRequests = 100;

const affordableSeconds = ({ nodes }: SolverReport, load: number): number =>
  visitBudget / (load * sumBy(nodes, ({ demandPerSecond }) => demandPerSecond));
const slowestSeconds = ({ nodes }: SolverReport): number =>
  Math.max(...nodes.map(({ residenceMs }) => residenceMs?.mean ?? 0)) / 1000;

async function compareSteady({ design, report }: SolvedState, multiple: number, found: Comparisons): Promise<void> {
  const load = multiple * Number(report.maxLoad);
  const affordable = affordableSeconds(report, load);
  const total = clamp(Math.max(affordable, 10 * slowestSeconds(report)), 3, 600);
  if (total > 6 * affordable) return;
  const seconds = 0.6 * total;
  const run = (await simulateDesign(design, { load, seconds, warmup: total - seconds, replications: 1 })).report;
  // The analysis of an overload is the state after the queues reach their timeouts, which a short run doesn't reach.
  const isTransient = multiple > 1 && total < 300;
  const compare = (expected: SolverReport, into: Comparisons): Comparisons => {
    for (const { id, demandPerSecond, arrivalsPerSecond, utilization, blockedBy } of expected.nodes) {
      const seen = itemById(run.nodes, id);
      if (seen === undefined || demandPerSecond * seconds < minRequests) continue;
      // Four standard deviations of a Poisson count.
      const noise = 4 / Math.sqrt(Math.max(1, seen.arrivalsPerSecond * seconds));
      const label = `${id} at ${multiple}× max`;
      into.add(`rate of ${label}`, arrivalsPerSecond, seen.arrivalsPerSecond, 0.1, noise * seen.arrivalsPerSecond);
      if (!(isTransient && blockedBy)) into.add(`utilization of ${label}`, utilization, seen.utilization, noise, 0.05);
    }
    for (const { id, offeredPerSecond, completedPerSecond, latencyMs, closed } of expected.journeys) {
      const [seen, label] = [itemById(run.journeys, id), `${id} at ${multiple}× max`];
      if (seen === undefined || offeredPerSecond * seconds < minRequests) continue;
      // The simulator gives no p99 from too few requests.
      const p99 = seen.latencyMs.p99.value;
      if (multiple < 1 && p99 !== null) into.add(`p99 of ${label}`, latencyMs.p99, p99, 0.25, 1);
      const unfinished = 1 - Number(completedPerSecond) / offeredPerSecond;
      if (closed !== null || (isTransient && unfinished > 0.99)) continue;
      const simulated =
        multiple < 1 ? seen.errorRate : Math.max(0, 1 - seen.completedPerSecond / seen.offeredPerSecond);
      const slack = (multiple < 1 ? 0.02 : 0.05) + 2 / Math.sqrt(offeredPerSecond * seconds);
      into.add(`failures of ${label}`, unfinished, simulated, 0, slack);
    }
    return into;
  };
  const state = solve(design, load);
  // Refinement is slow, and it only replaces values that the formulas get wrong.
  const needsRefinement = compare(state.report, new Comparisons()).disagreements.length > 0;
  compare(needsRefinement ? refinedReport(state) : state.report, found);
}

/** Compares a what-if answer with a simulation that runs until the predicted recovery. */
async function compareTimed(
  { design, report }: SolvedState,
  load: number,
  effect: ScenarioEffect & { readonly atMs: number; readonly forMs: number },
  found: Comparisons,
): Promise<void> {
  const probed = { ...design, scenarios: indexById([{ id: "probe", effects: [effect] }]) };
  const { impact = expect.unreachable() } = runToEnd(answerDesign(probed, { question: "probe", load })).answer;
  // The answer then says that its totals don't hold.
  if (impact.mayCollapse.length > 0) {
    found.collapseWarnings++;
    return;
  }
  const shortest = (effect.atMs + (effect.type === "traffic" ? 4 : 2.6) * effect.forMs) / 1000;
  const recovered = (effect.atMs + effect.forMs + 1.5 * (impact.recoveryMs ?? 0)) / 1000;
  const options = { scenario: "probe", load, seconds: clamp(recovered, shortest, 3 * shortest), warmup: 1 };
  const { totals, seconds } = (await simulateDesign(probed, { ...options, replications: 1 })).report;
  // The answer counts only the failures that the effect adds.
  const usual =
    load === 1 ? sumBy(report.journeys, (each) => each.offeredPerSecond - Number(each.completedPerSecond)) : 0;
  const label = `${effect.type} ${effect.target ?? ""}`.trim();
  const added = totals.failedRequests - usual * seconds;
  found.add(`failures in ${label}`, impact.failedRequests, added, 0.25, 20 + 0.01 * impact.requests);
  // The simulator reports no backlog below 100 requests or 0.1 s of traffic.
  const resolution = 100 + (100 * impact.requests) / effect.forMs;
  if (effect.type === "traffic")
    found.add("backlog in a spike", impact.peakBacklog, totals.peakBacklog?.count ?? 0, 0.25, resolution);
}

/** One outage of each group is simulated. */
const outageGroups = [
  { scope: "part", kinds: /cache/ },
  { scope: "part", kinds: /database|store/ },
  { scope: "part", kinds: /queue|stream$|pub-sub|external|provider/ },
  { scope: "instance", kinds: /^(service|web-server|auto-scaling-group)$/ },
];

const simulatedChecks: Readonly<Record<string, (state: SolvedState, found: Comparisons) => Promise<void>>> = {
  async "steady loads"(state, found) {
    for (const multiple of [0.5, 0.9, 1.5]) await compareSteady(state, multiple, found);
  },
  async outages(state, found) {
    const { design, analysis, report } = state;
    const load = Math.min(1, 0.7 * Number(report.maxLoad), affordableSeconds(report, 1) / 30);
    const outages = listOutages(analysis);
    const effects = outageGroups.flatMap(({ scope, kinds }) => {
      const outage = outages.find(
        (each) => each.scope === scope && kinds.test(design.nodes.get(each.target)?.kind ?? ""),
      );
      return outage?.effects[0] ?? [];
    });
    for (const effect of sampleOf(effects, 2))
      await compareTimed(state, load, { ...effect, atMs: 3000, forMs: 10_000 }, found);
  },
  async "a spike"(state, found) {
    const load = 0.5 * Number(state.report.maxLoad);
    // The spike and the recovery have six times the requests of the spike's duration at the usual load.
    const affordable = affordableSeconds(state.report, load) / 3;
    const seconds = clamp(affordable, 2, 20);
    if (seconds > 4 * affordable || slowestSeconds(state.report) > seconds / 2) return;
    await compareTimed(state, load, { type: "traffic", amount: 3, atMs: 1500, forMs: 1000 * seconds }, found);
  },
};

/** By design and check, the labels of the comparisons that are known to disagree. */
const knownDisagreements: Readonly<Record<string, readonly string[]>> = {
  "the rag-assistant sketch, a spike": ["backlog in a spike"],
};

/** Long jobs or a high max load put these runs over the budget. */
const overBudget = [
  "the ci-platform sketch, steady loads",
  "the ci-platform sketch, a spike",
  "kafka-pipeline, a spike",
  "url-shortener, a spike",
];

describe.each(Object.entries(simulatedChecks))("the simulator confirms %s", (name, check) => {
  test.each(sampleOf(cases, 6).filter(({ id }) => !overBudget.includes(`${id}, ${name}`)))(
    "in $id",
    async ({ id, open }) => {
      const found = new Comparisons();
      await check(await open(), found);
      const labels = found.disagreements.map((text) => text.split(":")[0]);
      expect(labels, found.disagreements.join("\n")).toEqual(knownDisagreements[`${id}, ${name}`] ?? []);
      expect(found.count + found.collapseWarnings, "comparisons within the budget").toBeGreaterThan(0);
    },
    600_000,
  );
});
