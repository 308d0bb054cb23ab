import { hasTraffic } from "#src/core/compile/journey-rates.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import type { Design, Problem } from "#src/core/design/document.ts";
import { runToEnd } from "#src/core/util/collections.ts";
import { type Result, succeed } from "#src/core/util/result.ts";
import { variantOrProblems } from "#src/core/what-if/variant.ts";
import { type BuiltStep, bottleneckAt, buildStep, ruledOutFor, withLatencySource } from "./build-steps.ts";
import { daysUntilLoad } from "./days-until-load.ts";
import { explainLimit } from "./moves/explain-limit.ts";
import {
  type Bottleneck,
  defaultHeadroom,
  defaultScalingLoad,
  type ScalingChange,
  type ScalingOptions,
  type ScalingPlan,
  type ScalingProgress,
  type ScalingStep,
  type ScalingStop,
} from "./scaling-plan.ts";
import { chooseMoves } from "./search/choose-moves.ts";
import { findGoal, findStart } from "./search/find-endpoints.ts";
import { findNextTransition, sizeForMaxLoad, type Transition } from "./search/order-moves.ts";
import { isFeasible, Planner } from "./search/planner.ts";
import { nodesScalingUp } from "./sizing/architecture.ts";
import type { Search } from "./sizing/fit-capacity.ts";
import { type SizeValues, valueOfSize } from "./sizing/scaler.ts";
import type { Sizing } from "./sizing/size-architecture.ts";

type Outcome = Result<ScalingPlan, readonly Problem[]>;

/**
 * Finds the cheapest sequence of changes that keeps a design within its SLOs and utilization target up to a load. It
 * first chooses the best architecture for that load, and then orders its moves by when each is needed.
 * Yields after each trial so that the caller can cancel.
 */
export function* planScaling(
  design: Design,
  catalog: Catalog,
  { load = defaultScalingLoad, headroom = defaultHeadroom }: ScalingOptions = {},
): Generator<ScalingProgress, Outcome, undefined> {
  const today = variantOrProblems({ design, catalog }, {}, 1);
  if (!today.ok) return today;
  if (!hasTraffic(design))
    return succeed({ load, headroom, steps: [noticeStep("add-traffic", design, null)], stop: null, evaluations: 0 });
  const planner = new Planner(design, { catalog, maxUtilization: 1 - headroom, relaxed: new Map(), waived: new Set() });
  let steps: readonly ScalingStep[] = [];
  const search = searchSteps(planner, Math.max(1, load), (found) => {
    steps = found;
  });
  for (let evaluations = 0; ; evaluations++) {
    const next = search.next();
    if (next.done) return succeed({ load, headroom, steps, stop: next.value, evaluations });
    yield { done: evaluations, total: null, steps };
  }
}

/** Runs `planScaling` to completion, for callers that don't need to cancel. */
export function computeScalingPlan(design: Design, catalog: Catalog, options: ScalingOptions = {}): Outcome {
  return runToEnd(planScaling(design, catalog, options));
}

function* searchSteps(
  planner: Planner,
  load: number,
  publish: (steps: readonly ScalingStep[]) => void,
): Search<ScalingStop | null> {
  const start = yield* findStart(planner);
  const today = yield* planner.size(planner.today, 1);
  const notices = start.waived.map((miss) =>
    noticeStep("review-slo", planner.today.design, withLatencySource(miss, today.trial)),
  );
  const built: BuiltStep[] = [];
  const show = (...more: readonly BuiltStep[]): void =>
    publish([...notices, ...[...built, ...more].map(({ step }) => step)]);
  const fixOf = (chosen: Sizing): Transition | null => (isFeasible(today) ? null : { load: 1, failure: today, chosen });
  if (!isFeasible(start.sizing)) {
    show(yield* buildStep(planner, undefined, start.sizing === today ? null : fixOf(start.sizing), start.sizing));
    return stopAt(planner, 1, start.sizing);
  }
  // The first step is quick to find, so show it while the search continues.
  const firstEnd = yield* sizeForMaxLoad(planner, start.sizing.architecture, 1, load);
  show(yield* buildStep(planner, undefined, fixOf(start.sizing), firstEnd));

  const goal = yield* findGoal(planner, start.sizing, load);
  boundShards(planner, { architecture: planner.today, values: new Map() }, goal.sizing);
  const towardGoal = { candidates: goal.sizing.architecture.moves, isMinimal: true };
  const fixed = yield* chooseMoves(planner, today, towardGoal);
  let transition = fixOf(isFeasible(fixed) ? fixed : start.sizing);
  // Each transition adds a move or jumps to the goal, so this loop ends.
  for (;;) {
    const architecture = transition?.chosen.architecture ?? planner.today;
    const from = transition?.load ?? 1;
    const next: Transition | null = yield* findNextTransition(planner, architecture, from, goal.sizing);
    if (next?.load === from) {
      transition = { ...next, failure: transition?.failure ?? next.failure };
      continue;
    }
    const end = yield* planner.size(architecture, next?.load ?? goal.sizing.trial.load);
    built.push(yield* buildStep(planner, built.at(-1), transition, end));
    show();
    if (next === null) return goal.beyond && stopAt(planner, end.trial.load, goal.beyond);
    boundShards(planner, end, goal.sizing);
    transition = next;
  }
}

/** Keeps the shard counts of later steps between the current ones and the goal's. */
function boundShards(planner: Planner, current: Pick<Sizing, "architecture" | "values">, goal: Sizing): void {
  const [min, max] = [shardCountsOf(current), shardCountsOf(goal)];
  const scalingUp = nodesScalingUp(goal.architecture.moves);
  if (max.size > 0) planner.constraints = { ...planner.constraints, shards: { min, max, scalingUp } };
}

function shardCountsOf({ architecture, values }: Pick<Sizing, "architecture" | "values">): SizeValues {
  const shards = architecture.sizes.filter(({ type }) => type === "shards");
  return new Map(shards.map((size) => [size.key, valueOfSize(size, values)]));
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

const sloAdvice = {
  latency: "More capacity doesn't shorten this journey enough. Speed up or remove its slowest call, or relax the SLO.",
  availability:
    "Each added shard or instance is one more thing that can fail. Shorten failovers, add a fallback, or relax the SLO.",
  "retry-storm": "Add a retry budget or a circuit breaker, or lengthen the timeout.",
} as const;

function stopAt(planner: Planner, load: number, failure: Sizing): ScalingStop | null {
  const bottleneck = bottleneckAt(planner, load, failure);
  if (bottleneck === null || bottleneck.type === "cost") return null;
  const reason =
    bottleneck.type === "utilization"
      ? explainLimit(failure.trial.compiled, bottleneck.node, bottleneck.resource)
      : sloAdvice[bottleneck.type];
  return { load, bottleneck, reason, ruledOut: ruledOutFor(planner, bottleneck) };
}
