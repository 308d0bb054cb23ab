import { configuredReplicas, maxReplicas } from "#src/core/component-api/replication.ts";
import type { Journey } from "#src/core/design/document.ts";
import { journeyClause, journeyPhrase, recordName } from "#src/core/design/names.ts";
import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import { modelsBursts } from "#src/core/engine/solve/burst-delays.ts";
import { formatMultiple } from "#src/core/util/format.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import type { CompiledDesign } from "./compile-design.ts";
import { boundedQueueAt } from "./link/bounded-queues.ts";
import { prioritiesIn } from "./link/priorities.ts";
import { peakToMeanRatio } from "./peak-rates.ts";
import { describeEdgeCalls, nameOf } from "./resolve/display-names.ts";
import { entitiesAt } from "./resolve/holder-nodes.ts";
import type { ResolvedDesign, ResolvedEdge, ResolvedNode } from "./resolve/resolved-design.ts";
import { shardCountOf, shardKeyAt } from "./resolve/shard-access.ts";
import { billingWarnings } from "./results/cost/billing-warnings.ts";

/** Settings with time-dependent effects, which the simulator models but the analytic model ignores. */
export interface UnmodeledSettings {
  readonly warnings: readonly string[];
  /** Indices of the nodes whose metrics are affected by an ignored setting. */
  readonly nodes: ReadonlySet<number>;
}

/** Finds the settings and arrival patterns that the analytic model ignores, and the nodes that they affect. */
export function findUnmodeledSettings(compiled: CompiledDesign): UnmodeledSettings {
  const { resolved, model } = compiled;
  const nodes = new Set(priorityNodesWithClosedJourneys(compiled));
  const warnings = [...nodes].map(
    (node) =>
      `The analysis ignores priorities at ${model.nodeNames?.[node]} because it serves a fixed number of users. Simulate to see their effect.`,
  );
  warnings.push(...billingWarnings(resolved), ...ineffectiveSettingWarnings(compiled));
  // Marks a node and all nodes downstream of it, because an ignored setting also changes their arrival patterns.
  const markDownstream = (start: number): void => {
    for (const node of reachableFrom([start], (index) => resolved.outgoing[index]?.map(({ target }) => target.index)))
      nodes.add(node);
  };
  const plainBoxCount = resolved.nodes.filter(({ kind, serving }) => kind.role === "server" && serving === null).length;
  if (plainBoxCount === 1) warnings.push("1 plain box has no component type and adds no latency.");
  if (plainBoxCount > 1) warnings.push(`${plainBoxCount} plain boxes have no component type and add no latency.`);
  for (const node of resolved.nodes) {
    const { order, shedding, coalescing } = nodeWarnings(node);
    warnings.push(...machineWarnings(node), ...replicaWarnings(node), ...shardKeyWarnings(resolved, node));
    if (node.settings["model"] && node.settings["workload"])
      warnings.push(
        `${nameOf(node)} runs a model, so its workload has no effect. Set its input and output tokens instead.`,
      );
    const queue = boundedQueueAt(resolved, node);
    if (typeof queue === "string") {
      markDownstream(node.index);
      warnings.push(`The analysis ignores the overflow policy of ${nameOf(node)}: ${queue}.`);
    }
    if (order !== null) nodes.add(node.index);
    if (shedding !== null || coalescing !== null) markDownstream(node.index);
    warnings.push(...[order, shedding, coalescing].filter((warning) => warning !== null));
  }
  for (const edge of resolved.edges) {
    const found = edgeWarnings(edge);
    if (found.length > 0) markDownstream(edge.target.index);
    warnings.push(...found);
  }
  for (const journey of resolved.design.journeys.values()) {
    const { id, source, arrivals } = journey;
    if (arrivals === undefined || arrivals.pattern === "poisson") continue;
    const index = model.journeyIds.indexOf(id);
    if (model.journeys[index]?.bursts !== undefined) {
      for (const node of nodesThatIgnoreBursts(compiled, index)) {
        markDownstream(node);
        warnings.push(ignoredBurstsWarning(compiled, journey, node));
      }
      continue;
    }
    const first = resolved.nodeById.get(source);
    if (first !== undefined && model.journeyIds.includes(id)) markDownstream(first.index);
    const peak = peakToMeanRatio(journey);
    if (peak > 1) {
      warnings.push(
        `Metrics assume that ${journeyClause(resolved.design, id, "stays", "stay")} at the peak, ${formatMultiple(peak)} the mean rate. Cost and growth use the mean.`,
      );
      continue;
    }
    warnings.push(randomArrivalsWarning(journeyPhrase(resolved.design, id), arrivals.pattern));
  }
  return { warnings, nodes };
}

function machineWarnings(node: ResolvedNode): readonly string[] {
  const { machine, hosting } = (node.settings["machine"] ? node.kind.deployment(node.rawSettings) : null) ?? {};
  if (!machine) return [];
  if (hosting?.vendor && (hosting.vendor !== machine.vendor || hosting.unsold?.test(machine.id)))
    return [`${nameOf(node)}: ${hosting.title} doesn't offer ${machine.id}, so its price is an estimate.`];
  return machine.note === undefined ? [] : [`${nameOf(node)}: ${machine.note}`];
}

function replicaWarnings(node: ResolvedNode): readonly string[] {
  const [replicas, max] = [configuredReplicas(node.settings), maxReplicas(node.settings)];
  if (replicas <= max || node.kind.reliability(node.rawSettings).basis === "service-level") return [];
  return [
    `${nameOf(node)} has too few instances for its replication factor of ${replicas}, so the analysis uses a factor of ${max}. Use at least ${replicas} instances, or lower the factor.`,
  ];
}

