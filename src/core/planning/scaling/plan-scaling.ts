import { hasTraffic } from "#src/core/compile/journey-rates.ts";
import { hasAutoPartitions } from "#src/core/compile/link/consumer-partitions.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import { originOf } from "#src/core/compile/sizing-load.ts";
import type { Design, Problem } from "#src/core/design/document.ts";
import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import { addRedundancy, repartition } from "#src/core/remedies/add-instances.ts";
import { explainLimit } from "#src/core/remedies/explain-limit.ts";
import { isRoutine } from "#src/core/remedies/remedy.ts";
import { ruledOutFor } from "#src/core/remedies/remedy-catalog.ts";
import { RemedyContext } from "#src/core/remedies/remedy-context.ts";
import { createTrial, type Trial } from "#src/core/remedies/usages.ts";
import { runToEnd, unique } from "#src/core/util/collections.ts";
import { formatMultiple } from "#src/core/util/format.ts";
import { type Result, succeed } from "#src/core/util/result.ts";
import { variantOrProblems } from "#src/core/what-if/variant.ts";
import { buildStep, floorLoad, metricsOf, needAtLoad, noticeStep } from "./build-step.ts";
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
import { finishDesign, planSizer, withAssumedWrites } from "./plan-sizer.ts";
import {
  defaultHeadroom,
  defaultScalingLoad,
  type ScalingOptions,
  type ScalingPlan,
  type ScalingProgress,
  type ScalingStep,
  type ScalingStop,
} from "./scaling-plan.ts";
import { downtimeSources, sloKey, withCause } from "./slo-misses.ts";

type Outcome = Result<ScalingPlan, readonly Problem[]>;

/**
 * Plans the changes that keep a design within its SLOs and utilization target up to a load. Each step starts from the
 * previous step's design and applies the least disruptive remedy at each limit, so no step undoes another.
 * Yields before each trial so that the caller can cancel.
 */
export function* planScaling(
  sized: Design,
  catalog: Catalog,
  { load = defaultScalingLoad, headroom = defaultHeadroom }: ScalingOptions = {},
): Generator<ScalingProgress, Outcome, undefined> {
  const drawn = variantOrProblems({ design: originOf(sized), catalog }, {}, 1);
  if (!drawn.ok) return drawn;
  const design = withAssumedWrites(drawn.value);
  const given = design === drawn.value.design ? drawn : variantOrProblems({ design, catalog }, {}, 1);
  if (!given.ok) return given;
  if (!hasTraffic(design))
    return succeed({ load, headroom, steps: [noticeStep(design, 1, null)], stop: null, notes: [], evaluations: 0 });
  const [today, steps] = [createTrial(given.value), [] as ScalingStep[]];
  const search = searchSteps(planSizer(design, catalog, headroom, load), today, Math.max(1, load), steps);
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
    const text = `Reached ${formatMultiple(steps.at(-1)?.toLoad ?? 1)} of ${formatMultiple(load)}`;
    yield { done: evaluations, total: null, steps: published, text };
  }
}

/** Runs `planScaling` to completion, for callers that don't need to cancel. */
export function computeScalingPlan(design: Design, catalog: Catalog, options: ScalingOptions = {}): Outcome {
  return runToEnd(planScaling(design, catalog, options));
}

/** A step's changes are sized for `planned` times the load that it starts at. Less than `min`, or `first` for today's architecture, isn't worth a step. */
const stepGrowth = { first: 1.3, min: 1.5, planned: 4 };

/** A resource that nothing relieves, and that's already past the target, may run up to this utilization. */
const relaxedUtilization = 0.95;

