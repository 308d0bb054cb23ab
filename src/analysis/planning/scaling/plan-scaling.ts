import { hasTraffic, isIdleJourney } from "#src/analysis/compile/journey-rates.ts";
import { hasAutoPartitions } from "#src/analysis/compile/link/consumer-partitions.ts";
import { replicasOf } from "#src/analysis/compile/resolve/replica-reads.ts";
import { type Catalog, instancesOf } from "#src/analysis/compile/resolve/resolved-design.ts";
import { originOf } from "#src/analysis/compile/sizing-load.ts";
import { addRedundancy, repartition } from "#src/analysis/remedies/add-instances.ts";
import { holdsData } from "#src/analysis/remedies/data-access.ts";
import { explainLimit } from "#src/analysis/remedies/explain-limit.ts";
import { isGradual, membersOf } from "#src/analysis/remedies/remedy.ts";
import { ruledOutFor } from "#src/analysis/remedies/remedy-catalog.ts";
import { RemedyContext } from "#src/analysis/remedies/remedy-context.ts";
import { createTrial, type Trial } from "#src/analysis/remedies/usages.ts";
import { variantOrProblems } from "#src/analysis/what-if/variant.ts";
import type { Design, Problem } from "#src/core/design/document.ts";
import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import { keyBy, runToEnd } from "#src/core/util/collections.ts";
import { formatMultiple } from "#src/core/util/format.ts";
import { type Result, succeed } from "#src/core/util/result.ts";
import { buildStep, floorLoad, metricsOf, needAtLoad, noticeStep, type Schedule } from "./build-step.ts";
import {
  type Fit,
  fitLoad,
  keyOf,
  meetSlos,
  missesOf,
  needsOf,
  type Search,
  type Sizer,
  withRemedies,
} from "./fit-load.ts";
import { firstChecks, planNotes } from "./plan-notes.ts";
import { finishDesign, planSizer, withAssumedWrites, withIdleMachines, withoutDataStores } from "./plan-sizer.ts";
import {
  defaultHeadroom,
  defaultScalingLoad,
  type ScalingOptions,
  type ScalingPlan,
  type ScalingProgress,
  type ScalingStep,
  type ScalingStop,
} from "./scaling-plan.ts";
import { sloKey, withCause } from "./slo-misses.ts";
import { towardTarget } from "./toward-target.ts";

type Outcome = Result<ScalingPlan, readonly Problem[]>;

/**
 * Plans the changes that keep a design within its SLOs and utilization target up to a load. It designs the
 * target first, and then schedules each of the target's changes for the load that needs it, so no step undoes another.
 * Yields before each trial so that the caller can cancel.
 */
export function* planScaling(
  sized: Design,
  catalog: Catalog,
  { load = defaultScalingLoad, headroom = defaultHeadroom }: ScalingOptions = {},
): Generator<ScalingProgress, Outcome, undefined> {
  const drawn = variantOrProblems({ design: originOf(sized), catalog }, {}, 1);
  if (!drawn.ok) return drawn;
  const design = withIdleMachines(withAssumedWrites(drawn.value), createTrial(drawn.value), load);
  const given = design === drawn.value.design ? drawn : variantOrProblems({ design, catalog }, {}, 1);
  if (!given.ok) return given;
  if (!hasTraffic(design))
    return succeed({ load, headroom, steps: [noticeStep(design, 1, null)], stop: null, notes: [], evaluations: 0 });
  const [today, steps] = [createTrial(given.value), [] as ScalingStep[]];
  const search = searchSteps(planSizer(design, catalog, headroom), today, Math.max(1, load), steps);
  let published: readonly ScalingStep[] = [];
  for (let evaluations = 0; ; evaluations++) {
    const next = search.next();
    if (next.done) {
      const { end, stop } = next.value;
      const first = steps.find(({ change }) => change.type !== "review-slo");
      const metrics = {
        today: metricsOf(today),
        unchanged: metricsOf(createTrial(today.at(load))),
        planned: metricsOf(end),
      };
      const checked = steps.map((step) =>
        step === first ? { ...step, checks: firstChecks(design, today, end, load) } : step,
      );
      return succeed({ load, headroom, steps: checked, stop, notes: planNotes(today, end), metrics, evaluations });
    }
    if (published.length < steps.length) published = [...steps];
    const text = `Planning for ${formatMultiple(load)}`;
    yield { done: evaluations, total: null, steps: published, text };
  }
}

