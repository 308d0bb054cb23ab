import { hasRequests } from "#src/core/compile/results/journey-latencies.ts";
import { changeUnits, type UnitControl } from "#src/core/component-api/managed-service.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { isScheduledJourney } from "#src/core/design/queries.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { quantiles } from "#src/core/engine/latency/quantile.ts";
import { withoutScheduledJobs } from "#src/core/metrics/worst-journey.ts";
import { machineOfSize } from "#src/core/sizing/machine-size.ts";
import type { RuledOutMove } from "#src/core/sizing/move.ts";
import { MoveContext } from "#src/core/sizing/move-context.ts";
import { ascending, descending, maxBy, sumBy, unique } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { withAutoCounts } from "./auto-counts.ts";
import { daysUntilLoad } from "./days-until-load.ts";
import { coordinated, impliedMoves } from "./implied-moves.ts";
import { findMoves } from "./moves/find-moves.ts";
import { updateNode } from "./moves/graph-edits.ts";
import { pinGuesses } from "./moves/pin-guesses.ts";
import { placeAddedNodes } from "./moves/place-added-nodes.ts";
import { describeCaches, storageMoves } from "./plan-notes.ts";
import type { Bottleneck, PlanMetrics, PlannedMove, RunnerUp, ScalingStep, SizeRange } from "./scaling-plan.ts";
import { floorLoad } from "./search/load-grid.ts";
import { compareRemedies, type Draft, type Goal } from "./search/relieve-limits.ts";
import { isSelfManaged } from "./search/starting-point.ts";
import type { Architecture } from "./sizing/architecture.ts";
import type { Search } from "./sizing/fit-capacity.ts";
import { computeLatencyContributors } from "./sizing/latency-breakdown.ts";
import { valueOfSize } from "./sizing/scaler.ts";
import {
  type Constraints,
  isFeasible,
  maxUtilizationOf,
  type Sizing,
  sizeArchitecture,
} from "./sizing/size-architecture.ts";
import { downtimeSources, sloLatencyMs } from "./sizing/slo-misses.ts";
import { type Model, type Trial, type Usage, utilizationOf } from "./sizing/trial.ts";

/** Managed services of these types scale without a request. */
const elasticKinds: ReadonlySet<string> = new Set(["load-balancer", "cdn", "dns", "firewall", "object-storage"]);

const capacityMoves: readonly string[] = ["larger-machine", "cache", "read-replicas", "batching", "shards"];

/** The plan so far. */
export interface History {
  /** As the user drew it. */
  readonly given: Design;
  readonly today: Architecture;
  readonly steps: readonly ScalingStep[];
  /** The end of the last step. */
  readonly previous: Sizing | undefined;
}

