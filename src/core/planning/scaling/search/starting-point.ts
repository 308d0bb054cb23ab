import { withAutoSizes } from "#src/core/compile/auto-size.ts";
import type { Catalog, ResolvedNode } from "#src/core/compile/resolve/resolved-design.ts";
import { splitsRanges } from "#src/core/component-api/partitioning.ts";
import type { Design } from "#src/core/design/document.ts";
import { autoSizeRule, confirmGuesses, userSettings } from "#src/core/design/guesses.ts";
import { nodeName } from "#src/core/design/names.ts";
import { hasServicePercentiles } from "#src/core/design/service-percentiles.ts";
import { inferTraffic } from "#src/core/inference/infer-traffic.ts";
import { findSingleRates, withMixes } from "#src/core/inference/rules/read-write-split.ts";
import { hasTrait } from "#src/core/inference/traits/traits.ts";
import { accessEdges, isDatabase } from "#src/core/sizing/data-access.ts";
import { currentMachineSize, machineSizes } from "#src/core/sizing/machine-size.ts";
import { isWrite, journeysOf, MoveContext } from "#src/core/sizing/move-context.ts";
import { indexById } from "#src/core/util/collections.ts";
import { formatCount } from "#src/core/util/format.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { Variant } from "#src/core/what-if/variant.ts";
import { readFractionOf } from "../moves/cache-move.ts";
import { hasTopology } from "../moves/database-moves.ts";
import { explainLimit, isVendorLimit } from "../moves/explain-limit.ts";
import { updateNode } from "../moves/graph-edits.ts";
import { createTrial, resourceKey, type Trial, type Usage, utilizationOf } from "../sizing/trial.ts";

/** Estimates. A default capacity justifies at most this many instances, and fewer if it implies an overload today. */
export const maxAssumedCounts = { plausible: 1000, doubtful: 200, database: 60 };

/** Estimate. Adding this many instances costs more than a load test or a change of settings. */
export const manyAdded = 25;

/** Estimate. Each replica repeats every write and adds to the primary's replication work. */
export const maxPlannedReplicas = 5;

/** Estimate. A database cluster grows to this many nodes before larger machines are worth the work. */
const smallClusterNodes = 24;

/** Turns auto-sized counts and machines into ordinary settings. `withAutoCounts` undoes it for the counts. */
export function startingDesign(given: Variant, catalog: Catalog): Design {
  let design = withAssumedWrites(given);
  for (const { id, guessed, settings = {} } of withAutoSizes(design, catalog).nodes.values()) {
    const sizes = Object.entries(settings).filter(([key]) => key !== "partitions" && guessed?.[key] === autoSizeRule);
    if (sizes.length > 0) design = updateNode(design, id, Object.fromEntries(sizes));
  }
  return design;
}

/** Splits each rate without a mix that reaches a database with no writes. Otherwise, replicas would scale it forever. */
function withAssumedWrites({ design, compiled, prepared }: Variant): Design {
  const context = new MoveContext(compiled, prepared);
  const databases = compiled.resolved.nodes.filter((node) => hasTopology(node) || splitsRanges(node.settings));
  const readers = databases.flatMap((database) => {
    const flows = accessEdges(context, database).flatMap((edge) => context.flowsOver(edge));
    return flows.some(isWrite) ? [] : journeysOf(flows).map(({ id }) => id);
  });
  const rates = findSingleRates(design).rates.filter(
    ({ journey, writeJourney }) =>
      writeJourney === null && journey.operation !== "write" && readers.includes(journey.id),
  );
  if (rates.length === 0) return design;
  const journeys = [...withMixes(design.journeys, new Map(rates.map((rate) => [rate, "both"]))).values()].map(
    (journey) =>
      journey === design.journeys.get(journey.id) ? journey : confirmGuesses(journey, ["operation", "ratePerSecond"]),
  );
  return inferTraffic({ ...design, journeys: indexById(journeys) });
}

export function isSelfManaged({ kind, rawSettings, quotas, serving }: ResolvedNode): boolean {
  return serving !== null && quotas === undefined && kind.reliability(rawSettings).basis !== "service-level";
}

/** Whether adding instances moves data between them. */
export function isStateful(node: ResolvedNode): boolean {
  return isSelfManaged(node) && (["store", "broker"].includes(node.kind.role) || node.kind.id === "cache");
}