/** Runs `planScaling` to completion, for callers that don't need to cancel. */
export function computeScalingPlan(design: Design, catalog: Catalog, options: ScalingOptions = {}): Outcome {
  return runToEnd(planScaling(design, catalog, options));
}

/** A step that would cover less growth than this joins the one before it. */
const minStepGrowth = 1.5;

/** The changes after today's are grouped into about this many steps. */
const laterSteps = 5;

/** A resource that nothing relieves, and that's already past the target, may run up to this utilization. */
const relaxedUtilization = 0.95;

/** Appends each step to `steps` as soon as it's described. Returns the last step's trial. */
function* searchSteps(
  sizer: Sizer,
  today: Trial,
  load: number,
  steps: ScalingStep[],
): Search<{ end: Trial; stop: ScalingStop | null }> {
  const start = yield* withFailover(sizer, today);
  const { stuck } = yield* fitLoad(sizer, start, 1);
  for (const need of stuck.filter(({ utilization }) => !saturates(utilization)))
    sizer.relaxed.set(keyOf(need), Math.max(need.utilization, relaxedUtilization));

  let stop: ScalingStop | null = null;
  for (;;) {
    const ceiling: number = stop?.load ?? load;
    const fitted = yield* fitLoad(sizer, yield* fitLoad(withoutDataStores(sizer), start, ceiling), ceiling);
    const isBlocked = fitted.stuck.length > 0;
    const target = isBlocked ? fitted : yield* meetSlos(sizer, fitted);
    const schedule =
      isBlocked && ceiling > 1 ? null : yield* scheduleSteps(towardTarget(sizer, target), start, ceiling);
    const end = schedule?.fits.at(-1) ?? target;
    stop = stopOf(end) ?? stop;
    // A plan that ends early gets a smaller target, so that it buys nothing for a load that it can't reach.
    if (schedule === null || (end.stuck.length > 0 && ceiling > 1)) continue;
    for (const index of schedule.fits.keys()) {
      steps.push(...(schedule.notices[index] ?? []));
      steps.push(yield* buildStep(sizer, { ...schedule, today, steps }, index));
    }
    return { end: end.trial, stop };
  }
}

/** Returns the limit that nothing removes from a fit, or null if there's none. */
function stopOf({ stuck: [limit], trial }: Fit): ScalingStop | null {
  if (limit === undefined) return null;
  const load = Math.max(1, floorLoad((trial.load / limit.pressure) * (limit.pressure < 1.01 ? 0.99 : 1)));
  return {
    load,
    bottleneck: needAtLoad(limit, trial.load, load),
    reason: explainLimit(trial.compiled, limit.node, limit.resource),
    ruledOut: ruledOutFor(new RemedyContext(trial), limit.node),
  };
}

/** Sizes the design for today, and then for each stretch of growth. It ends early at a fit that's stuck. */
function* scheduleSteps(scheduler: Sizer, start: Fit, ceiling: number): Search<Schedule> {
  const sizer = { ...scheduler, waived: new Set<string>() };
  const fits: Fit[] = [];
  const notices: ScalingStep[][] = [];
  function* settle(fit: Fit, base: Design, fromLoad: number): Search<Fit> {
    if (fit.stuck.length > 0) return fit;
    const settled = yield* meetSlos(sizer, fit);
    // Give up an SLO that nothing meets, so that it doesn't hide the rest of the plan.
    for (const miss of missesOf(sizer, settled)) {
      sizer.waived.add(sloKey(miss));
      const notice = noticeStep(base, fromLoad, withCause(miss, settled.trial));
      notices[fits.length] = [...(notices[fits.length] ?? []), notice];
    }
    return settled;
  }

  const now = yield* settle(yield* fitLoad(sizer, start, 1), sizer.given, 1);
  if (now.stuck.length > 0) return { now, fits: [now], notices };
  const stepGrowth = Math.max(minStepGrowth, ceiling ** (1 / laterSteps));
  for (let previous = now; ; ) {
    const isFirst = fits.length === 0;
    const from = previous.trial.load;
    const extended = yield* extend(sizer, previous, isFirst ? 1 : from * stepGrowth, ceiling);
    const split = yield* withRepartitions(sizer, isFirst ? start.trial : previous.trial, extended, ceiling);
    const fit = yield* settle(split, isFirst ? sizer.given : previous.design, from);
    const isOnlyGrowth = notices[fits.length] === undefined && fit.applied.every(({ remedy }) => isGradual(remedy));
    const continued = isOnlyGrowth ? fits.pop() : undefined;
    fits.push({ ...fit, applied: [...(continued?.applied ?? []), ...fit.applied] });
    if (fit.stuck.length > 0 || fit.trial.load >= ceiling) return { now, fits, notices };
    previous = { ...fit, design: finishDesign(sizer.given, fit.design), applied: [] };
  }
}

