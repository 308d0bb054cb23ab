import { formatPlannedCost } from "#src/analysis/metrics/cost-text.ts";
import { namesBySet } from "#src/analysis/metrics/equal-components.ts";
import { formatTimeout } from "#src/analysis/metrics/text/format-verdict.ts";
import { isGradual, membersOf, remedyActions } from "#src/analysis/remedies/remedy.ts";
import type { Resource } from "#src/analysis/remedies/usages.ts";
import { formatUnits } from "#src/core/component-api/captions.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyPhrase, journeyWithVerb, nodeName, nodeNames } from "#src/core/design/names.ts";
import { budgetOf } from "#src/core/design/slo-targets.ts";
import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import { componentState } from "#src/core/results/component-state.ts";
import { ascending, unique } from "#src/core/util/collections.ts";
import {
  formatDays,
  formatDurationMs,
  formatMultiple,
  formatNumber,
  formatPercent,
  formatUtilization,
} from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { formatCostPair, formatExactMoney, formatLatency, roundedExcess } from "#src/core/util/precision.ts";
import { daysUntilLoad } from "./days-until-load.ts";
import { formatRange, formatSizes, sizeFormatters } from "./format-sizes.ts";
import type { Bottleneck, PlannedMove, ScalingPlan, ScalingStep } from "./scaling-plan.ts";

/** The text of one step. Sentences end with a period, and labels don't. Null means that there's nothing to show. */
export interface StepText {
  /** "Add a cache in front of Orders" */
  readonly title: string;
  /** "4.2× to 18×" */
  readonly loadRange: string;
  /** "now", "in 2.3 years", or "by March 2029" */
  readonly date: string | null;
  /** "Orders reaches the 70% utilization target." */
  readonly bottleneck: string | null;
  /** One per check and move: "By 4.2×: Move Orders to 32 vCPUs" */
  readonly changes: readonly string[];
  /** One per component: "API: 2 to 14 instances" */
  readonly sizes: readonly string[];
  /** "$1,200 to $4,800/month" */
  readonly cost: string | null;
  /** "Exceeds the $3,000 budget by $1,800 at 18×." */
  readonly overBudget: string | null;
  /** "45 ms" */
  readonly p99: string | null;
  readonly tradeOffs: readonly string[];
  readonly assumptions: readonly string[];
}

const sloAdvice: Readonly<Record<string, string>> = {
  latency: "Speed up the slowest call, make it async, shorten its timeout if it's optional, or relax the SLO.",
  availability: "Give the components with the most downtime a fallback or a faster failover, or relax the SLO.",
  timeout: "Lengthen the timeout, or make the call optional.",
  "retry-storm": "Add a retry budget or a circuit breaker, or lengthen the timeout.",
};

/** A change that covers less growth than this is made at once. */
const minGradualGrowth = 1.5;

type PlanTargets = Pick<ScalingPlan, "headroom">;

/** Describes a step. With `today`, its date is a month instead of a duration. */
export function describeStep(step: ScalingStep, plan: PlanTargets, today?: Date): StepText {
  const { design, change, bottleneck } = step;
  const targets = [...design.journeys.values()].flatMap(({ latencyTargets = [] }) => latencyTargets);
  return {
    title: formatStepTitle(step),
    loadRange: formatRange(formatMultiple(step.fromLoad), formatMultiple(step.toLoad)),
    date: formatStepDate(step.neededInDays, today),
    bottleneck:
      change.type === "add-traffic"
        ? "The design has no traffic, so there's nothing to scale. Set a request rate on a client."
        : bottleneck && describeBottleneck(design, bottleneck, plan),
    changes: formatChanges(step),
    sizes: formatSizes(design, step.sizes),
    cost: formatStepCost(step),
    overBudget: describeOverBudget(step),
    p99: step.p99Ms === null ? null : formatLatency(step.p99Ms, targets),
    tradeOffs: change.type === "review-slo" ? [adviceFor(bottleneck)] : formatTradeOffs(step),
    assumptions: unique(change.moves.flatMap(({ assumptions }) => assumptions)),
  };
}

function adviceFor(bottleneck: Bottleneck | null): string {
  const cause = bottleneck && "timeout" in bottleneck ? "timeout" : bottleneck?.type;
  return `No scaling change fixes this, so later steps ignore it. ${sloAdvice[cause ?? ""] ?? ""}`;
}

function formatTradeOffs({ design, change }: ScalingStep): readonly string[] {
  const withTradeOff = change.moves.filter(({ tradeOff }) => tradeOff !== "");
  const groups = Map.groupBy(withTradeOff, ({ tradeOff }) => tradeOff);
  return [...groups].map(([tradeOff, moves]) => `${namesOf(design, moves)}: ${tradeOff}`);
}

function namesOf(design: Design, moves: readonly PlannedMove[]): string {
  return formatNames(unique(namesBySet(design, moves.flatMap(membersOf))));
}

