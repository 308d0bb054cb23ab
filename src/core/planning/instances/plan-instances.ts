import { type PreparedAnalysis, prepareAnalysis, reportAt } from "#src/core/compile/analyze.ts";
import { withAutoSizes } from "#src/core/compile/auto-size.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import type { Design, Problem } from "#src/core/design/document.ts";
import { availabilityTargetOf } from "#src/core/design/slo-targets.ts";
import { classifyNodesForPlanning, type ScalableNode } from "#src/core/sizing/scalable-nodes.ts";
import { formatCount } from "#src/core/util/format.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import type { Progress } from "#src/core/util/work-budget.ts";
import {
  defaultHeadroom,
  type InstancePlan,
  type PlanMetrics,
  type PlannedTarget,
  type PlanOptions,
} from "./instance-plan.ts";
import { computeLatencyContributors, computeUnloadedLatencies } from "./latency-breakdown.ts";
import {
  raiseForAvailability,
  raiseForCapacity,
  raiseForTargets,
  reduceCost,
  type Search,
  searchProgress,
  trimInstances,
} from "./search-counts.ts";
import {
  findFirstViolation,
  finiteOrNull,
  type InstanceCounts,
  isWithin,
  type PlanConstraints,
  type PlanLatencyTarget,
  sloExcess,
  type Trial,
  TrialSolver,
  withCounts,
} from "./trial-solver.ts";
import { trimWithinLimits } from "./trim-within-limits.ts";

type PlanOutcome = Result<InstancePlan, readonly Problem[]>;

/**
 * Utilization that approximates unlimited instances. Adding instances can't fix an SLO that is still missed at this
 * level.
 */
const overprovisionedUtilization = 0.02;
const maxOverprovisioned = 2_000;

const maxQuicklyTraded = 100;

/**
 * Finds the minimum instance counts that meet the headroom and every achievable latency SLO at the given load.
 * First sizes each component with the utilization law. Then greedily adds the instances that reduce missed percentiles
 * most. Finally removes instances until each remaining one is needed, which gives the reason for each change. Ties go
 * to cheaper instances.
 * Yields after each solve so that the caller can cancel.
 */
export function* planInstances(
  original: Design,
  catalog: Catalog,
  options: PlanOptions = {},
): Generator<Progress, PlanOutcome, undefined> {
  const { load = 1, headroom = defaultHeadroom, mayReduce = false, isQuick = false } = options;
  // Pin auto-sized counts as the starting point so that trials don't recompute them.
  const design = withAutoSizes(original, catalog);
  const prepared = prepareAnalysis(design, catalog);
  if (!prepared.ok) return fail(prepared.problem);
  const analysis = prepared.value;
  const { model } = analysis.compiled;
  const { scalable: scalableNodes, fixed: fixedNodes } = classifyNodesForPlanning(analysis, isQuick);
  const targets = model.journeys.flatMap(({ latencyTargets }, journey) =>
    latencyTargets.map((target): PlanLatencyTarget => ({ journey, ...target })),
  );
  const utilizationLimit = 1 - headroom;
  const solver = new TrialSolver(design, catalog, scalableNodes, load, targets);
  const currentCounts = scalableNodes.map(({ instances }) => instances);
  const minCounts = scalableNodes.map(({ instances }) => (mayReduce ? Math.min(instances, 2) : instances));
  const before = solver.solve(currentCounts);
  yield searchProgress(solver);

  const unloadedMs = computeUnloadedLatencies(analysis, targets);
  const achievable = new Set(
    [...targets.keys()].filter((index) => isWithin(unloadedMs[index] ?? 0, targets[index]?.ms ?? 0)),
  );
  const constraints: PlanConstraints = {
    maxTradedInstances: isQuick ? maxQuicklyTraded : Number.POSITIVE_INFINITY,
    journeyIds: model.journeyIds,
    maxUtilization: scalableNodes.map(() => utilizationLimit),
    scalableNodes,
    targets,
    active: achievable,
    availability: availabilitySlosOf(design, model.journeyIds).filter(
      ({ journey, target }) => (before.availability[journey] ?? 1) >= target,
    ),
  };

  const capacityCounts = yield* raiseForCapacity(solver, constraints, minCounts);
  const sized = solver.solve(capacityCounts);
  const isOver = (node: number, trial: Trial): boolean =>
    (trial.utilization[node] ?? 0) > utilizationLimit * (1 + 1e-9);
  // If a component can't reach the utilization target, relax its limit to its best utilization. It's reported as stuck.
  const relaxed: PlanConstraints = {
    ...constraints,
    maxUtilization: scalableNodes.map(({ node }) =>
      isOver(node, sized) ? (sized.utilization[node] ?? utilizationLimit) : utilizationLimit,
    ),
  };
  const available = yield* raiseForAvailability(solver, relaxed, capacityCounts, currentCounts);

  const overprovisioned = scalableNodes.map((scalableNode, index) => {
    const count = available[index] ?? 1;
    const utilization = finiteOrNull(solver.solve(available).utilization[scalableNode.node] ?? 0) ?? 1;
    return Math.min(
      scalableNode.maxInstances,
      Math.max(count, Math.min(maxOverprovisioned, Math.ceil((count * utilization) / overprovisionedUtilization))),
    );
  });
  const best = solver.solve(overprovisioned);
  yield searchProgress(solver);
  const reachable = {
    ...relaxed,
    active: new Set([...achievable].filter((index) => isMet(best.actualMs, targets, index))),
  };
  const met = yield* meetTargets(solver, reachable, available, overprovisioned);
  const fewest = yield* trimInstances(solver, reachable, met, minCounts);
  const cheapest = yield* reduceCost(solver, reachable, fewest, minCounts);
  const reduction = {
    design,
    catalog: catalog,
    load,
    maxUtilization: utilizationLimit,
    constraints: reachable,
    minCounts,
  };
  const { counts: final, limits } = yield* trimWithinLimits(solver, reduction, cheapest);
  const after = solver.solve(final);

  const bestCaseAnalysis = prepareWithCounts(design, catalog, scalableNodes, overprovisioned) ?? analysis;
  const plannedTargets = targets.map(({ journey, percentile, ms }, index): PlannedTarget => {
    const isMissed = !isMet(after.actualMs, targets, index);
    const outcome = !isMissed ? "met" : achievable.has(index) ? "stuck" : "impossible";
    return {
      journey: model.journeyIds[journey] ?? "",
      percentile,
      ms,
      beforeMs: finiteOrNull(before.actualMs[index] ?? 0),
      afterMs: finiteOrNull(after.actualMs[index] ?? 0),
      floorMs: finiteOrNull(unloadedMs[index] ?? 0),
      outcome,
      contributors:
        outcome === "met"
          ? []
          : computeLatencyContributors(bestCaseAnalysis, outcome === "impossible" ? 0 : load, journey),
    };
  });
  const metricsOf = (trial: Trial, counts: InstanceCounts) => ({
    instances: counts.reduce((sum, count) => sum + count, 0),
    maxLoad: trial.maxLoad,
    targetsMet: [...targets.keys()].filter((index) => isMet(trial.actualMs, targets, index)).length,
    ...costAndVerdict(prepareWithCounts(design, catalog, scalableNodes, counts) ?? analysis, load),
  });
  const changes = scalableNodes.flatMap((scalableNode, index) => {
    const to = final[index] ?? scalableNode.instances;
    if (to === scalableNode.instances) return [];
    const fewer = final.map((count, otherIndex) => (otherIndex === index ? count - 1 : count));
    const limit = limits.get(index);
    const exceeded = limit === undefined ? null : ({ of: "limit", node: scalableNode.id, description: limit } as const);
    return [
      {
        node: scalableNode.id,
        from: scalableNode.instances,
        to,
        because:
          to - 1 < (minCounts[index] ?? 1) ? null : (findFirstViolation(solver.solve(fewer), reachable) ?? exceeded),
        utilizationBefore: finiteOrNull(before.utilization[scalableNode.node] ?? 0),
        utilizationAfter: finiteOrNull(after.utilization[scalableNode.node] ?? 0),
      },
    ];
  });
  const stuck = [
    ...fixedNodes,
    ...scalableNodes.map(({ id, node, maxInstances }, index) => ({
      id,
      node,
      reason:
        final[index] === maxInstances
          ? `The planner is limited to ${formatCount(maxInstances, { digits: 15 })} instances.`
          : "More instances don't help, because partitions, a connection, or a component limit caps its throughput.",
    })),
  ]
    .filter(({ node }) => isOver(node, after))
    .map(({ id, node, reason }) => ({ node: id, utilization: finiteOrNull(after.utilization[node] ?? 0), reason }));
  return succeed({
    load,
    headroom,
    mayReduce,
    changes,
    stuck,
    targets: plannedTargets,
    before: metricsOf(before, currentCounts),
    after: metricsOf(after, final),
    evaluations: solver.evaluations,
  });
}

