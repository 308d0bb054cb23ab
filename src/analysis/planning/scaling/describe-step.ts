import { formatPlannedCost } from "#src/analysis/metrics/cost-text.ts";
import { namesBySet } from "#src/analysis/metrics/equal-components.ts";
import { titleSubjectOf } from "#src/analysis/remedies/peers.ts";
import {
  isGradual,
  membersOf,
  type RemedyType,
  type RuledOutRemedy,
  remedyActions,
} from "#src/analysis/remedies/remedy.ts";
import type { Resource } from "#src/analysis/remedies/usages.ts";
import { formatUnits } from "#src/core/component-api/captions.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyPhrase, journeyWithVerb, nodeName, nodeNames } from "#src/core/design/names.ts";
import { budgetOf } from "#src/core/design/slo-targets.ts";
import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import { componentState } from "#src/core/results/component-state.ts";
import { groupBy, sumBy, unique } from "#src/core/util/collections.ts";
import {
  formatDays,
  formatDurationMs,
  formatMoney,
  formatMultiple,
  formatNumber,
  formatPercent,
  formatUtilization,
} from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import {
  changeDigits,
  formatCostPair,
  formatExactMoney,
  formatLatency,
  roundedExcess,
} from "#src/core/util/precision.ts";
import { daysUntilLoad } from "./days-until-load.ts";
import { formatRange, formatSizes, sizeFormatters } from "./format-sizes.ts";
import type { Bottleneck, PlannedMove, RunnerUp, ScalingPlan, ScalingStep } from "./scaling-plan.ts";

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
  /** The alternative, its cost and p99 latency, and why it lost. */
  readonly runnerUp: string | null;
  readonly ruledOut: readonly string[];
}

const sloAdvice: Readonly<Record<string, string>> = {
  latency: "Speed up the slowest call, make it async, shorten its timeout if it's optional, or relax the SLO.",
  availability: "Give the components with the most downtime a fallback or a faster failover, or relax the SLO.",
  "retry-storm": "Add a retry budget or a circuit breaker, or lengthen the timeout.",
};

type PlanTargets = Pick<ScalingPlan, "headroom">;

/** Describes a step. With `today`, its date is a month instead of a duration. */
export function describeStep(step: ScalingStep, plan: PlanTargets, today?: Date): StepText {
  const { design, change, bottleneck, runnerUp } = step;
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
    tradeOffs:
      change.type === "review-slo"
        ? [`No scaling change fixes this, so later steps ignore it. ${sloAdvice[bottleneck?.type ?? ""] ?? ""}`]
        : mergeByName(design, change.moves, ({ tradeOff }) => (tradeOff ? [tradeOff] : [])),
    assumptions: mergeByName(design, change.moves, ({ assumptions }) => assumptions),
    runnerUp: runnerUp && describeRunnerUp(runnerUp, step),
    ruledOut: step.ruledOut.map((option) => describeRuledOut(design, option)),
  };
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
      const [main = "", second] = groups.map(({ title }) => title);
      if (second === undefined) return main;
      const others = sumBy(groups.slice(2), ({ moves }) => moves.length);
      return `${main}${others > 0 || main.includes(" and ") ? ";" : " and"} ${lowercaseFirst(second)}${others > 0 ? `; and ${formatUnits(others, "other change")}` : ""}`;
    }
  }
}

interface MoveGroup {
  /** "Resize Orders and Users" */
  readonly title: string;
  readonly moves: readonly PlannedMove[];
}

/** Groups a step's moves by type: failover or the one for its bottleneck first, and then from the most disruptive to the least. */
export function groupMoves({ change, design, bottleneck }: ScalingStep): readonly MoveGroup[] {
  const forcedNode = bottleneck !== null && "node" in bottleneck ? bottleneck.node : null;
  const isLead = (move: PlannedMove): boolean =>
    move.type === "redundancy" || membersOf(move).some((id) => id === forcedNode);
  const lead = change.moves.find(isLead)?.type;
  return unique([lead ?? [], Object.keys(remedyActions) as RemedyType[]].flat()).flatMap((type) => {
    const moves = change.moves.filter((move) => move.type === type);
    const names = formatNames(unique(namesBySet(design, moves.flatMap(membersOf))));
    const title = moves.length > 1 || type === "repartition" ? `${remedyActions[type]} ${names}` : moves[0]?.title;
    return title === undefined || moves.length === 0 ? [] : { title, moves };
  });
}

function formatNames(names: readonly string[], max = 3): string {
  return joinWithAnd(names.length > max ? [...names.slice(0, max - 1), `${names.length - max + 1} others`] : names);
}