/** Appends each step to `steps` as soon as it's found. Returns the last step's trial. */
function* searchSteps(
  sizer: Sizer,
  today: Trial,
  load: number,
  steps: ScalingStep[],
): Search<{ end: Trial; stop: ScalingStop | null }> {
  function* settle(fit: Fit, base: Design, fromLoad: number): Search<Fit> {
    const settled = yield* meetSlos(sizer, yield* withRedundancy(sizer, fit));
    // Give up an SLO that nothing meets, so that it doesn't hide the rest of the plan.
    for (const miss of missesOf(sizer, settled)) {
      sizer.waived.add(sloKey(miss));
      steps.push(noticeStep(base, fromLoad, withCause(miss, settled.trial)));
    }
    return settled;
  }

  let previous = { design: sizer.given, trial: today };
  let start = yield* fitLoad(sizer, { design: previous.design, applied: [] }, 1);
  const tolerable = start.stuck.filter(({ utilization }) => !saturates(utilization));
  for (const need of tolerable) sizer.relaxed.set(keyOf(need), Math.max(need.utilization, relaxedUtilization));
  if (tolerable.length > 0) start = yield* fitLoad(sizer, start, 1);
  if (start.stuck.length === 0) start = yield* settle(start, sizer.given, 1);
  let [ceiling, stop] = [load, null as ScalingStop | null];
  for (;;) {
    const [from, isFirst] = [previous.trial.load, previous.trial === today];
    let fit = yield* withRepartitions(sizer, previous.trial, yield* extend(sizer, start, ceiling), ceiling);
    const [limit] = fit.stuck;
    if (limit !== undefined) {
      // Plan the step again, up to the limit that nothing removes.
      const reach = floorLoad((fit.trial.load / limit.pressure) * (limit.pressure < 1.01 ? 0.99 : 1));
      ceiling = Math.max(from, reach);
      const reason = explainLimit(fit.trial.compiled, limit.node, limit.resource);
      const ruledOut = ruledOutFor(new RemedyContext(fit.trial), limit.node);
      stop = { load: ceiling, bottleneck: needAtLoad(limit, fit.trial.load, ceiling), reason, ruledOut };
      if (ceiling === from && !isFirst) return { end: previous.trial, stop };
      if (fit.trial.load > from) continue;
    } else fit = yield* settle(fit, previous.design, from);
    steps.push(yield* buildStep(sizer, { today, previous, steps }, fit));
    if (fit.trial.load >= ceiling) return { end: fit.trial, stop };
    previous = { design: finishDesign(sizer.given, fit.design), trial: fit.trial };
    start = { ...fit, design: previous.design, applied: [] };
  }
}

/** Sizes a design for the next stretch of growth, and then for the highest load that needs only routine changes. */
function* extend(sizer: Sizer, start: Fit, ceiling: number): Search<Fit> {
  const from = start.trial.load;
  const snap = (load: number): number => (load * stepGrowth.min >= ceiling ? ceiling : floorLoad(load));
  const lasts = nextLimit(sizer, start.trial, ceiling);
  const isUnchanged = start.applied.every(({ remedy }) => isRoutine(remedy));
  let load = snap(from === 1 && isUnchanged && lasts >= stepGrowth.first ? lasts : from * stepGrowth.planned);
  for (let fit = start; ; ) {
    fit = yield* fitLoad(sizer, fit, load);
    const next = fit.stuck.length > 0 ? load : snap(nextLimit(sizer, fit.trial, ceiling));
    if (next <= load) return fit;
    load = next;
  }
}

/** Estimates the load at which a resource first needs more than a routine change. */
function nextLimit(sizer: Sizer, trial: Trial, ceiling: number): number {
  const [context, growth] = [new RemedyContext(trial, sizer.given), ceiling / trial.load];
  let limit = ceiling;
  for (const need of needsOf(sizer, context, trial)) {
    if (trial.load / need.pressure >= limit) break;
    // Connections follow the callers' instance counts instead of the load.
    if (need.resource === "connections") continue;
    const remedy = sizer.choose(context, { ...need, utilization: need.utilization * growth }, ceiling).at(-1);
    if (!remedy || !isRoutine(remedy)) limit = Math.min(limit, (trial.load * (remedy?.slack ?? 1)) / need.pressure);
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

/** Adds redundancy to the causes of downtime of each journey that misses its availability SLO. */
function* withRedundancy(sizer: Sizer, fit: Fit): Search<Fit> {
  const journeys = missesOf(sizer, fit).flatMap((miss) => (miss.type === "availability" ? miss.journey : []));
  const context = new RemedyContext(fit.trial);
  const added = unique(journeys.flatMap((journey) => downtimeSources(fit.trial, journey))).flatMap((id) => {
    const isTried = fit.applied.some(({ remedy }) => remedy.type === "redundancy" && remedy.node === id);
    const remedy = fit.design.nodes.has(id) && !isTried ? addRedundancy(context, context.node(id)) : null;
    return remedy === null ? [] : { remedy, context, need: null, dueAt: 1 };
  });
  const next = added.length > 0 ? yield* withRemedies(sizer, fit, added) : null;
  const sized = next && (yield* fitLoad(sizer, next, fit.trial.load));
  return sized?.stuck.length === 0 ? yield* withRedundancy(sizer, sized) : fit;
}
