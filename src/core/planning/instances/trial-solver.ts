import { type PreparedAnalysis, prepareAnalysis } from "#src/core/compile/analyze.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import type { Design } from "#src/core/design/document.ts";
import { quantiles } from "#src/core/engine/latency/quantile.ts";
import { successQuantileLevel } from "#src/core/engine/latency/success-quantile-level.ts";
import { solveModel } from "#src/core/engine/solve/solve-model.ts";
import type { ScalableNode } from "#src/core/sizing/scalable-nodes.ts";
import type { PlanViolation } from "./instance-plan.ts";

/** An instance count for each node that can be scaled, in node order. */
export type InstanceCounts = readonly number[];

export interface PlanLatencyTarget {
  readonly journey: number;
  readonly percentile: number;
  readonly ms: number;
}

/** Analysis results for one set of instance counts. Infinity means that the value never stabilizes. */
export interface Trial {
  /** Demand divided by capacity for each node's busiest instance, as if upstream nodes let all traffic through. */
  readonly utilization: readonly number[];
  /** Latency for each SLO, in the order of the targets. */
  readonly actualMs: readonly number[];
  readonly availability: readonly number[];
  /** Null if nothing limits the load. */
  readonly maxLoad: number | null;
}

export function withCounts(design: Design, scalableNodes: readonly ScalableNode[], counts: InstanceCounts): Design {
  const nodes = new Map(design.nodes);
  for (const [index, scalableNode] of scalableNodes.entries()) {
    const node = nodes.get(scalableNode.id);
    const count = counts[index] ?? scalableNode.instances;
    if (node === undefined || count === scalableNode.instances) continue;
    nodes.set(scalableNode.id, { ...node, settings: { ...node.settings, instances: count } });
  }
  return { ...design, nodes };
}

function runTrial(analysis: PreparedAnalysis, load: number, targets: readonly PlanLatencyTarget[]): Trial {
  const solution = solveModel(analysis.prepared, load, { details: false });
  const { compiled, loadIndependent } = analysis;
  return {
    utilization: compiled.stationOfNode.map((station, node) => {
      const stationResult = station === null ? undefined : solution.stations[station];
      if (stationResult === undefined) return 0;
      const mean = Number.isNaN(stationResult.offeredUtilization)
        ? Number.POSITIVE_INFINITY
        : stationResult.offeredUtilization;
      // With uneven load, use the busiest instance's utilization. If the node's threads block on downstream calls, use
      // the mean instead, because blocked time doesn't scale linearly with load.
      const isBlocking = compiled.resolved.nodes[node]?.serving?.holdsWorkerWhileWaiting === true;
      const breaking = loadIndependent.saturationLoad[node] ?? Number.POSITIVE_INFINITY;
      return isBlocking ? mean : Math.max(mean, load / breaking);
    }),
    actualMs: targets.map(({ journey, percentile }) => {
      const { distribution = null, successFraction = 0 } = solution.journeys[journey] ?? {};
      const level = successQuantileLevel(percentile, successFraction);
      return distribution === null || level === null
        ? Number.POSITIVE_INFINITY
        : (quantiles(distribution, [level])[0] ?? 0);
    }),
    availability: loadIndependent.journeyAvailability.map((availability, journey) => {
      const { distribution = null, successFraction = 0, offeredPerSecond = 0 } = solution.journeys[journey] ?? {};
      return offeredPerSecond === 0 ? availability : distribution === null ? 0 : availability * successFraction;
    }),
    maxLoad: analysis.breaksFirst[0]?.load ?? null,
  };
}

/** Analyzes a design with candidate instance counts and caches the results. */
export class TrialSolver {
  readonly #cache = new Map<string, Trial>();
  readonly #design: Design;
  readonly #catalog: Catalog;
  readonly #scalableNodes: readonly ScalableNode[];
  readonly #load: number;
  readonly #targets: readonly PlanLatencyTarget[];

  constructor(
    design: Design,
    catalog: Catalog,
    scalableNodes: readonly ScalableNode[],
    load: number,
    targets: readonly PlanLatencyTarget[],
  ) {
    this.#design = design;
    this.#catalog = catalog;
    this.#scalableNodes = scalableNodes;
    this.#load = load;
    this.#targets = targets;
  }

  get evaluations(): number {
    return this.#cache.size;
  }

  solve(counts: InstanceCounts): Trial {
    const key = counts.join(" ");
    const cached = this.#cache.get(key);
    if (cached !== undefined) return cached;
    const prepared = prepareAnalysis(withCounts(this.#design, this.#scalableNodes, counts), this.#catalog);
    // This shouldn't happen: every planned count is valid, and instance counts can't create a call cycle.
    if (!prepared.ok)
      throw new Error(`Analysis failed for instance counts ${key}: ${prepared.problem[0]?.message ?? ""}`);
    const trial = runTrial(prepared.value, this.#load, this.#targets);
    this.#cache.set(key, trial);
    return trial;
  }
}

export interface PlanConstraints {
  /** With more instances than this in total, the search doesn't trade them between components. */
  readonly maxTradedInstances: number;
  readonly journeyIds: readonly string[];
  /** Utilization limit for each scalable node. */
  readonly maxUtilization: readonly number[];
  readonly scalableNodes: readonly ScalableNode[];
  readonly targets: readonly PlanLatencyTarget[];
  /** Indices of the latency SLOs that the plan still tries to meet. */
  readonly active: ReadonlySet<number>;
  /** Availability SLOs that the plan must continue to meet. */
  readonly availability: readonly { readonly journey: number; readonly target: number }[];
}

/** Relative tolerance for rounding errors in utilization and percentiles. */
const tolerance = 1e-9;

/** Returns the first violated constraint, or null if all are met. */
export function findFirstViolation(trial: Trial, constraints: PlanConstraints): PlanViolation | null {
  const { journeyIds } = constraints;
  for (const [index, scalableNode] of constraints.scalableNodes.entries()) {
    const utilization = trial.utilization[scalableNode.node] ?? 0;
    if (utilization > (constraints.maxUtilization[index] ?? 1) * (1 + tolerance)) {
      return { of: "headroom", node: scalableNode.id, utilization: finiteOrNull(utilization) };
    }
  }
  for (const [index, { journey, percentile, ms }] of constraints.targets.entries()) {
    const actual = trial.actualMs[index] ?? 0;
    if (constraints.active.has(index) && !isWithin(actual, ms)) {
      return { of: "latency", journey: journeyIds[journey] ?? "", percentile, ms, actualMs: finiteOrNull(actual) };
    }
  }
  for (const { journey, target } of constraints.availability) {
    const actual = trial.availability[journey] ?? 1;
    if (actual < target) return { of: "availability", journey: journeyIds[journey] ?? "", target, actual };
  }
  return null;
}

/** Checks a latency against its target with a small margin, so that rounding can't flip the result later. */
export function isWithin(actualMs: number, targetMs: number): boolean {
  return actualMs <= targetMs * (1 - tolerance);
}

/** Scores how badly the plan misses its latency SLOs: the sum of log(actual / target) over the missed ones. */
export function sloExcess(trial: Trial, constraints: PlanConstraints): number {
  return constraints.targets.reduce((sum, { ms }, index) => {
    const actual = trial.actualMs[index] ?? 0;
    return constraints.active.has(index) && !isWithin(actual, ms) ? sum + Math.log(actual / ms) + tolerance : sum;
  }, 0);
}

export function finiteOrNull(value: number): number | null {
  return Number.isFinite(value) ? value : null;
}