/** Describes a draft from the end of the previous step. `needed` is its sizing before migrations allow for growth. */
export function* buildStep(
  constraints: Goal,
  { given, today, steps, previous }: History,
  draft: Draft,
  limit: Bottleneck | null,
  needed: Sizing = draft.sizing,
): Search<ScalingStep> {
  const fromLoad = previous?.trial.load ?? 1;
  const end = draft.sizing;
  const { architecture, values, trial } = end;
  const sized = yield* sizeArchitecture(architecture, fromLoad, constraints, values);
  const start = isFeasible(sized) ? sized : end;
  const sizes = sizeRanges(today, previous, start, end);
  const earlier = steps.flatMap(({ change }) => change.moves);
  // A component that the plan adds is a cluster from the start.
  const existing = sizes.filter(({ node }) => today.design.nodes.has(node));
  const replicated = draft.moves.flatMap(({ type, node }) => (type === "redundancy" ? node : []));
  const grown = existing.filter(({ node, type, to }) => type !== "instances" || to > 2 || !replicated.includes(node));
  const implied = impliedMoves(needed, grown, earlier, constraints);
  const initial = previous?.trial ?? today.smallestAt(1);
  const drafted = draft.moves.flatMap((move) => {
    const { type, node, neededAtLoad } = move;
    const sibling = (other: string): PlannedMove | undefined =>
      [...draft.moves, ...implied].find((each) => each.type === other && each.node === node);
    const scaleOut = sibling("scale-out");
    // Replicating and partitioning a cache are one migration.
    if (type === "redundancy" && scaleOut && neededAtLoad > 1 && trial.design.nodes.get(node)?.kind === "cache") {
      implied[implied.indexOf(scaleOut)] = { ...scaleOut, title: `${scaleOut.title} with replicas`, neededAtLoad };
      return [];
    }
    if (type === "connection-limit")
      return { ...move, neededAtLoad: Math.max(neededAtLoad, sibling("pooler")?.neededAtLoad ?? 0) };
    if (type !== "redundancy" && !capacityMoves.includes(type)) return move;
    // The search times a move at the step's largest counts, but the component starts at today's or the last step's.
    const limitLoad = (fromLoad * constraints.maxUtilization) / utilizationOf(initial, node);
    const first = draft.moves.find((each) => each.node === node && capacityMoves.includes(each.type)) ?? move;
    // The deadline for more nodes or units assumes that the cache is in place.
    const precedesGrowth = type === "cache" && implied.some((each) => each.node === node);
    const factor = precedesGrowth ? 1 : Math.max(1, neededAtLoad / first.neededAtLoad || 1);
    const assumptions = move.assumptions.concat((type === "cache" && describeCaches(trial)) || []);
    return { ...move, assumptions, neededAtLoad: Math.min(neededAtLoad, limitLoad * factor) };
  });
  const storage = storageMoves(initial, trial, [...drafted, ...implied], constraints.requestedLoad).filter(
    (move) => !earlier.some(({ type, node }) => type === "storage" && node === move.node),
  );
  const all = [...drafted, ...implied, ...storage].sort(ascending(({ neededAtLoad }) => neededAtLoad));
  const remedies = all.filter((move) => limit?.type === "utilization" && relieves(move, limit));
  const leading = remedies.filter(({ neededAtLoad }) => fromLoad > 1 && neededAtLoad === remedies[0]?.neededAtLoad);
  const fills = new Set([...earlier, ...storage].flatMap(({ type, node }) => (type === "storage" ? node : [])));
  const moves = unique([...leading, ...all]).map((move) => ({
    ...move,
    ...((move.type === "shards" || (move.type === "scale-out" && fills.has(move.node))) && {
      tradeOff: `${move.tradeOff} The count is sized for throughput, not storage.`,
    }),
    ...(move.type === "redundancy" && constraints.singletons.has(move.node) && coordinated(move.title)),
    neededAtLoad: floorLoad(leading.includes(move) ? fromLoad : clamp(move.neededAtLoad, fromLoad, trial.load)),
  }));
  // A limit that more instances remove explains none of the moves.
  const bottleneck = limit?.type === "utilization" && remedies.length === 0 ? null : limit;
  return {
    fromLoad,
    toLoad: trial.load,
    neededInDays: daysUntilLoad(today.design, fromLoad),
    bottleneck,
    change: { type: moves.length === 0 ? "instances" : "architecture", moves },
    sizes,
    monthlyCost: trial.cost().monthlyTotal,
    isCostLowerBound: trial.cost().isLowerBound,
    costDigits: trial.cost().digits,
    startingMonthlyCost: start.trial.cost().monthlyTotal,
    ...slowestOf(trial),
    runnerUp:
      previous && bottleneck?.type === "utilization" ? runnerUpOf(constraints, previous, draft, bottleneck.node) : null,
    ruledOut: bottleneck === null ? [] : ruledOutFor(today, bottleneck),
    design: withAutoCounts(
      placeAddedNodes(today.design, finishDesign(trial, steps.at(-1)?.design)),
      given,
      constraints.catalog,
      1,
    ),
    startingDesign: architecture.design,
  };
}

function relieves({ type, node }: PlannedMove, limit: Usage): boolean {
  if (type === "storage") return false;
  const addsConnections = type === "pooler" || type === "connection-limit";
  return type === "cdn" || (node === limit.node && addsConnections === (limit.resource === "connections"));
}

/** Keeps inference from changing a planned design, and copies the positions of added components from `placed`. */
export function finishDesign({ design, compiled }: Trial, placed: Design | undefined): Design {
  const nodes = [...design.nodes].map(([id, node]) => {
    const position = node.position ?? placed?.nodes.get(id)?.position;
    return [id, position === node.position || position === undefined ? node : { ...node, position }] as const;
  });
  let pinned = pinGuesses({ ...design, nodes: new Map(nodes) });
  // A pinned stream's partitions no longer follow its consumers.
  for (const { node, settings } of compiled.resolved.nodes) {
    const { partitions } = settings;
    const wasPinned = node.guessed !== undefined && pinned.nodes.get(node.id)?.guessed === undefined;
    if (wasPinned && typeof partitions === "number") pinned = updateNode(pinned, node.id, { partitions });
  }
  return pinned;
}

