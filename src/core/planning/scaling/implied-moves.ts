import type { ResolvedNode } from "#src/core/compile/resolve/resolved-design.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { nodeName } from "#src/core/design/names.ts";
import { rounding } from "#src/core/engine/sizing/sizing-policy.ts";
import { isDatabase } from "#src/core/sizing/data-access.ts";
import { formatCount, formatRateOf } from "#src/core/util/format.ts";
import type { PlannedMove, SizeRange } from "./scaling-plan.ts";
import type { Goal } from "./search/relieve-limits.ts";
import { isSingleIndex, isStateful, needsSplit } from "./search/starting-point.ts";
import { sizeKey } from "./sizing/scaler.ts";
import type { Sizing } from "./sizing/size-architecture.ts";
import { resourceKey } from "./sizing/trial.ts";

/**
 * Returns a move for each size that takes more than a deployment to raise: a vendor's quota, or a count that moves data.
 */
export function impliedMoves(
  { architecture: { compiled, design, scalers, smallestAt }, values, trial }: Sizing,
  sizes: readonly SizeRange[],
  earlier: readonly PlannedMove[],
  { maxUtilization, load, singletons }: Goal,
): PlannedMove[] {
  const usages = smallestAt(1).minimumUsages();
  const hasScope = (id: string, scope: string): boolean =>
    compiled.resolved.nodeById.get(id)?.quotas?.[0]?.scope === scope;
  const reservesMore = sizes.some(({ node }) => hasScope(node, "reserved"));
  return sizes.flatMap((range): PlannedMove[] => {
    const node = compiled.resolved.nodeById.get(range.node);
    // Passing a managed service's capacity can be a migration, so ask once, for the end of the plan.
    const growth = ((usages.get(resourceKey("capacity", range.node))?.utilization ?? 0) * load) / maxUtilization;
    const to = Math.max(range.to, range.type === "capacity" ? range.before * Math.ceil(growth - rounding) : 0);
    const isPartitioned = earlier.some((each) => each.node === range.node && each.type === "scale-out");
    const name = nodeName(design, range.node);
    const move =
      range.type === "instances" && singletons.has(range.node) && !isPartitioned
        ? { type: "scale-out" as const, ...coordinated(`Run more instances of ${name}`) }
        : node && describeGrowth(node, name, { ...range, to }, isPartitioned);
    if (!node || !move || range.before === 0) return [];
    const scaler = scalers.find(
      ({ sizes: [size] }) => size?.node === range.node && size.control?.nouns === range.nouns,
    );
    const { value = 1, adjustableAbove = value, steps } = scaler?.sizes[0]?.control ?? {};
    const isRepeated =
      move.type !== "shards" &&
      steps === undefined &&
      earlier.some((each) => each.node === range.node && each.type === move.type);
    if (isRepeated && range.type === "capacity") return [];
    // Consumers outgrow the partitions long before the brokers are busy.
    const utilization = move.type === "repartition" ? undefined : usages.get(scaler?.resource ?? "")?.utilization;
    const isOwnLimit = hasScope(range.node, "reserved") || node.settings["reservedConcurrency"];
    const allowance = isOwnLimit || move.type === "units" ? 1 : Math.max(1, adjustableAbove / value);
    const needed = values.get(sizeKey(range.type, range.node)) ?? range.to;
    const limitLoad = utilization ? (maxUtilization / utilization) * allowance : (trial.load * range.before) / needed;
    // A reservation comes out of the shared quota, so that quota must grow first.
    const neededAtLoad = reservesMore && move.type === "quota" && hasScope(range.node, "shared") ? 0 : limitLoad;
    return [{ ...move, node: range.node, assumptions: [], neededAtLoad, ...(isRepeated && { isRepeated }) }];
  });
}

export const coordinated = (action: string): Pick<PlannedMove, "title" | "tradeOff"> => ({
  title: `${action}, after you partition or coordinate its work`,
  tradeOff: "If work must run once or in order, give each key one owner or use locks. A standby adds no throughput.",
});

