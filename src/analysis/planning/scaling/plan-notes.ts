import { trafficWarnings } from "#src/analysis/assumptions/traffic-warnings.ts";
import type { ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { instancesOf, maxInstancesOf } from "#src/analysis/compile/resolve/resolved-design.ts";
import { maxStorageUse } from "#src/analysis/compile/results/data/growth-report.ts";
import { namesBySet } from "#src/analysis/metrics/equal-components.ts";
import { isDatabase, isSelfManaged, isVendorLimit } from "#src/analysis/remedies/data-access.ts";
import { currentMachineSize } from "#src/analysis/remedies/machine-size.ts";
import { changedWith, nodeIdsOf, titleSubjectOf } from "#src/analysis/remedies/peers.ts";
import { hasSetCapacity, rateLimitOf } from "#src/analysis/remedies/raise-limits.ts";
import { membersOf } from "#src/analysis/remedies/remedy.ts";
import { RemedyContext } from "#src/analysis/remedies/remedy-context.ts";
import { needsDisks, type StoredData, storedDataOf } from "#src/analysis/remedies/stored-data.ts";
import { resourceKey, type Trial } from "#src/analysis/remedies/usages.ts";
import type { Design } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { nodeName } from "#src/core/design/names.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { hasServicePercentiles } from "#src/core/design/service-percentiles.ts";
import { descending, excluding, groupBy, maxBy, sumBy } from "#src/core/util/collections.ts";
import { formatBytes, formatCount, formatMultiple, formatPercent, formatRateOf } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import type { AppliedRemedy } from "./fit-load.ts";
import type { PlanNote } from "./scaling-plan.ts";

/** A default that implies this many instances is worth naming. */
const manyInstances = { stateless: 200, database: 30 };

const maxMeasures = 2;

/** Less data than this affects neither the design nor its cost. */
const minNotedBytes = 100e9;

const rough = (value: number): number => roundToDigits(value, 2);

/** Lists the defaults to measure and the vendor limits to confirm before spending. `end` is the plan's last trial. */
export function firstChecks(given: Design, today: Trial, end: Trial, load: number): readonly string[] {
  const context = new RemedyContext(end, given);
  const rateAt = (node: ResolvedNode): number => sumBy(context.flowsAt(node), ({ perSecond }) => perSecond);
  const nodes = today.compiled.resolved.nodes
    .filter(({ node }) => given.nodes.has(node.id))
    .map((before) => ({ before, after: context.node(before.node.id), name: context.nameOf(before) }));
  const sizeOf = (node: ResolvedNode): number => maxInstancesOf(node) * currentMachineSize(node);
  const assumed = nodes.flatMap(({ before, after }) => {
    const node = context.original(after);
    const isDefault = !hasSetCapacity(node) && !hasServicePercentiles(userSettings(node));
    if (!(isSelfManaged(after) && isDefault && sizeOf(after) > 2 * sizeOf(before))) return [];
    // The first member stands for its set.
    const members = nodeIdsOf(changedWith(context, after));
    if (members[0] !== node.id) return [];
    return { after, members, name: titleSubjectOf(given, members).name, pronoun: members.length > 1 ? "Each" : "It" };
  });
  const large = assumed
    .filter(({ after }) => maxInstancesOf(after) >= manyInstances[isDatabase(after) ? "database" : "stateless"])
    .sort(descending(({ after }) => sizeOf(after)))
    .slice(0, maxMeasures);
  const measures = large.map(({ after, name, pronoun }) => {
    const data = storedDataOf(end).get(after.node.id);
    if (data && isSizedByData(data, today, end))
      return `Measure the data in ${name}. ${pronoun} grows to ${formatCount(instancesOf(after))} instances to store ${describeSize(data, end)}`;
    const [count, { utilization = 1 } = {}] = [
      maxInstancesOf(after),
      end.usages().get(resourceKey("capacity", after.node.id)),
    ];
    const rate = formatRateOf(rough((rateAt(after) * end.load) / (utilization * count)));
    const hint = after.serving?.holdsWorkerWhileWaiting
      ? ". If it mostly waits for its calls, raise its concurrency instead"
      : "";
    return `Measure ${name}. ${pronoun} grows to ${formatCount(count)} instances because of a default: an instance handles ${rate}, ${after.serving?.concurrency} at a time${hint}`;
  });
  const others = namesBySet(
    given,
    excluding(assumed, large).flatMap(({ members }) => members),
  );
  const vendors = nodes
    .filter(
      ({ after }) =>
        (isVendorLimit(after) || after.kind.id === "cdn") && after.kind.id !== "internet-gateway" && rateAt(after) > 0,
    )
    // A quota request already names the vendor's final rate.
    .filter(({ before, after }) => rateLimitOf(before)?.value === rateLimitOf(after)?.value)
    .map(
      ({ after, name }) =>
        `${name} (${formatRateOf(rough(rateAt(after) * load))}${describeGuessedCalls(context, after)})`,
    );
  return [
    measures,
    others.length === 0
      ? []
      : `Load test ${joinWithAnd(others)} before spending, because the plan uses default capacities`,
    vendors.length === 0
      ? []
      : `Confirm third-party limits for ${formatMultiple(load)}: ${joinWithAnd(vendors)}. If a limit is lower, throttle, batch, or cache the calls, or add a provider`,
  ].flat();
}

/** Whether a database's data outgrows today's servers, and fills the planned ones more than its requests do. */
function isSizedByData({ node, bytes, maxBytes }: StoredData, today: Trial, end: Trial): boolean {
  const { id } = node.node;
  const growth = instancesOf(node) / instancesOf(today.compiled.resolved.nodeById.get(id) ?? node);
  const filled = bytes / maxBytes;
  const busy = end.usages().get(resourceKey("capacity", id))?.utilization ?? 0;
  return filled * growth > maxStorageUse && filled > busy;
}

function describeSize({ bytes, copies, basis }: StoredData, { load }: Trial): string {
  return `${formatBytes(rough(bytes / copies))} at ${formatMultiple(load)}, assuming ${basis}`;
}

/** Returns the assumptions of a change that a guessed data size drives, and none for any other change. */
export function dataSizeAssumptions({ remedy, need }: AppliedRemedy, today: Trial, end: Trial): readonly string[] {
  const data = storedDataOf(end).get(remedy.node);
  if (!data?.isGuess) return [];
  const addsServers = (remedy.type === "shards" && remedy.subject === undefined) || remedy.type === "scale-out";
  if (need?.resource !== "storage" && !(addsServers && isSizedByData(data, today, end))) return [];
  return [
    `Data size drives the change to ${titleSubjectOf(end.design, membersOf(remedy)).name}, and that size is a guess: ${describeSize(data, end)}.`,
    'Measure the data first. Then set Current data size, or Record size and Retention, and plan again. In text, write "200 GB of data", or "2 kB items, 90 days retention".',
  ];
}

/** A vendor's rate looks wrong if inference assumed that few requests call it, so name that assumption. */
function describeGuessedCalls(context: RemedyContext, vendor: ResolvedNode): string {
  const guessed = context.incoming(vendor).find(({ edge }) => edge.guessed?.["calls"] !== undefined);
  const calls = Number(guessed?.edge.settings?.["calls"]);
  if (guessed === undefined || !(calls < 1)) return "";
  return `, assuming that ${context.nameOf(guessed.source)} calls it for ${formatPercent(calls)} of requests`;
}

/** Describes what a plan leaves open. */
export function planNotes(today: Trial, end: Trial): readonly PlanNote[] {
  const rate = sumBy(today.compiled.model.journeys, ({ ratePerSecond }) => ratePerSecond);
  const writes = sumBy(
    [...today.design.journeys.values()],
    (each) => (each.operation === "write" && each.ratePerSecond) || 0,
  );
  const warnings = trafficWarnings(today.design).filter(({ level }) => level === "warning");
  const notes = {
    Traffic: `${formatRateOf(rate)} today and ${formatRateOf(rate * end.load)} at ${formatMultiple(end.load)}${writes > 0 ? `, with ${formatPercent(rough(writes / rate))} writes` : ""}. Every journey grows at the same rate, and hit ratios stay the same.`,
    Warnings:
      warnings.map(({ message, fix }) => `${message} The plan depends on that. ${fix}, and plan again.`).join(" ") ||
      null,
    Storage: describeStorage(end),
    Redundancy: describeSinglePoints(end),
    Cost: describeCostDriver(end),
  };
  return Object.entries(notes).flatMap(([title, text]) => (text === null ? [] : { title, text }));
}

function describeStorage(end: Trial): string | null {
  const stores = [...storedDataOf(end).values()]
    .filter(({ bytes }) => bytes >= minNotedBytes)
    .sort(descending(({ bytes }) => bytes));
  if (stores.length === 0) return null;
  const sizes = [...groupBy(stores, ({ basis }) => basis)].map(([basis, group]) => {
    const amounts = group.map((data) => `${nodeName(end.design, data.node.node.id)} stores ${formatStored(data)}`);
    return `${joinWithAnd(amounts)}, assuming ${basis}.`;
  });
  const unpriced = stores
    .filter((data) => !data.isBilled && (end.load <= 1 || !needsDisks(data)))
    .map(({ node }) => nodeName(end.design, node.node.id));
  const exception = unpriced.length > 0 ? `, except for ${joinWithAnd(unpriced)}` : "";
  const cost = unpriced.length < stores.length ? `includes this storage${exception}` : "excludes this storage";
  const advice = "If you set a shorter retention or a smaller data or record size, the plan shrinks.";
  return `At ${formatMultiple(end.load)}, ${sizes.join(" ")} The cost ${cost}. ${advice}`;
}

function formatStored({ node, bytes, copies, maxBytes }: StoredData): string {
  const total = formatBytes(rough(bytes / copies));
  const servers = instancesOf(node);
  if (servers === 1 || !Number.isFinite(maxBytes)) return total;
  const copied = copies > 1 ? `, with ${formatCount(copies)} copies` : "";
  return `${total} (${formatBytes(rough(bytes / servers))} per server${copied})`;
}

function describeSinglePoints({ analysis, compiled, design }: Trial): string | null {
  const names = analysis.loadIndependent.outages.details().singlePoints.flatMap(({ node: id }) => {
    const node = compiled.resolved.nodeById.get(id);
    return node && isSelfManaged(node) ? nodeName(design, id) : [];
  });
  return names.length === 0
    ? null
    : `The plan adds no failover for ${joinWithAnd(names)}. Accept the downtime, or add a fallback.`;
}

function describeCostDriver({ design, cost, load }: Trial): string | null {
  const { lines, monthlyTotal } = cost();
  const groups = groupBy(lines, ({ of, id }) => (of === "node" ? nodeName(design, ownerId(id)) : "Data transfer"));
  const costs = [...groups].map(([name, own]) => ({ name, monthly: sumBy(own, (line) => line.monthlyCost ?? 0) }));
  const largest = maxBy(costs, ({ monthly }) => monthly);
  return largest && monthlyTotal && largest.monthly > monthlyTotal / 3
    ? `${largest.name} is ${formatPercent(rough(largest.monthly / monthlyTotal))} of the cost at ${formatMultiple(load)}, at list prices. Reduce its usage or negotiate a volume price first.`
    : null;
}
