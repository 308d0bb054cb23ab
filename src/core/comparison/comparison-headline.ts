import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import { nodeName, nodeNames } from "#src/core/design/names.ts";
import { groupEdgesBySource } from "#src/core/design/queries.ts";
import { maxLoadOf } from "#src/core/metrics/headline-metrics.ts";
import { formatSlo, missedSlos } from "#src/core/metrics/text/format-verdict.ts";
import { findById, maxBy } from "#src/core/util/collections.ts";
import { UNIT_SPACE } from "#src/core/util/format.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import type { ComparedVersion, VersionPair } from "./compared-version.ts";
import type { ChangeLine, ChangeType } from "./design-change.ts";
import type { MetricComparison } from "./metric-comparison.ts";
import { findSplitConsumers } from "./split-consumers.ts";

export interface ComparisonHeadline {
  /** The effect of the change, as one sentence without a period. */
  readonly summary: string;
  /** Additional context, such as the previous value. Can be empty. */
  readonly detail: string;
}

export type NodeChangeCounts = Readonly<Record<ChangeType, number>>;

interface HeadlineInput {
  readonly changes: readonly ChangeLine[];
  readonly metrics: readonly MetricComparison[];
  readonly nodeCounts: NodeChangeCounts;
}

/** Summarizes a comparison, leading with max throughput and cost, and names an SLO that the change breaks. */
export function buildComparisonHeadline(compared: VersionPair, input: HeadlineInput): ComparisonHeadline {
  const { before, after } = compared;
  const { summary, detail } = describeEffect(compared, input);
  // Max throughput already accounts for overloads and latency SLOs.
  const missed = (after.report === null || isBelowPeak(after) ? [] : missedSlos(after.report.verdict)).find(
    (slo) =>
      slo.type === "availability" &&
      before.report?.verdict.slos.some((old) => old.type === slo.type && old.journey === slo.journey && old.met),
  );
  if (missed === undefined) return { summary, detail };
  return { summary, detail: `The design now misses an SLO: ${formatSlo(after.design, missed)}. ${detail}`.trimEnd() };
}

function describeEffect(
  { before, after }: VersionPair,
  { changes, metrics, nodeCounts }: HeadlineInput,
): ComparisonHeadline {
  if (changes.length === 0) return { summary: "No changes", detail: "The versions are identical." };
  const [sizeBefore, sizeAfter] = [before.design.nodes.size, after.design.nodes.size];
  if (sizeAfter === 0 && sizeBefore > 0)
    return {
      summary: "All components removed",
      detail: `The earlier version had ${formatComponentCount(sizeBefore)}.`,
    };
  if (sizeBefore === 0 && sizeAfter > 0)
    return { summary: "All components are new", detail: "The earlier version was empty." };
  const maxThroughput = findById(metrics, "carries");
  const cost = findById(metrics, "cost");
  const split = nodeNames(after.design, findSplitConsumers(before, after));
  if (split.length > 0)
    return {
      summary: `Warning: ${split.length} consumers now each get only some of the messages`,
      detail: `The metrics omit the work that ${formatNameList(split)} skip. If each needs every message, give it its own queue.`,
    };
  if (maxThroughput === undefined || maxThroughput.verdict === "unknown")
    return { summary: formatChangeCounts(nodeCounts, changes.length), detail: "" };
  // Skipped work looks like a gain in every metric.
  const disconnected = findDisconnectedNames(before, after);
  if (disconnected.length > 0)
    return {
      summary: `Warning: requests no longer reach ${formatNameList(disconnected, 2)}, so the metrics omit that work`,
      detail: "Reconnect or remove each disconnected component.",
    };
  const previous = withNoun(maxThroughput.before.text);
  if (maxThroughput.verdict === "same")
    return { summary: describeOtherEffects(metrics, cost), detail: `Max throughput: ${previous}.` };
  const detail = `Previous max throughput: ${previous}.`;
  // Cost is irrelevant if the design can't handle its peak load.
  if (isBelowPeak(after)) {
    if (!isBelowPeak(before)) return { summary: "Cannot handle peak load anymore", detail };
    const trend = maxThroughput.verdict === "worse" ? "Worse: max throughput falls" : "Max throughput rises";
    const current = `${withNoun(maxThroughput.after.text)} (${maxThroughput.difference})`;
    return { summary: `${trend} to ${current}, still below peak load`, detail };
  }
  return { summary: `${describeMaxThroughput(maxThroughput)}${formatCostSuffix(cost)}`, detail };
}