/** Whether a node is a search index on one machine. Its replicas serve queries, so it needs no idle standby. */
export const isSingleIndex = (node: ResolvedNode): boolean =>
  node.kind.id === "search-index" && isSelfManaged(node) && node.serving?.instances === 1 && !node.settings["standbys"];

/** Whether growing from this count is a migration, as opposed to adding nodes to a cluster that rebalances itself. */
export function needsSplit(node: ResolvedNode, count: number): boolean {
  return isStateful(node) && (count === 1 || hasTopology(node));
}

export interface CountLimits {
  /** The instances that a component can grow to without a move, by ID. */
  readonly maxCounts: ReadonlyMap<string, number>;
  /** The components whose capacity is a default, by ID. */
  readonly assumed: ReadonlyMap<string, ResolvedNode>;
  /** IDs of the schedulers, and of the servers that the user set to one instance. */
  readonly singletons: ReadonlySet<string>;
}

export function countLimitsOf(given: Variant): CountLimits {
  const { compiled, design } = given;
  const usages = createTrial(given).minimumUsages();
  const [maxCounts, assumed] = [new Map<string, number>(), new Map<string, ResolvedNode>()];
  const singletons = new Set<string>();
  for (const node of compiled.resolved.nodes.filter((each) => design.nodes.has(each.node.id))) {
    const { id } = node.node;
    const settings = userSettings(node.node);
    const isSet = "capacityPerSecond" in settings || "concurrency" in settings;
    const count = node.serving?.instances ?? 1;
    const isSingle = node.kind.id === "task-scheduler" || (settings["instances"] === 1 && !node.serving?.autoscaling);
    if (isSingle && node.kind.role === "server" && isSelfManaged(node)) singletons.add(id);
    if (isSelfManaged(node) && !isSet && !hasServicePercentiles(settings)) {
      assumed.set(id, node);
      const utilization = usages.get(resourceKey("capacity", id))?.utilization ?? 0;
      const { plausible, doubtful } = maxAssumedCounts;
      // Leave enough instances for today's load.
      maxCounts.set(id, utilization > 1 ? clamp(Math.ceil(2 * count * utilization), doubtful, plausible) : plausible);
    }
    const isUnpartitioned = count <= (node.kind.id === "cache" ? Number(node.settings["copies"]) : 1);
    if (node.kind.role === "replica") maxCounts.set(id, maxPlannedReplicas);
    else if (isSingleIndex(node)) maxCounts.set(id, 3);
    else if (isVendorLimit(node) ? isSet : isStateful(node) && (isUnpartitioned || hasTopology(node)))
      maxCounts.set(id, count);
    else if (isStateful(node) && isDatabase(node)) maxCounts.set(id, smallClusterNodes);
  }
  return { maxCounts, assumed, singletons };
}

/** Returns the IDs of the read-heavy databases that would at least triple without a cache. */
export function findCacheFirst(today: Trial, load: number, maxUtilization: number): readonly string[] {
  const context = new MoveContext(today.compiled, today.prepared);
  // Estimates. Joins make relational data harder to invalidate. A small machine is easier to resize than to cache.
  return today.compiled.resolved.nodes
    .filter((each) => isDatabase(each) && utilizationOf(today, each.node.id) * load >= 3 * maxUtilization)
    .filter((each) => currentMachineSize(each) > 4 || machineSizes(each).length === 1)
    .filter((each) => readFractionOf(context, each) >= (each.kind.id === "relational-database" ? 0.95 : 0.75))
    .flatMap(({ node }) => (hasTrait(node, "confirmedWrites") ? [] : node.id));
}

/** Explains the limit that ends a plan, and asks for the component's capacity if that's only a default. */
export function explainFinalLimit(
  assumed: CountLimits["assumed"],
  { compiled, design }: Variant,
  { node, resource }: Usage,
): string {
  const { autoscaling, instances = 0 } = compiled.resolved.nodeById.get(node)?.serving ?? {};
  const count = autoscaling?.maxInstances ?? instances;
  if (resource === "connections")
    return `Thousands of connections would slow ${nodeName(design, node)} down, so its callers must change. Shorten transactions, and send calls from other regions through a service next to the database.`;
  const reason = explainLimit(compiled, node, resource);
  if (resource !== "capacity" || !assumed.has(node)) return reason;
  const limit =
    count < maxAssumedCounts.database
      ? reason
      : `${nodeName(design, node)} would need more than ${formatCount(count)} instances.`;
  return `${limit} Its throughput per instance is only a default, so measure what one instance handles, set that value, and plan again.`;
}