export function formatStepTitle(step: ScalingStep): string {
  const { change, sizes, bottleneck, design } = step;
  switch (change.type) {
    case "add-traffic":
      return "Add traffic";
    case "review-slo":
      if (bottleneck?.type === "retry-storm") return `Limit retries to ${nodeName(design, bottleneck.node)}`;
      return bottleneck !== null && "journey" in bottleneck
        ? `Review the ${bottleneck.type} SLO of ${journeyPhrase(design, bottleneck.journey)}`
        : "Review the SLOs";
    case "instances":
      return sizes.length === 0 ? "Keep today's design" : "Scale today's architecture";
    case "architecture": {
      const groups = groupMoves(step);
      // Changes that follow the load name a step only if it has no others.
      const main = groups.filter(({ moves }) => !moves.some(isGradual));
      const [first, ...others] = (main.length > 0 ? main : groups).map(({ title }) => title);
      // Failover adds no capacity, so it doesn't describe a step in which counts grow.
      const onlyFailover = main.length > 0 && main.every(({ moves }) => moves[0]?.type === "redundancy");
      const growth = onlyFailover && sizes.some(({ from, to }) => to > from) ? ["scale out"] : [];
      return [first, ...others.map(lowercaseFirst), ...growth].join("; ");
    }
  }
}

interface MoveGroup {
  /** "Resize Orders and Users" */
  readonly title: string;
  readonly moves: readonly PlannedMove[];
}

/** Groups a step's moves by type, with those that follow the load last. */
export function groupMoves({ change, design }: ScalingStep): readonly MoveGroup[] {
  const ordered = change.moves.toSorted(ascending((move) => Number(isGradual(move))));
  return [...Map.groupBy(ordered, ({ type }) => type)].map(([type, moves]) => {
    const ownTitle = moves.length === 1 && type !== "repartition" ? moves[0]?.title : undefined;
    return { title: ownTitle ?? `${remedyActions[type]} ${namesOf(design, moves)}`, moves };
  });
}

function formatNames(names: readonly string[]): string {
  return joinWithAnd(names.length > 3 ? [...names.slice(0, 2), `${names.length - 2} others`] : names);
}

function formatChanges({ design, change, sizes, fromLoad, toLoad, checks = [] }: ScalingStep): readonly string[] {
  // A move's title has its size at the end of the step, which isn't needed at once.
  const followsLoad = ({ type, neededAtLoad }: PlannedMove): boolean =>
    ["scale-out", "units"].includes(type) && toLoad >= minGradualGrowth * neededAtLoad;
  const dueOf = (move: PlannedMove): string => {
    const load = move.neededAtLoad > 1 ? formatMultiple(move.neededAtLoad) : null;
    if (followsLoad(move)) return `By ${formatMultiple(toLoad)}, gradually${load === null ? "" : ` from ${load}`}`;
    return load === null ? "Now" : `By ${load}`;
  };
  const overdue = sizes
    .filter(
      ({ node, before, from }) =>
        fromLoad === 1 &&
        before > 0 &&
        from > before &&
        !change.moves.some((move) => membersOf(move).includes(node) && move.neededAtLoad === 1 && !followsLoad(move)),
    )
    .map(
      ({ node, type, before, from, nouns }) =>
        `${nodeName(design, node)} (${sizeFormatters[type](before, from, nouns)})`,
    );
  return [
    ...checks.map((check) => `Now: ${check}`),
    ...(overdue.length === 0 ? [] : [`Now: Scale ${joinWithAnd(overdue)} for today's peak`]),
    ...change.moves.map((move) => `${dueOf(move)}: ${move.title}`),
  ];
}

/** Summarizes a plan: "Reaches 100× peak load with 3 changes, for $48,000/month." */
export function describeScalingPlan(plan: ScalingPlan): string {
  const missesSlo = plan.steps.some(({ change }) => change.type === "review-slo");
  return `${formatPlanResult(plan)}.${missesSlo ? " It still misses an SLO." : ""}`;
}

/** Returns the load that a plan reaches and its cost, without a final period. */
export function formatPlanResult({ steps, load, stop, toMeasure }: ScalingPlan): string {
  const last = steps.at(-1);
  if (last === undefined || last.change.type === "add-traffic") return "Add traffic to get a scaling plan";
  // A cluster or a quota that grows in several steps is one change.
  const { length } = unique(steps.flatMap(({ change }) => change.moves.map(({ type, node }) => `${type} ${node}`)));
  const changes = length === 0 ? "no architecture changes" : formatUnits(length, "change");
  const bound = last.isCostLowerBound ? "at least " : "";
  const cost = last.monthlyCost === null ? "" : `, for ${bound}${formatPlannedCost(last)}/month`;
  const reach =
    stop === null
      ? `${formatMultiple(load)} peak load`
      : `only ${formatMultiple(stop.load)} peak load on the way to ${formatMultiple(load)},`;
  const doubtful = formatNames(namesBySet(last.design, toMeasure));
  const opening =
    toMeasure.length === 0 ? "Reaches" : `Measure ${doubtful} first. With default capacities, the plan reaches`;
  return `${opening} ${reach} with ${changes}${cost}`;
}