function slowestOf({ solution, compiled }: Trial): Pick<ScalingStep, "p99Ms" | "slowestJourney"> {
  const { model, resolved } = compiled;
  const journeys = solution().journeys.map((result, index) => {
    const id = model.journeyIds[index] ?? "";
    const { offeredPerSecond } = result;
    return { id, index, result, offeredPerSecond, isScheduled: isScheduledJourney(resolved.design, id) };
  });
  const latencies = withoutScheduledJobs(journeys, ({ index, result }) =>
    (model.journeys[index]?.latencyTargets ?? []).some(
      ({ percentile, ms }) => (sloLatencyMs(result, percentile) ?? Number.POSITIVE_INFINITY) > ms,
    ),
  ).flatMap(({ id, result }) => {
    const [p99Ms] = hasRequests(result) && result.distribution !== null ? quantiles(result.distribution, [0.99]) : [];
    return p99Ms == null ? [] : { p99Ms, slowestJourney: id };
  });
  return maxBy(latencies, ({ p99Ms }) => p99Ms) ?? { p99Ms: null };
}

export function metricsOf(trial: Trial): PlanMetrics {
  const { load, compiled } = trial;
  const usages = [...trial.usages().values()].filter(({ resource }) => resource !== "connections");
  const { monthlyTotal, isLowerBound, digits } = trial.cost();
  return {
    load,
    ratePerSecond: load * sumBy(compiled.model.journeys, ({ ratePerSecond }) => ratePerSecond),
    utilizations: new Map(
      usages.sort(ascending(({ utilization }) => utilization)).map(({ node, utilization }) => [node, utilization]),
    ),
    monthlyCost: monthlyTotal,
    isCostLowerBound: isLowerBound,
    costDigits: digits,
    p99Ms: slowestOf(trial).p99Ms,
  };
}

export function ruledOutFor({ compiled, prepared }: Model, bottleneck: Bottleneck): readonly RuledOutMove[] {
  const isAboutLoad = bottleneck.type !== "utilization" || bottleneck.resource !== "connections";
  const node = "node" in bottleneck && isAboutLoad ? bottleneck.node : null;
  return node === null ? [] : findMoves(compiled, prepared, [node]).ruledOut;
}

/** Names the component that adds the most latency or downtime to a journey that misses its SLO. */
export function withCause(bottleneck: Bottleneck, trial: Trial): Bottleneck {
  if (bottleneck.type === "availability") return { ...bottleneck, causes: downtimeSources(trial, bottleneck.journey) };
  if (bottleneck.type !== "latency") return bottleneck;
  const journey = trial.compiled.model.journeyIds.indexOf(bottleneck.journey);
  const context = new MoveContext(trial.compiled, trial.prepared);
  const rate = trial.compiled.model.journeys[journey]?.ratePerSecond ?? 0;
  const [slowest] = computeLatencyContributors(trial, trial.load, journey)
    .flatMap(({ node, serviceMs, waitMs, networkMs }) => {
      const resolved = trial.compiled.resolved.nodeById.get(node);
      if (!resolved?.serving) return [];
      const visits = sumBy(context.flowsAt(resolved), (flow) =>
        flow.journey.id === bottleneck.journey ? flow.perSecond / rate : 0,
      );
      // A call that's rare, but more common than the tail, adds its whole latency to the percentile.
      const fraction = visits > 1 - bottleneck.percentile / 100 ? Math.min(1, visits) : 1;
      return { node, ms: (serviceMs + networkMs + (waitMs ?? Number.MAX_SAFE_INTEGER)) / fraction };
    })
    .sort(descending(({ ms }) => ms));
  return { ...bottleneck, node: slowest === undefined ? null : ownerId(slowest.node) };
}

/** Returns the constraint that an architecture reaches at a load, given its failure at that load or just above it. */
export function bottleneckAt(constraints: Constraints, load: number, failure: Sizing): Bottleneck | null {
  const { violations, overloads, trial } = failure;
  const [violation] = violations;
  if (violation?.type !== "utilization") return violation === undefined ? null : withCause(violation, trial);
  const worst = [...overloads].find(([, { utilization }]) => utilization === violation.utilization);
  // Somewhere between the two loads, utilization equals its limit.
  return worst && trial.load > load
    ? { ...violation, utilization: maxUtilizationOf(constraints, ...worst) }
    : violation;
}

