import { hasTraffic } from "#src/core/compile/journey-rates.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import { originOf } from "#src/core/compile/sizing-load.ts";
import type { Design, Problem } from "#src/core/design/document.ts";
import { groupBy, runToEnd } from "#src/core/util/collections.ts";
import { formatMultiple } from "#src/core/util/format.ts";
import { type Result, succeed } from "#src/core/util/result.ts";
import { type Variant, variantOrProblems } from "#src/core/what-if/variant.ts";
import { withAutoCounts } from "./auto-counts.ts";
import { bottleneckAt, buildStep, metricsOf, ruledOutFor, withCause } from "./build-steps.ts";
import { daysUntilLoad } from "./days-until-load.ts";
import { sloAdvice } from "./describe-step.ts";
import { withFirstChecks } from "./first-checks.ts";
import { planNotes } from "./plan-notes.ts";
import {
  type Bottleneck,
  defaultHeadroom,
  defaultScalingLoad,
  type PlannedMove,
  type ScalingChange,
  type ScalingOptions,
  type ScalingPlan,
  type ScalingProgress,
  type ScalingStep,
  type ScalingStop,
} from "./scaling-plan.ts";
import { findMaxLoad, floorLoad, loadAtLimit } from "./search/load-grid.ts";
import { migrateOnce } from "./search/migrate-once.ts";
import { addSavings, type Draft, type Goal, relieveLimits, sizeDraft, tuneWorkers } from "./search/relieve-limits.ts";
import { countLimitsOf, explainFinalLimit, findCacheFirst, startingDesign } from "./search/starting-point.ts";
import type { Search } from "./sizing/fit-capacity.ts";
import { isFeasible, type Sizing, sizeArchitecture } from "./sizing/size-architecture.ts";
import { isSloMiss, sloKey } from "./sizing/slo-misses.ts";

type Outcome = Result<ScalingPlan, readonly Problem[]>;

/**
 * Plans the changes that keep a design within its SLOs and utilization target up to a load. Each step starts from the
 * previous step's design and removes its next limits with the least effort, so no step undoes another.
 * Yields after each trial so that the caller can cancel.
 */
export function* planScaling(
  sized: Design,
  catalog: Catalog,
  { load = defaultScalingLoad, headroom = defaultHeadroom }: ScalingOptions = {},
): Generator<ScalingProgress, Outcome, undefined> {
  const design = originOf(sized);
  const given = variantOrProblems({ design, catalog }, {}, 1);
  if (!given.ok) return given;
  const steps: ScalingStep[] = hasTraffic(design) ? [] : [noticeStep("add-traffic", design, null)];
  if (steps.length > 0) return succeed({ load, headroom, steps, stop: null, notes: [], evaluations: 0 });
  const search = searchSteps(given.value, catalog, { load: Math.max(1, load), headroom }, steps);
  let published: readonly ScalingStep[] = [];
  for (let evaluations = 0; ; evaluations++) {
    const next = search.next();
    if (next.done) return succeed({ load, headroom, steps, ...next.value, evaluations });
    if (published.length < steps.length) published = [...steps];
    const text = `Reached ${formatMultiple(steps.at(-1)?.toLoad ?? 1)} of ${formatMultiple(load)}`;
    yield { done: evaluations, total: null, steps: published, text };
  }
}

/** Runs `planScaling` to completion, for callers that don't need to cancel. */
export function computeScalingPlan(design: Design, catalog: Catalog, options: ScalingOptions = {}): Outcome {
  return runToEnd(planScaling(design, catalog, options));
}

/** A step's moves are sized for `planned` times the load that it starts at. Less than `min` isn't worth a step. */
const stepGrowth = { min: 1.3, planned: 3, maxAhead: 10 };

/** A measurement often moves an early stop, so a migration allows for this multiple of its load. */
const growthPastStop = 4;

/** A resource that nothing can scale, and that's already past the target, may run up to this utilization. */
const relaxedUtilization = 0.95;

