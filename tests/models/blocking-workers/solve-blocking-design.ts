import { catalog, kindDirectory } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { simulationReport } from "#src/analysis/compile/simulation/simulation-report.ts";
import { planDesignRun } from "#src/analysis/metrics/simulation/simulate-design.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { SimulationRun } from "#src/core/engine/simulation/results/simulation-run.ts";
import { compareSolvers, type SolverMetric } from "../two-solvers/compare-solvers.ts";
import { blockingDesign } from "./designs.ts";
import { sharedBackendDesign } from "./shared-backend-designs.ts";

/** A design's max throughput in req/s, from the analytic model and from the simulation. */
export interface ThroughputLimit {
  readonly theory: number;
  readonly measured: number;
  /** The half-width of the 95% confidence interval. */
  readonly halfWidth: number;
}

export const REPLICATIONS = 10;
/** Max throughput is measured at this multiple of the design's load limit. */
const OVERLOAD = 1.6;

/** Solves a random design with both solvers. Each simulated metric is based on `requests` requests. */
export function solveBlockingDesign(
  index: number,
  requests: number,
): { metrics: readonly SolverMetric[]; limit: ThroughputLimit } {
  const { file, loadFraction } = blockingDesign(index);
  const {
    design,
    figures,
    perSecond,
    most: loadLimit,
    isClosed,
  } = compareBelowLimit(file, loadFraction, index, requests);
  const theory = perSecond * loadLimit;
  // With a bounded queue or think time, only a much higher load keeps the threads busy.
  const needsMore = isClosed || file.includes("queueLimit");
  const overload = needsMore ? Math.ceil(3 * OVERLOAD * loadLimit) : OVERLOAD * loadLimit;
  // All requests enter through the last component.
  const last = simulateNodes(design, overload, index, requests / 2 / REPLICATIONS / theory).at(-1);
  return { metrics: figures, limit: limitOf(theory, last) };
}

/**
 * Like `solveBlockingDesign`, but for a shared backend. Callers compete for it, so this compares each saturated pool's
 * throughput at 10% above the first saturation point.
 */
export function solveSharedBackendDesign(
  index: number,
  requests: number,
): { metrics: readonly SolverMetric[]; limits: ThroughputLimit[] } {
  const { file, loadFraction } = sharedBackendDesign(index);
  const {
    design,
    analysis,
    figures,
    perSecond,
    most: loadLimit,
  } = compareBelowLimit(file, loadFraction, index, requests);
  const { nodes } = reportAt(analysis, 1.1 * loadLimit);
  const measured = simulateNodes(design, 1.1 * loadLimit, index, requests / REPLICATIONS / (perSecond * loadLimit));
  const limits = nodes.flatMap(({ saturated, completedPerSecond }, index) =>
    saturated ? [limitOf(completedPerSecond, measured[index])] : [],
  );
  return { metrics: figures, limits };
}

function compareBelowLimit(file: string, loadFraction: number, index: number, requests: number) {
  const read = readDesignFile(file, kindDirectory);
  const analysis = read.ok ? prepareAnalysis(read.value, catalog) : read;
  if (!read.ok || !analysis.ok) throw new Error(`Design ${index} is invalid: ${JSON.stringify(analysis)}`);
  const { journeys } = analysis.value.prepared.model;
  const perSecond = journeys.reduce((sum, { ratePerSecond }) => sum + ratePerSecond, 0);
  const loadLimit = analysis.value.breaksFirst[0]?.load ?? 0;
  // Journeys with a fixed number of users stay at 1× load, because user counts are integers.
  const isClosed = journeys.some(({ closed }) => closed !== null);
  const load = isClosed ? 1 : loadFraction * loadLimit;
  const seconds = requests / REPLICATIONS / (perSecond * Math.min(load, loadLimit));
  const compared = compareSolvers(read.value, { load, seed: index, seconds, sliceEvents: 100 * requests });
  if (typeof compared === "string") throw new Error(`Design ${index} ${compared}`);
  return {
    design: read.value,
    analysis: analysis.value,
    figures: compared.metrics,
    perSecond,
    most: loadLimit,
    isClosed,
  };
}

function simulateNodes(design: Design, load: number, seed: number, seconds: number) {
  const options = { load, seed, seconds, warmUpSeconds: seconds / 2, scenario: null, tracedRequests: 0 };
  const run = planDesignRun(design, catalog, options);
  if (!run.ok) throw new Error(`Design ${seed} can't be simulated`);
  const simulation = new SimulationRun(run.value.plan, REPLICATIONS);
  while (!simulation.advance(1e6));
  return simulationReport(run.value, simulation.result).nodes;
}

function limitOf(theory: number, node: ReturnType<typeof simulateNodes>[number] | undefined): ThroughputLimit {
  return { theory, measured: node?.completedPerSecond ?? 0, halfWidth: node?.intervals?.completedPerSecond ?? 0 };
}