/** Compares the first move for a bottleneck with the next one in order of effort, at the end of the previous step. */
function runnerUpOf(constraints: Constraints, { trial }: Sizing, draft: Draft, node: string): RunnerUp | null {
  const need = draft.needs.get(node);
  const [chosen, other] = need?.resource !== "capacity" ? [] : compareRemedies(constraints, draft, trial, need);
  const move = other?.moves[0];
  if (!chosen || !other || !move || draft.moves.some((each) => each.node === move.node && each.type === move.type))
    return null;
  const [monthlyCost, chosenMonthlyCost] = [other.trial.cost().monthlyTotal, chosen.trial.cost().monthlyTotal];
  return {
    move,
    load: trial.load,
    monthlyCost,
    p99Ms: slowestOf(other.trial).p99Ms,
    chosenMonthlyCost,
    chosenP99Ms: slowestOf(chosen.trial).p99Ms,
    reason: (monthlyCost ?? 0) > (chosenMonthlyCost ?? 0) ? "cost" : "effort",
  };
}

/** Lists the sizes that change at the start of a step or within it, and those of the components that it adds. */
function sizeRanges(today: Architecture, previous: Sizing | undefined, start: Sizing, end: Sizing): SizeRange[] {
  const { sizes: earlierSizes, design: earlierDesign } = previous?.architecture ?? today;
  const ranges = end.architecture.sizes.flatMap((size): SizeRange[] => {
    const { node, type } = size;
    const to = valueOfSize(size, end.values);
    const from = Math.min(to, valueOfSize(size, start.values));
    const earlier = earlierSizes.find(({ key }) => key === size.key);
    const isNew = type === "instances" && !earlierDesign.nodes.has(node);
    const before = earlier === undefined ? (isNew ? 0 : size.min) : valueOfSize(earlier, previous?.values ?? new Map());
    const owner = end.architecture.compiled.resolved.nodeById.get(node);
    // The capacity of a third party or an elastic service isn't the user's to size.
    const isElastic = type === "instances" && owner && !isSelfManaged(owner) && elasticKinds.has(owner.kind.id);
    if (to <= before || type === "capacity" || isElastic) return [];
    const range = { node, type, before, from, to };
    return [
      type === "vcpus"
        ? withMachineNames(range, previous?.architecture ?? today)
        : inUserTerms(range, end, size.control),
    ];
  });
  // A component with several pools or links shows only its first.
  return ranges.filter(
    (range) =>
      range.type === "units" || ranges.find(({ node, type }) => node === range.node && type === range.type) === range,
  );
}

function withMachineNames(range: SizeRange, { compiled }: Architecture): SizeRange {
  const node = compiled.resolved.nodeById.get(range.node);
  const [from, to] = [range.before, range.to].map((vcpus) => node && machineOfSize(node, vcpus)?.id);
  return from === undefined || to === undefined ? range : { ...range, machines: { from, to } };
}

/** The instances of a managed service are only the model's unit of capacity. */
function inUserTerms(range: SizeRange, { architecture, trial }: Sizing, control?: UnitControl): SizeRange {
  const { compiled, design } = architecture;
  const { kind, rawSettings, settings, serving, quotas } = compiled.resolved.nodeById.get(range.node) ?? {};
  if (control !== undefined) {
    const service = quotas?.[0]?.scope === "shared" && kind?.managedService(rawSettings)?.title;
    const owner = service ? `${service} in the region` : nodeName(design, range.node);
    const isConcurrency = kind?.id === "serverless-function" && control === quotas?.[0]?.control;
    // The other reservations grow in the same step.
    const sized = trial.compiled.resolved.nodeById.get(range.node)?.quotas?.[0];
    const atEnd = isConcurrency && sized?.scope === "reserved" ? sized.control : control;
    const { title, isPrerequisite } = changeUnits(atEnd, range.to, owner);
    const type = isConcurrency ? "concurrency" : "units";
    return { ...range, type, nouns: control.nouns, ...(isPrerequisite && { prerequisite: `${title}.` }) };
  }
  if (range.type !== "instances" || !serving || kind === undefined) return range;
  const isFunction = kind.id === "serverless-function";
  const isCluster = kind.role === "store" && kind.id !== "search-index" && settings?.["billing"] === "managed";
  const hasNodes = isCluster || kind.id === "stream-processor";
  if (hasNodes || (!isFunction && kind.reliability(rawSettings).basis !== "service-level")) return range;
  const unit = isFunction ? serving.concurrency : serving.capacityPerSecond;
  const type = isFunction ? "concurrency" : "capacity";
  return { ...range, type, before: range.before * unit, from: range.from * unit, to: range.to * unit };
}