/** Appends each step to `steps` as soon as it's found. */
function* searchSteps(
  given: Variant,
  catalog: Catalog,
  { load, headroom }: Required<ScalingOptions>,
  steps: ScalingStep[],
): Search<Pick<ScalingPlan, "stop" | "notes" | "metrics">> {
  const [relaxed, waived] = [new Map<string, number>(), new Set<string>()];
  const { maxCounts, ...nodes } = countLimitsOf(given);
  let goal: Goal = { catalog, maxUtilization: 1 - headroom, relaxed, waived, load, requestedLoad: load, ...nodes };
  const empty = { moves: [], needs: new Map() };
  const design = startingDesign(given, catalog);
  const unchanged = yield* sizeDraft(goal, { ...empty, design, maxCounts }, 1);
  const today = unchanged.sizing.architecture;
  goal = { ...goal, cacheFirst: findCacheFirst(today.smallestAt(1), load, goal.maxUtilization) };

  // Give up the constraints that no move meets even at today's load, so that they don't hide the rest of the plan.
  let draft = yield* relieveLimits(goal, yield* tuneWorkers(goal, unchanged), 1);
  for (;;) {
    const { overloads, violations, trial } = draft.sizing;
    const tolerable = [...overloads].filter(([key, { utilization }]) => utilization < 1 && !relaxed.has(key));
    const misses = [...groupBy(violations.filter(isSloMiss), ({ type }) => type).values()].flat();
    if (tolerable.length + misses.length === 0) break;
    for (const [key, { utilization }] of tolerable) relaxed.set(key, Math.max(utilization, relaxedUtilization));
    for (const miss of misses) waived.add(sloKey(miss));
    steps.push(
      ...misses.map((miss) =>
        noticeStep("review-slo", withAutoCounts(design, given.design, catalog, 1), withCause(miss, trial)),
      ),
    );
    draft = yield* relieveLimits(goal, yield* sizeDraft(goal, draft, 1), 1);
  }

  const violations = unchanged.sizing.violations.filter((each) => !isSloMiss(each) || !waived.has(sloKey(each)));
  let bottleneck = draft.moves.length === 0 ? null : bottleneckAt(goal, 1, { ...unchanged.sizing, violations });
  let previous: Sizing | undefined;
  let failure: Sizing | null = draft.sizing;
  if (isFeasible(draft.sizing)) {
    const start = draft;
    goal = { ...goal, load: Math.min(load, floorLoad(growthPastStop * (yield* estimateReach(goal, start)))) };
    [draft, failure] = yield* extend(goal, start, load);
    const reached = draft.sizing.trial.load;
    const longer = failure && reached < stepGrowth.min ? yield* draftNextStep(goal, draft, load) : null;
    if (longer && failure) {
      bottleneck ??= bottleneckAt(goal, reached, failure);
      [draft, failure] = longer;
    }
  }
  // Each step reaches a higher load, so this loop ends.
  for (;;) {
    const saving = yield* addSavings(goal, draft);
    if (saving !== null) [draft, failure] = yield* extend(goal, saving.draft, load);
    bottleneck ??= saving?.reason ?? null;
    let step = yield* buildStep(goal, { given: given.design, today, steps, previous }, draft, bottleneck);
    // No vendor grants a quota for a distant future, so a long step is split.
    const isRequest = ({ type, node }: PlannedMove): boolean =>
      type === "quota" && !step.sizes.some((size) => size.node === node && size.type === "capacity");
    const pause = stepGrowth.maxAhead * (step.change.moves.find(isRequest)?.neededAtLoad ?? load);
    const shorter: Draft | null = 2 * pause < step.toLoad ? yield* sizeDraft(goal, draft, floorLoad(pause)) : null;
    const needed: Draft = shorter !== null && isFeasible(shorter.sizing) ? shorter : draft;
    const migrated: Draft = yield* migrateOnce(goal, needed);
    if (migrated !== draft)
      step = yield* buildStep(
        goal,
        { given: given.design, today, steps, previous },
        migrated,
        bottleneck,
        needed.sizing,
      );
    steps.push(step);
    [draft, previous] = [migrated, migrated.sizing];
    const { trial } = previous;
    if (needed === shorter) {
      const rest: Draft = yield* sizeDraft(goal, { ...draft, ...empty, design: trial.design }, trial.load);
      [draft, failure] = yield* extend(goal, rest, load);
      bottleneck = null;
      continue;
    }
    const canGrow: boolean = failure !== null && isFeasible(previous);
    const next: Reach | null = canGrow
      ? yield* draftNextStep(goal, { ...draft, ...empty, design: trial.design }, load)
      : null;
    if (next === null || failure === null) {
      // Other limits at the same load can have a remedy, so name one that doesn't.
      const last = failure && (yield* relieveLimits(goal, draft, failure.trial.load)).sizing;
      const stop = last && failure && stopAt(goal, trial.load, isFeasible(last) ? failure : last);
      const metrics = {
        today: metricsOf(today.smallestAt(1)),
        unchanged: metricsOf(today.smallestAt(load)),
        planned: metricsOf(trial),
      };
      const first = steps.find(({ change }) => change.type !== "review-slo") ?? step;
      steps[steps.indexOf(first)] = withFirstChecks(first, steps, goal, today.smallestAt(1), trial);
      return { stop, metrics, notes: planNotes(given, trial, { steps, stop, load, headroom }) };
    }
    bottleneck = bottleneckAt(goal, trial.load, failure);
    [draft, failure] = next;
  }
}