interface StopText {
  /** "The plan stops at 12×", with the date if the requirements set a growth rate. */
  readonly title: string;
  readonly bottleneck: string;
  readonly reason: string;
}

/** Explains why a plan ends early. Returns null if it reaches its load. */
export function describeStop(plan: ScalingPlan, today?: Date): StopText | null {
  const { stop, steps } = plan;
  const design = steps.at(-1)?.design;
  if (stop === null || design === undefined) return null;
  const date = stop.load > 1 ? formatStepDate(daysUntilLoad(design, stop.load), today) : null;
  return {
    title: `The plan stops at ${formatMultiple(stop.load)}${date === null ? "" : `, which you reach ${date}`}`,
    bottleneck: describeBottleneck(design, stop.bottleneck, plan),
    reason: stop.reason,
  };
}

const resourceNames: Readonly<Record<Resource, string>> = {
  capacity: "",
  "rate-limit": "rate limit",
  connections: "connection limit",
  pool: "connection pool",
  bandwidth: "outgoing bandwidth",
  storage: "storage",
};

function describeBottleneck(design: Design, bottleneck: Bottleneck, { headroom }: PlanTargets): string {
  switch (bottleneck.type) {
    case "utilization": {
      const { node, resource, utilization } = bottleneck;
      const name = nodeName(design, node);
      const target = formatPercent(1 - headroom);
      if (resource === "storage") return `The data in ${name} no longer fits on its servers.`;
      if (resource !== "capacity") {
        const limit = `its ${resourceNames[resource]}`;
        const isExceeded = componentState({ utilization, limitBasis: "quota" }) === "overloaded";
        if (saturates(utilization) && !isExceeded) return `${name} reaches ${limit}.`;
        return `${name} ${isExceeded ? "needs" : "reaches"} ${formatUtilization(utilization)} of ${limit}.`;
      }
      if (saturates(utilization)) return `${name} is overloaded.`;
      return formatPercent(utilization) === target
        ? `${name} reaches the ${target} utilization target.`
        : `${name} runs at ${formatUtilization(utilization)} utilization, above the ${target} target.`;
    }
    case "latency": {
      const { node, journey, percentile, targetMs, actualMs, timeout } = bottleneck;
      const metric = `p${formatNumber(percentile, { digits: 15 })} latency of ${journeyPhrase(design, journey)}`;
      const [target, actual] = [formatDurationMs(targetMs), formatDurationMs(actualMs)];
      const timeouts = timeout ? ` ${formatTimeout(design, timeout)}.` : "";
      if (actualMs === null) return `${metric} misses the ${target} SLO because too many requests fail.${timeouts}`;
      const miss = actual === target ? "reaches" : `is ${formatLatency(actualMs, [{ ms: targetMs }])}, above`;
      const cause = node === null ? "" : ` ${nodeName(design, node)} adds the most latency.`;
      return `${metric} ${miss} the ${target} SLO.${cause}`;
    }
    case "availability": {
      const [target, actual] = [formatPercent(bottleneck.target), formatPercent(bottleneck.actual)];
      if (bottleneck.actual === 0)
        return `${journeyWithVerb(design, bottleneck.journey, "misses", "miss")} the ${target} availability SLO because a component on the path is saturated or failing.`;
      const miss = actual === target ? "falls just below" : `is ${actual}, below`;
      const causes = joinWithAnd(nodeNames(design, bottleneck.causes ?? []));
      return `Availability of ${journeyPhrase(design, bottleneck.journey)} ${miss} the ${target} SLO.${causes && ` The most downtime comes from ${causes}.`}`;
    }
    case "retry-storm":
      return `Retries can keep ${nodeName(design, bottleneck.node)} overloaded after a burst (a retry storm).`;
  }
}

const lowercaseFirst = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);

function formatStepDate(days: number | null, today: Date | undefined): string | null {
  if (days === null) return null;
  if (days <= 0) return "now";
  if (days > 36_525) return `in ${formatDays(null)}`;
  if (today === undefined) return `in ${formatDays(Math.ceil(days))}`;
  const date = new Date(today.getTime() + days * 86_400_000);
  return `by ${date.toLocaleDateString("en-US", { month: "long", year: "numeric" })}`;
}

function formatStepCost(step: ScalingStep): string | null {
  if (step.monthlyCost === null) return null;
  const start = step.startingMonthlyCost ?? step.monthlyCost;
  const { before, after } = formatCostPair(start, step.monthlyCost, step.costDigits);
  return `${formatRange(before, after)}/month`;
}

function describeOverBudget(step: ScalingStep): string | null {
  const { design, monthlyCost, costDigits, toLoad } = step;
  const budget = budgetOf(design);
  if (budget === null || monthlyCost === null || monthlyCost <= budget) return null;
  return `Exceeds the ${formatExactMoney(budget)} budget by ${formatExactMoney(roundedExcess(monthlyCost, budget, costDigits))} at ${formatMultiple(toLoad)}.`;
}