/** Sizes a design for a load, and then for the highest load that needs only gradual changes. */
function* extend(sizer: Sizer, start: Fit, minLoad: number, ceiling: number): Search<Fit> {
  const snap = (load: number): number => (load * minStepGrowth >= ceiling ? ceiling : floorLoad(load));
  // With the smallest increment, a change that's nearly due joins today's.
  let load = snap(Math.max(minLoad, 1.1, nextLimit(sizer, start.trial, ceiling)));
  for (let fit = start; ; ) {
    fit = yield* fitLoad(sizer, fit, load);
    const next = fit.stuck.length > 0 ? load : snap(nextLimit(sizer, fit.trial, ceiling));
    if (next <= load) return fit;
    load = next;
  }
}

/** Estimates the load at which a resource first needs more than a gradual change. */
function nextLimit(sizer: Sizer, trial: Trial, ceiling: number): number {
  const context = new RemedyContext(trial, sizer.given);
  let limit = ceiling;
  for (const need of needsOf(sizer, context, trial)) {
    if (trial.load / need.pressure >= limit) break;
    // Connections follow the callers' instance counts instead of the load.
    if (need.resource === "connections") continue;
    const utilization = (need.utilization * ceiling) / trial.load;
    const remedy = sizer.choose(context, { ...need, utilization }, trial).at(-1);
    if (!remedy || !isGradual(remedy)) limit = Math.min(limit, (trial.load * (remedy?.slack ?? 1)) / need.pressure);
  }
  return limit;
}

/** Auto-sizing adds partitions unnoticed, but that's a migration. So name it, and size it for the end of the plan. */
function* withRepartitions(sizer: Sizer, before: Trial, fit: Fit, ceiling: number): Search<Fit> {
  const [context, { load }] = [new RemedyContext(fit.trial), fit.trial];
  const added = before.compiled.resolved.nodes.flatMap(({ node: { id }, settings }) => {
    const [stream, from] = [context.node(id), Number(settings["partitions"])];
    const needed = Number(stream.settings["partitions"]);
    if (!(needed > from && hasAutoPartitions(stream.node))) return [];
    return {
      remedy: repartition(context, [stream], needed, ceiling / load),
      context,
      need: null,
      dueAt: (load * from) / needed,
    };
  });
  const next = added.length > 0 && fit.stuck.length === 0 ? yield* withRemedies(sizer, fit, added) : null;
  return next === null ? fit : yield* fitLoad(sizer, next, load);
}

/** Gives failover to each single point of failure, and to each data store or cache that has only one copy. */
function* withFailover(sizer: Sizer, today: Trial): Search<Fit> {
  const fit = { design: sizer.given, trial: sizer.evaluate(sizer.given, 1) ?? today, applied: [], stuck: [] };
  const context = new RemedyContext(today);
  const singlePoints = today.analysis.loadIndependent.outages.details().singlePoints.map(({ node }) => node);
  const perNode = today.compiled.resolved.nodes.flatMap((node) => {
    const { id } = node.node;
    const isOnlyCopy =
      holdsData(node) &&
      (node.kind.role !== "cache" || instancesOf(node) === 1) &&
      replicasOf(today.compiled.resolved, node).length === 0;
    const isUsed = context.flowsAt(node).some(({ journey }) => !isIdleJourney(context.design, journey.id));
    const isCalled = context.incoming(node).length > 0 && isUsed;
    const remedy =
      isCalled && (singlePoints.includes(id) || isOnlyCopy) && sizer.given.nodes.has(id)
        ? addRedundancy(context, node)
        : null;
    return remedy === null ? [] : { remedy, context, need: null, dueAt: 1 };
  });
  const added = [...keyBy(perNode, ({ remedy }) => membersOf(remedy)[0]).values()];
  return (added.length > 0 ? yield* withRemedies(sizer, fit, added) : null) ?? fit;
}
