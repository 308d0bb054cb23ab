import { hasRequests } from "#src/analysis/compile/results/journey-latencies.ts";
import { withoutScheduledJobs } from "#src/analysis/metrics/worst-journey.ts";
import { isGradual, membersOf, type Need, type Remedy } from "#src/analysis/remedies/remedy.ts";
import { firstRemedy, ruledOutFor } from "#src/analysis/remedies/remedy-catalog.ts";
import { withDisks } from "#src/analysis/remedies/stored-data.ts";
import type { Trial } from "#src/analysis/remedies/usages.ts";
import type { Design } from "#src/core/design/document.ts";
import { isScheduledJourney } from "#src/core/design/queries.ts";
import { isDerivedId } from "#src/core/design/replica-set-id.ts";
import { quantile } from "#src/core/engine/latency/quantile.ts";
import { exceedsTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { withReplicaLoads } from "#src/core/results/loads-report.ts";
import { maxBy, sumBy } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { estimateDigits, roundDown } from "#src/core/util/precision.ts";
import { required } from "#src/core/util/required.ts";
import { daysUntilLoad } from "./days-until-load.ts";
import { type AppliedRemedy, type Fit, fitLoad, type Search, type Sizer } from "./fit-load.ts";
import { dataSizeAssumptions } from "./plan-notes.ts";
import { finishDesign, withChosenSizes, withinStep } from "./plan-sizer.ts";
import type { Bottleneck, PlanMetrics, PlannedMove, RunnerUp, ScalingStep } from "./scaling-plan.ts";
import { sizeRanges } from "./size-ranges.ts";
import { sloLatencyMs } from "./slo-misses.ts";
import { changesOf } from "./step-changes.ts";

/** The designs of a plan, before they're described. */
export interface Schedule {
  /** The design with only the changes that today's peak needs. */
  readonly now: Fit;
  /** The end of each step. */
  readonly fits: readonly Fit[];
  /** By step, the SLOs that it gives up. */
  readonly notices: readonly (readonly ScalingStep[] | undefined)[];
}

interface History extends Schedule {
  readonly today: Trial;
  /** The steps that are already described. */
  readonly steps: readonly ScalingStep[];
}

/** Rounds a load down to two significant digits. A plan's inputs don't justify more. */
export const floorLoad = (load: number): number => roundDown(load, estimateDigits);

/** Describes one step of a schedule. */
export function* buildStep(sizer: Sizer, { today, now, fits, steps }: History, index: number): Search<ScalingStep> {
  const fit = required(fits[index], "step");
  const previous = {
    design: steps.findLast(({ drafts }) => drafts)?.drafts?.end ?? sizer.given,
    trial: fits[index - 1]?.trial ?? today,
  };
  const [fromLoad, toLoad] = [previous.trial.load, fit.trial.load];
  const upFront = fit.applied.map(({ remedy }) => remedy).filter((remedy) => !isGradual(remedy));
  // A stream is split once, but its consumers follow the load.
  const designWith = (remedies: readonly Remedy[]): Design =>
    remedies.reduce((changed, remedy) => (remedy.consumer?.split ?? remedy).apply(changed), previous.design);
  const startWith = (remedies: readonly Remedy[]): Search<Fit> =>
    fitLoad(withinStep(sizer), { design: designWith(remedies), applied: [] }, fromLoad);
  const start = index === 0 ? now : yield* startWith(upFront);
  // A component that the step adds has its size from the start.
  const changes = changesOf(fits, index).filter(({ remedy }) => previous.design.nodes.has(remedy.node));
  const earlier = steps.flatMap(({ change }) => change.moves);
  const moveOf = ({ type, node, members, title, tradeOff, assumptions }: Remedy, dueAt: number): PlannedMove => ({
    ...{ type, node, title, tradeOff, assumptions },
    ...(members && { members }),
    neededAtLoad: floorLoad(clamp(dueAt, fromLoad, toLoad)),
    isRepeated: earlier.some((move) => move.type === type && membersOf(move).includes(node)),
  });
  const end = required(fits.at(-1), "step").trial;
  const moves = changes.map((change) => ({
    ...moveOf(change.remedy, change.dueAt),
    assumptions: [...dataSizeAssumptions(change, today, end), ...change.remedy.assumptions],
  }));
  const forced = changes.filter(({ remedy }) => remedy.type !== "redundancy");
  const lead =
    (index > 0 ? forced.find(({ remedy }) => !isGradual(remedy) && remedy.type !== "pooler") : undefined) ?? forced[0];

  let runnerUp: RunnerUp | null = null;
  const other = lead && alternativeTo(lead, fits, toLoad);
  if (lead && other) {
    const isKept = ({ type, node }: Remedy): boolean =>
      type !== lead.remedy.type || !membersOf(lead.remedy).includes(node);
    const [own, chosen] = [
      metricsOf((yield* startWith([...upFront.filter(isKept), other])).trial),
      metricsOf((index === 0 ? yield* startWith(upFront) : start).trial),
    ];
    runnerUp = {
      move: moveOf(other, lead.dueAt),
      load: fromLoad,
      monthlyCost: own.monthlyCost,
      p99Ms: own.p99Ms,
      chosenMonthlyCost: chosen.monthlyCost,
      chosenP99Ms: chosen.p99Ms,
      reason: Number(own.monthlyCost) > Number(chosen.monthlyCost) ? "cost" : "effort",
    };
  }
  const finalDesign = finishDesign(sizer.given, fit.design);
  const { monthlyTotal, isLowerBound, digits } = fit.trial.cost();
  return {
    fromLoad,
    toLoad,
    neededInDays: daysUntilLoad(sizer.given, fromLoad),
    bottleneck: lead?.need
      ? needAtLoad(lead.need, lead.dueAt * (lead.need.utilization / lead.need.target), fromLoad)
      : null,
    change: {
      type: changes.length === 0 ? "instances" : "architecture",
      moves,
    },
    sizes: sizeRanges(previous.trial, start.trial, fit.trial),
    monthlyCost: monthlyTotal,
    isCostLowerBound: isLowerBound,
    costDigits: digits,
    startingMonthlyCost: start.trial.cost().monthlyTotal,
    ...slowestOf(fit.trial),
    runnerUp,
    ruledOut: lead?.need?.resource === "capacity" ? ruledOutFor(lead.context, lead.need.node) : [],
    design: withChosenSizes(finalDesign, today, fit.trial),
    drafts: { start: designWith(upFront), end: finalDesign, priced: withDisks(finalDesign, fit.trial) },
  };
}

/** Returns a remedy that the plan doesn't use, and that would replace a change until a load. */
function alternativeTo(
  { remedy, context, need, dueAt }: AppliedRemedy,
  fits: readonly Fit[],
  load: number,
): Remedy | null {
  // A plan shards only if nothing else lasts.
  if (need?.resource !== "capacity" || isGradual(remedy) || remedy.type === "shards") return null;
  const excess = (load * (remedy.slack ?? 1)) / dueAt;
  const used = fits.flatMap(({ applied }) => applied.map((each) => each.remedy));
  const isAlternative = ({ type, node, remaining }: Remedy): boolean =>
    !exceedsTarget(remaining * excess, 1) && !used.some((each) => each.type === type && membersOf(each).includes(node));
  return firstRemedy(context, { ...need, utilization: need.target * excess }, isAlternative);
}

/** Describes a need that was measured at one load as of another. If it's still within its target there, it reaches that. */
export function needAtLoad(
  { node, resource, utilization, target }: Need,
  measuredAt: number,
  load: number,
): Bottleneck {
  return { type: "utilization", node, resource, utilization: Math.max(target, (utilization * load) / measuredAt) };
}

/** A step that changes nothing, and asks the user to review an SLO or, without one, to add traffic. */
export function noticeStep(design: Design, load: number, bottleneck: Bottleneck | null): ScalingStep {
  return {
    fromLoad: load,
    toLoad: load,
    neededInDays: daysUntilLoad(design, load),
    bottleneck,
    change: { type: bottleneck === null ? "add-traffic" : "review-slo", moves: [] },
    sizes: [],
    monthlyCost: null,
    startingMonthlyCost: null,
    p99Ms: null,
    runnerUp: null,
    ruledOut: [],
    design,
  };
}

function slowestOf({ solution, compiled: { model, resolved } }: Trial): Pick<ScalingStep, "p99Ms" | "slowestJourney"> {
  const journeys = solution().journeys.map((result, index) => {
    const id = required(model.journeyIds[index], "journey");
    const { offeredPerSecond } = result;
    return { id, index, result, offeredPerSecond, isScheduled: isScheduledJourney(resolved.design, id) };
  });
  const latencies = withoutScheduledJobs(journeys, ({ index, result }) =>
    (model.journeys[index]?.latencyTargets ?? []).some(
      ({ percentile, ms }) => (sloLatencyMs(result, percentile) ?? Number.POSITIVE_INFINITY) > ms,
    ),
  ).flatMap(({ id, result }) => {
    const p99Ms = hasRequests(result) && result.distribution !== null ? quantile(result.distribution, 0.99) : null;
    return p99Ms === null ? [] : { p99Ms, slowestJourney: id };
  });
  return maxBy(latencies, ({ p99Ms }) => p99Ms) ?? { p99Ms: null };
}

export function metricsOf(trial: Trial): PlanMetrics {
  const { load, compiled } = trial;
  const { monthlyTotal, isLowerBound, digits } = trial.cost();
  return {
    load,
    ratePerSecond: load * sumBy(compiled.model.journeys, ({ ratePerSecond }) => ratePerSecond),
    nodes: withReplicaLoads(trial.loads()).filter(
      ({ id, capacityPerSecond }) => capacityPerSecond !== null && !isDerivedId(id),
    ),
    monthlyCost: monthlyTotal,
    isCostLowerBound: isLowerBound,
    costDigits: digits,
    p99Ms: slowestOf(trial).p99Ms,
  };
}