/** Merges the texts that differ only in the name of their move's component. */
function mergeByName(
  design: Design,
  moves: readonly PlannedMove[],
  textsOf: (move: PlannedMove) => readonly string[],
): readonly string[] {
  const entries = moves.flatMap((move) =>
    textsOf(move).map((text) => ({ text, move, name: titleSubjectOf(design, membersOf(move)).name })),
  );
  return [...groupBy(entries, ({ text, name }) => ` ${text}`.replace(` ${name}`, " \n").slice(1))].map(
    ([pattern, group]) => {
      const [first = "", second] = unique(group.map(({ text }) => text));
      if (second === undefined) return first;
      const names = namesBySet(
        design,
        group.flatMap(({ move }) => membersOf(move)),
      );
      const each = pattern.startsWith("\n") ? "Each of " : "each of ";
      return pattern.replace("\n", () => each + formatNames(names, 6));
    },
  );
}

function formatChanges({ design, change, sizes, fromLoad, toLoad, checks = [] }: ScalingStep): readonly string[] {
  // A move's title has its final size, which today's peak doesn't need. A quota is requested once, and costs nothing.
  const followsLoad = (move: PlannedMove): boolean => isGradual(move) && move.type !== "quota" && toLoad > fromLoad;
  const dueOf = (move: PlannedMove): string => {
    const load = move.neededAtLoad > 1 ? formatMultiple(move.neededAtLoad) : null;
    if (followsLoad(move)) return load === null ? "Gradually" : `Gradually, from ${load}`;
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
export function formatPlanResult({ steps, load, stop }: ScalingPlan): string {
  const last = steps.at(-1);
  if (last === undefined || last.change.type === "add-traffic") return "Add traffic to get a scaling plan";
  const moves = steps.flatMap(({ change }) => change.moves);
  const changes = moves.length === 0 ? "no architecture changes" : formatUnits(moves.length, "change");
  const bound = last.isCostLowerBound ? "at least " : "";
  const cost = last.monthlyCost === null ? "" : `, for ${bound}${formatPlannedCost(last)}/month`;
  return stop === null
    ? `Reaches ${formatMultiple(load)} peak load with ${changes}${cost}`
    : `Reaches only ${formatMultiple(stop.load)} peak load on the way to ${formatMultiple(load)}, with ${changes}${cost}`;
}

interface StopText {
  /** "The plan stops at 12×", with the date if the requirements set a growth rate. */
  readonly title: string;
  readonly bottleneck: string;
  readonly reason: string;
  readonly ruledOut: readonly string[];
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
    ruledOut: stop.ruledOut
      .filter(({ reason }) => reason !== stop.reason)
      .map((option) => describeRuledOut(design, option)),
  };
}

const ruledOutActions: Readonly<Record<RuledOutRemedy["type"], string>> = {
  cache: "Adding a cache in front of",
  cdn: "Adding a CDN in front of",
  "read-replicas": "Adding read replicas to",
  shards: "Sharding",
  queue: "Queueing writes to",
};

function describeRuledOut(design: Design, { type, node, reason }: RuledOutRemedy): string {
  return `${ruledOutActions[type]} ${nodeName(design, node)} isn't an option. ${reason}`;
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
      if (resource === "storage") return `The estimated data in ${name} no longer fits on its servers.`;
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
      const { node, journey, percentile, targetMs, actualMs } = bottleneck;
      const metric = `p${formatNumber(percentile, { digits: 15 })} latency of ${journeyPhrase(design, journey)}`;
      const [target, actual] = [formatDurationMs(targetMs), formatDurationMs(actualMs)];
      if (actualMs === null) return `${metric} misses the ${target} SLO because too many requests fail.`;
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

function describeRunnerUp(runnerUp: RunnerUp, step: ScalingStep): string {
  const precision = formatCostPair(runnerUp.monthlyCost, runnerUp.chosenMonthlyCost, step.costDigits);
  const p99Digits = changeDigits(formatDurationMs, runnerUp.p99Ms, runnerUp.chosenP99Ms);
  const formatOption = (monthlyCost: number | null, p99Ms: number | null): string =>
    [
      ...(monthlyCost === null ? [] : [`${formatMoney(monthlyCost, precision)}/month`]),
      ...(p99Ms === null ? [] : [`p99 ${formatLatency(p99Ms, [], p99Digits)}`]),
    ].join(" and ");
  const other = formatOption(runnerUp.monthlyCost, runnerUp.p99Ms);
  const chosen = formatOption(runnerUp.chosenMonthlyCost, runnerUp.chosenP99Ms);
  const comparison =
    [chosen, ""].includes(other) || !chosen ? "" : ` At ${formatMultiple(runnerUp.load)}: ${other}, versus ${chosen}.`;
  return `${runnerUp.move.title}.${comparison}${runnerUp.reason === "effort" ? " It takes more work." : ""}`;
}