/** Names the components that lost their traffic because no path from a client leads to them anymore. */
function findDisconnectedNames(before: ComparedVersion, after: ComparedVersion): readonly string[] {
  const { design } = after;
  const outgoing = groupEdgesBySource(design);
  const clients = [...before.design.journeys.values(), ...design.journeys.values()].map(({ source }) => source);
  const reached = reachableFrom(clients, (id) => outgoing.get(id)?.map(({ target }) => target));
  return findIdledNodes(before, after).flatMap((id) => (reached.has(id) ? [] : nodeName(design, id)));
}

/** Returns the IDs of the components that are still in the design but lost all their traffic. */
export function findIdledNodes(before: ComparedVersion, { design, report }: ComparedVersion): readonly string[] {
  const hadTraffic = (before.report?.nodes ?? []).flatMap((node) => (node.demandPerSecond > 0 ? node.id : []));
  return hadTraffic.filter((id) => design.nodes.has(id) && !itemById(report?.nodes ?? [], id)?.demandPerSecond);
}

const withNoun = (rate: string): string => rate.replace("/", `${UNIT_SPACE}req/`);
const formatComponentCount = (count: number): string => formatQuantity(count, "component");

const isBelowPeak = ({ report }: ComparedVersion): boolean => report !== null && (maxLoadOf(report) ?? 1) < 1;

function describeMaxThroughput({ after, difference }: MetricComparison): string {
  if (after.value === Number.POSITIVE_INFINITY) return `Throughput is now ${after.text}`;
  return `Max throughput is ${withNoun(after.text)} (${difference})`;
}

function formatCostSuffix(cost: MetricComparison | undefined): string {
  if (cost === undefined || cost.verdict === "unknown") return "";
  return cost.verdict === "same" ? " at the same cost" : `, for ${cost.difference} per month`;
}

/** Describes the latency, downtime, or cost change if max throughput is unchanged. */
function describeOtherEffects(metrics: readonly MetricComparison[], cost: MetricComparison | undefined): string {
  const costSuffix = formatCostSuffix(cost);
  const largestChange = maxBy(
    metrics.filter(({ id, verdict }) => id.startsWith("p99") && (verdict === "better" || verdict === "worse")),
    logChangeOf,
  );
  if (largestChange !== undefined && logChangeOf(largestChange) > minLogChange)
    return `${largestChange.name} is ${largestChange.difference}${costSuffix}`;
  const downtime = findById(metrics, "downtime");
  if (downtime !== undefined && (downtime.verdict === "better" || downtime.verdict === "worse"))
    return `${downtime.difference} downtime per year (${downtime.note})${costSuffix}`;
  return cost?.verdict === "better" || cost?.verdict === "worse"
    ? `Costs ${cost.difference} per month with the same max throughput`
    : "Max throughput is unchanged";
}

/** Changes of up to 10% in either direction don't appear in the headline. The value is on a log scale. */
const minLogChange = Math.log(1.1);

function logChangeOf({ before, after }: MetricComparison): number {
  return Math.abs(Math.log(((after.value ?? 0) + 1e-9) / ((before.value ?? 0) + 1e-9)));
}

/** Returns text such as "1 component added, 2 changed". If no component differs, counts the other changes. */
function formatChangeCounts(nodeCounts: NodeChangeCounts, changes: number): string {
  const counts = (["new", "gone", "changed"] as const).flatMap((sign) =>
    nodeCounts[sign] === 0 ? [] : [{ count: nodeCounts[sign], sign }],
  );
  if (counts.length === 0)
    return formatQuantity(changes, "change that affects no component", "changes that affect no component");
  const verbs = { new: "added", gone: "removed", changed: "changed" };
  return counts
    .map(({ count, sign }, index) => `${index === 0 ? formatComponentCount(count) : count} ${verbs[sign]}`)
    .join(", ");
}