function describeGrowth(
  node: ResolvedNode,
  name: string,
  { type, before, to, nouns, prerequisite }: SizeRange,
  isPartitioned: boolean,
): Pick<PlannedMove, "type" | "title" | "tradeOff"> | null {
  const { scope, control } = node.quotas?.[0] ?? {};
  const { containerCpus, reservedConcurrency, requestsPerContainer } = node.settings;
  const [limit, unit] = containerCpus ? ["max instances", Number(requestsPerContainer)] : ["reserved concurrency", 1];
  if (type === "units" && scope !== undefined)
    return {
      type: "units",
      title: `Raise the parallelization factor of ${name} to ${formatCount(to)}`,
      tradeOff: "Records stay in order per partition key, but not per shard.",
    };
  if (scope === "reserved" || (containerCpus && reservedConcurrency))
    return {
      type: "quota",
      title: `Raise the ${limit} of ${name} to ${formatCount(Math.ceil(to / unit))}${prerequisite ? ", after a regional quota increase that covers it" : ""}`,
      tradeOff: `${containerCpus ? "Each instance" : "Reserved concurrency"} comes out of the quota that the region's other functions share.`,
    };
  if (type === "capacity")
    return {
      type: "quota",
      title:
        node.kind.role === "broker"
          ? `Get ${name} to ${formatRateOf(to)}: request a higher quota, or if ${formatRateOf(node.serving?.capacityPerSecond ?? before)} is a hard limit, migrate to several of them, a higher tier, or another product`
          : `Confirm that the tier and quotas of ${name} allow ${formatRateOf(to)}`,
      tradeOff: "Passing a hard limit of a managed service is a migration, so check its limits early.",
    };
  if (type === "partitions" && control?.maxPartitions !== undefined && before <= control.maxPartitions)
    return {
      type: "repartition",
      title: `Migrate ${name} to ${to > control.maxPartitions ? "a higher tier" : "a new stream"} with ${formatCount(to)} partitions${"partitions" in userSettings(node.node) ? "" : ", unless it has that many"}`,
      tradeOff: `Today's tier of ${name} allows ${control.maxPartitions} partitions, fixed at creation, so producers and consumers must move. The count lasts for the whole plan. The cost uses today's tier.`,
    };
  if (prerequisite !== undefined)
    return {
      type: "quota",
      title: prerequisite.slice(0, -1),
      tradeOff:
        "A vendor can take weeks to raise a limit, or decline, so agree on the final size early. Be ready to make fewer calls or add a second account or vendor.",
    };
  const remaps = "remap keys, which breaks their order until consumers catch up.";
  if (type === "partitions")
    return {
      type: "repartition",
      title: `Repartition ${name} to ${formatCount(to)} partitions`,
      tradeOff: `New partitions ${remaps} The count lasts for the whole plan.`,
    };
  if (type === "units" && nouns)
    return {
      type: "units",
      title: `Add ${nouns[1] ?? `${nouns[0]}s`} to ${name} gradually: ${formatCount(to)} by the end of this step`,
      tradeOff: nouns[0] === "shard" ? `New shards ${remaps}` : "Idle capacity is billed, so add it as load grows.",
    };
  if (type === "instances" && node.kind.role === "replica")
    return {
      type: "read-replicas",
      title: `Grow ${name} gradually to ${formatCount(to)} replicas`,
      tradeOff: "Replicas add no write capacity, because each one applies every write.",
    };
  if (type !== "instances" || !(isStateful(node) || isDatabase(node))) return null;
  if (isSingleIndex(node))
    return {
      type: "scale-out",
      title: `Run ${name} on ${formatCount(to)} nodes that all serve queries`,
      tradeOff: "The count assumes that nodes divide the work, but each replica repeats the indexing, so load test it.",
    };
  // Two cache nodes are usually a primary and its replica.
  const isOneShard = node.kind.role === "cache" && before <= Math.max(2, Number(node.settings["copies"]));
  return needsSplit(node, before) || (isOneShard && !isPartitioned)
    ? {
        type: node.kind.role === "store" ? "shards" : "scale-out",
        title: `Partition ${name} across a cluster ${isOneShard && to > 6 ? "that grows to" : "of"} ${formatCount(to)} nodes${node.kind.id === "file-storage" ? ", unless you move its files to object storage" : ""}`,
        tradeOff: `${isOneShard && to <= 6 ? "If its data fits on one node and is mostly read, add read replicas instead. " : ""}Partitioning is a migration: clients must route by key, operations across keys get harder, and a hot key stays on one node. If the product has no cluster mode, run independent instances or replace it.`,
      }
    : {
        type: "scale-out",
        title: `Grow ${name} gradually to ${formatCount(to)} nodes`,
        tradeOff:
          "A cluster rebalances its data each time it grows, so add nodes before they're needed. It needs enough shards or partitions to use them.",
      };
}