/** Estimates the load at which a component that no move relieves ends the plan. */
function* estimateReach(goal: Goal, { sizing }: Draft): Search<number> {
  const { trial, overloads } = yield* sizeArchitecture(sizing.architecture, goal.load, goal);
  const final = [...overloads].filter(
    ([, { node, resource }]) =>
      resource === "capacity" &&
      ["server", "external"].includes(trial.compiled.resolved.nodeById.get(node)?.kind.role ?? ""),
  );
  return loadAtLimit(goal, { trial, overloads: new Map(final) });
}

/** A draft at the highest load that it serves, and its failure just above that. Null if it serves the plan's load. */
type Reach = readonly [Draft, Sizing | null];

function* extend(goal: Goal, draft: Draft, load: number): Search<Reach> {
  if (draft.sizing.trial.load === load) return [draft, null];
  const atLoad = yield* sizeArchitecture(draft.sizing.architecture, load, goal);
  const [sizing, failure] = isFeasible(atLoad) ? [atLoad, null] : yield* findMaxLoad(goal, draft.sizing, atLoad);
  return [{ ...draft, sizing }, failure];
}

/** Adds the moves for the next stretch of growth. Returns null if no moves serve a higher load. */
function* draftNextStep(goal: Goal, current: Draft, load: number): Search<Reach | null> {
  const from = current.sizing.trial.load;
  let horizon = from * stepGrowth.planned * stepGrowth.min >= load ? load : floorLoad(from * stepGrowth.planned);
  while (horizon > from) {
    const draft = yield* relieveLimits(goal, current, horizon);
    if (!isFeasible(draft.sizing)) {
      const limit = loadAtLimit(goal, draft.sizing);
      horizon = floorLoad(limit >= from && limit < horizon ? limit * (1 - 1e-6) : Math.sqrt(from * horizon));
      continue;
    }
    // Sharding starts a step of its own, unless it's needed almost at once.
    const shardLoad = Math.min(
      horizon,
      ...draft.moves.flatMap((move) => (move.type === "shards" ? floorLoad(move.neededAtLoad) : [])),
    );
    if (shardLoad < horizon && shardLoad >= from * stepGrowth.min) {
      horizon = shardLoad;
      continue;
    }
    const reach = yield* extend(goal, draft, load);
    // Capacity that grows sublinearly would otherwise add ever shorter steps.
    const isUnchanged = draft.moves === current.moves && draft.maxCounts === current.maxCounts;
    if (isUnchanged && reach[1] !== null && reach[0].sizing.trial.load < from * stepGrowth.min) return null;
    if (reach[1] === null || reach[1].trial.load * stepGrowth.min < load) return reach;
    // Too little growth is left for another step.
    const whole = yield* relieveLimits(goal, current, load);
    const shardings = ({ moves }: Draft): number => moves.filter(({ type }) => type === "shards").length;
    return isFeasible(whole.sizing) && shardings(whole) === shardings(draft) ? [whole, null] : reach;
  }
  return null;
}

/** A step that asks the user for something and changes nothing. */
function noticeStep(type: ScalingChange["type"], design: Design, bottleneck: Bottleneck | null): ScalingStep {
  return {
    fromLoad: 1,
    toLoad: 1,
    neededInDays: daysUntilLoad(design, 1),
    bottleneck,
    change: { type, moves: [] },
    sizes: [],
    monthlyCost: null,
    startingMonthlyCost: null,
    p99Ms: null,
    runnerUp: null,
    ruledOut: [],
    design,
  };
}

function stopAt(goal: Goal, load: number, failure: Sizing): ScalingStop | null {
  // Connections and pools get their remedies only after every capacity limit has one.
  const violations = failure.violations.filter((each) => each.type === "utilization" && each.resource === "capacity");
  const bottleneck = bottleneckAt(goal, load, violations.length > 0 ? { ...failure, violations } : failure);
  if (bottleneck === null || bottleneck.type === "cost") return null;
  const reason =
    bottleneck.type === "utilization"
      ? explainFinalLimit(goal.assumed, failure.trial, bottleneck)
      : `More capacity doesn't help enough. ${sloAdvice[bottleneck.type]}`;
  return { load, bottleneck, reason, ruledOut: ruledOutFor(failure.trial, bottleneck) };
}