/** Runs `planInstances` to completion, for callers that don't need to cancel. */
export function computeInstancePlan(design: Design, catalog: Catalog, options: PlanOptions = {}): PlanOutcome {
  const run = planInstances(design, catalog, options);
  for (;;) {
    const step = run.next();
    if (step.done) return step.value;
  }
}

/**
 * Finds instance counts that meet the achievable SLOs. Adds instances greedily, then bisects toward `overprovisioned`
 * if that stalls.
 */
function* meetTargets(
  solver: TrialSolver,
  constraints: PlanConstraints,
  start: InstanceCounts,
  overprovisioned: InstanceCounts,
): Search<InstanceCounts> {
  const raised = yield* raiseForTargets(solver, constraints, start);
  if (sloExcess(solver.solve(raised), constraints) === 0) return raised;
  const interpolate = (fraction: number): InstanceCounts =>
    raised.map((count, index) =>
      Math.ceil(count + fraction * (Math.max(count, overprovisioned[index] ?? count) - count)),
    );
  let low = 0;
  let high = 1;
  while (high - low > 1 / 1024) {
    const middle = (low + high) / 2;
    const isEnough = findFirstViolation(solver.solve(interpolate(middle)), constraints) === null;
    yield searchProgress(solver);
    if (isEnough) high = middle;
    else low = middle;
  }
  return interpolate(high);
}

function isMet(actualMs: readonly number[], targets: readonly PlanLatencyTarget[], index: number): boolean {
  return isWithin(actualMs[index] ?? 0, targets[index]?.ms ?? 0);
}

function availabilitySlosOf(design: Design, journeyIds: readonly string[]): PlanConstraints["availability"] {
  return journeyIds.flatMap((id, journey) => {
    const target = availabilityTargetOf(design, design.journeys.get(id));
    return target === undefined ? [] : [{ journey, target }];
  });
}

function costAndVerdict(analysis: PreparedAnalysis, load: number): Pick<PlanMetrics, "monthlyCost" | "verdict"> {
  const { cost, verdict } = reportAt(analysis, load, { mayBePending: true, pathsOf: [] });
  return { monthlyCost: cost.monthlyTotal, verdict };
}

function prepareWithCounts(
  design: Design,
  catalog: Catalog,
  scalableNodes: readonly ScalableNode[],
  counts: InstanceCounts,
): PreparedAnalysis | null {
  const prepared = prepareAnalysis(withCounts(design, scalableNodes, counts), catalog);
  return prepared.ok ? prepared.value : null;
}