function shardKeyWarnings(resolved: ResolvedDesign, node: ResolvedNode): readonly string[] {
  if (node.kind.role !== "store" || !("shardKey" in node.settings)) return [];
  const entities = entitiesAt(resolved, node);
  const entityKey = entities.map((entity) => shardKeyAt(resolved, entity, node).field).find(Boolean);
  const key = entityKey ?? String(node.settings["shardKey"]).trim();
  if (key === "") return [];
  const start = `The shard key of ${nameOf(node)}, ${key}, has no effect`;
  if (shardCountOf(resolved, node) === 1) return [`${start} because there is only one shard.`];
  return entities.length > 0 ? [] : [`${start} until you set which data it holds and how journeys read it.`];
}

export function ignoredBurstsWarning({ model, resolved }: CompiledDesign, { id }: Journey, node: number): string {
  return `The analysis ignores the bursts of ${journeyPhrase(resolved.design, id)} at ${model.nodeNames?.[node]}. Simulate to see their effect.`;
}

export function randomArrivalsWarning(journey: string, pattern: keyof typeof arrivalPatternLabels): string {
  return `The analysis assumes random arrivals for ${journey}. Simulate to see the effect of ${arrivalPatternLabels[pattern]}.`;
}

/** Returns the nodes on a journey that have a rate limit, queue timeout, or priorities, or serve a fixed number of users. */
export function nodesThatIgnoreBursts({ model }: CompiledDesign, journey: number): ReadonlySet<number> {
  const nodesOf = (isIncluded: (journey: number) => boolean) =>
    new Set(model.routines.flatMap((routine) => (isIncluded(routine.journey) ? [routine.node] : [])));
  const visited = nodesOf((other) => other === journey);
  const closed = nodesOf((other) => model.journeys[other]?.closed !== null);
  const ignoring = [
    ...model.limiters.filter(({ queueCapacity }) => queueCapacity === undefined),
    ...model.stations.filter((station) => !modelsBursts(station) || closed.has(station.node)),
  ];
  return new Set(ignoring.map(({ node }) => node).filter((node) => visited.has(node)));
}

/** Returns the nodes that use priority scheduling and serve a journey with a fixed number of users. */
function priorityNodesWithClosedJourneys({
  model: { stations, routines, journeys },
}: CompiledDesign): readonly number[] {
  const hasUsers = (node: number) =>
    routines.some((routine) => routine.node === node && journeys[routine.journey]?.closed !== null);
  return stations.flatMap(({ node, priorities }) => (priorities !== undefined && hasUsers(node) ? [node] : []));
}

/** Returns warnings for journey quotas and priorities that no node enforces. */
function ineffectiveSettingWarnings({ resolved: { design }, model, quotas }: CompiledDesign): readonly string[] {
  const enforced = new Set([...quotas.values()].flat().map(({ journey }) => journey));
  const unenforced = [...design.journeys.values()].filter(
    ({ quota }, index) => quota !== undefined && !enforced.has(index),
  );
  const arePrioritiesUnused =
    prioritiesIn(design).length > 1 && model.stations.every(({ priorities }) => priorities === undefined);
  return [
    ...unenforced.map(
      ({ id }) =>
        `The per-user limit of ${journeyPhrase(design, id)} isn't enforced. The journey needs a request rate and a gateway or rate limiter on its path.`,
    ),
    ...(arePrioritiesUnused
      ? ["Journey priorities have no effect because no component uses priority scheduling."]
      : []),
  ];
}

const arrivalPatternLabels = {
  deterministic: "evenly spaced arrivals",
  bursty: "bursts",
  daily: "the daily cycle",
  trace: "the recorded trace",
} as const;

export function nodeWarnings({ node, serving, cache }: ResolvedNode): {
  readonly order: string | null;
  readonly shedding: string | null;
  readonly coalescing: string | null;
} {
  const hasQueue = serving !== null && (serving.discipline !== "processor-sharing" || serving.holdsWorkerWhileWaiting);
  return {
    order:
      serving?.discipline === "last-come"
        ? `${recordName(node)} serves the newest request first (LIFO). Its mean queueing delay is correct, but the percentiles assume FIFO.`
        : null,
    shedding:
      hasQueue && serving.shedAfterMs !== null
        ? `The analysis ignores load shedding: ${recordName(node)} drops requests that wait ${serving.shedAfterMs} ms, but the metrics include no drops.`
        : null,
    coalescing:
      cache?.content.coalescesMisses === true && cache.computed !== null
        ? `Rates and latencies ignore request coalescing at ${recordName(node)}. Every cache miss counts as a fetch.`
        : null,
  };
}

export function edgeWarnings(edge: ResolvedEdge): readonly string[] {
  const { cancelOnTimeout, timeoutMs, retryBudget, retries } = edge;
  return [
    ...(cancelOnTimeout && timeoutMs !== null
      ? [
          `The analysis ignores cancellation on timeout for ${describeEdgeCalls(edge)}. The metrics include the abandoned work.`,
        ]
      : []),
    ...(retryBudget !== null && retryBudget < retries
      ? [
          `The analysis ignores the retry budget for ${describeEdgeCalls(edge)}. The metrics include all ${retries} retries.`,
        ]
      : []),
  ];
}

/** Marks a metric as an approximation with unknown error, because it ignores a setting. */
export function markAsIncomplete(exactness: Accuracy): Accuracy {
  return {
    ...exactness,
    kind: "approximation",
    model: `${exactness.model}, ignoring time-dependent effects`,
    typicalErrorPercent: null,
  };
}
