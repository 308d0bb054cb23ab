import { catalog } from "#library/catalog.ts";
import { findSets } from "#src/analysis/sets/find-sets.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { nodeName, nodeNames } from "#src/core/design/names.ts";
import { isOverloaded } from "#src/core/results/loads-report.ts";
import { joinNonEmpty, sumBy } from "#src/core/util/collections.ts";
import { formatDurationMs, formatRateOf, formatUtilization } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import type { AnalyzedDesign } from "../evaluation/analyzed-design.ts";
import type { JourneyImpact } from "../evaluation/failures/assess-impact.ts";
import { hasStandby, targetsOf } from "../evaluation/failures/find-targets.ts";
import { isWaitedFor } from "../evaluation/is-waited-for.ts";
import { isIn } from "../evaluation/node-queries.ts";
import { isShardedByCount } from "../evaluation/sketch/unclear-standby.ts";

/**
 * Describes the failure of a component or a set in the candidate's own names, without capitalizing the first word.
 * Returns null if only its author can.
 */
export function describeFailure(analyzed: AnalyzedDesign, effects: readonly ScenarioEffect[]): string | null {
  const { design } = analyzed;
  const [{ type, target = "", amount } = { type: "partition" }] = effects;
  if (effects.some((effect) => effect.type !== type) || type === "partition") return null;
  const name = joinWithAnd(nodeNames(design, targetsOf(effects)));
  const isSet = effects.length > 1;
  if (type === "slow") return `${name} ${isSet ? "become" : "becomes"} ${amount ?? 10}× slower.`;
  const extent = amount || hasStandby(analyzed, target) ? "one instance of " : "";
  if (type === "cold")
    return isSet ? `${name} restart and come back empty.` : `${extent}${name} restarts and comes back empty.`;
  if ((amount ?? 1) !== 1) return null;
  if (isSet) return `${name} go down.`;
  if (!extent && isIn(design, target, "server")) return `${name} goes down: every instance, in every zone.`;
  if (type === "errors") return `all of ${name} goes down.`;
  return `${extent}${name} goes down.`;
}

/** The numbers that decide a prediction, and that a diagram doesn't show. */
export interface Givens {
  /** Set if requests wait for a slow component. */
  readonly latency?: { readonly normalMs: number; readonly sloMs: number };
  /** Set if all of a cache's hits go to the `nodes` behind it: one component, or a set. */
  readonly misses?: {
    readonly nodes: readonly string[];
    readonly hitsPerSecond: number;
    readonly sparePerSecond: number;
  };
}

export function givensOf(
  analyzed: AnalyzedDesign,
  effects: readonly ScenarioEffect[],
  { path, busiest, emptied }: JourneyImpact,
): Givens {
  const { design, report, sketch } = analyzed;
  const [target = ""] = targetsOf(effects);
  if (effects[0]?.type === "slow") {
    const normalMs = itemById(report.nodes, target)?.residenceMs.p99;
    const sloMs = itemById(report.journeys, path.journey)?.targets.at(-1)?.ms;
    return normalMs && sloMs && isWaitedFor(analyzed, target) ? { latency: { normalMs, sloMs } } : {};
  }
  const caches = emptied.flatMap((id) => itemById(report.nodes, id)?.cache ?? []);
  const hitsPerSecond = sumBy(caches, ({ readsPerSecond, hitRatio }) => readsPerSecond * hitRatio);
  const before = itemById(report.nodes, busiest?.node)?.demandUtilization;
  if (hitsPerSecond === 0 || !busiest || before == null || busiest.utilization <= before) return {};
  // A capacity in req/s is for the normal mix of reads and writes, but the added requests are all reads.
  const sparePerSecond = (hitsPerSecond * Math.max(0, 1 - before)) / (busiest.utilization - before);
  const nodes = findSets(sketch?.drawn ?? design, catalog).get(busiest.node)?.members ?? [busiest.node];
  return emptied.includes(busiest.node) ? {} : { misses: { nodes, hitsPerSecond, sparePerSecond } };
}

export function describeGivens(
  analyzed: AnalyzedDesign,
  effects: readonly ScenarioEffect[],
  impact: JourneyImpact,
): string {
  const { design, sketch } = analyzed;
  const [{ type, target = "" } = { type: undefined }] = effects;
  const { latency, misses } = givensOf(analyzed, effects, impact);
  const isSharded = type === "down" && isShardedByCount(sketch?.drawn ?? design, target);
  const sentences = [
    isSharded && "Its instances are modeled as shards, and the diagram doesn't show a standby.",
    type === "traffic" && sketch !== null && "Stateless components scale by themselves.",
    latency &&
      `It normally responds within ${formatDurationMs(latency.normalMs)}, and the journey's SLO is ${formatDurationMs(latency.sloMs)}.`,
    misses &&
      `${effects.length > 1 ? "They were" : "It was"} serving ${formatRateOf(misses.hitsPerSecond, "hits")}, and ${joinWithAnd(nodeNames(design, misses.nodes))} can handle ${formatRateOf(misses.sparePerSecond)} more.`,
    (type === "traffic" || type === "slow") && describeUtilization(analyzed, impact),
  ];
  return joinNonEmpty(sentences, " ");
}

/** Only a live interviewer starts a failure that depends on this. */
function describeUtilization({ design, report }: AnalyzedDesign, { busiest, overloaded }: JourneyImpact): string {
  const normal = itemById(report.nodes, busiest?.node);
  // A third party's capacity is only assumed, so it matters only if it runs out.
  if (!normal || (isIn(design, normal.id, "external") && !overloaded.includes(normal.id))) return "";
  const name = nodeName(design, normal.id);
  if (isOverloaded(normal)) return `${name} is already overloaded.`;
  return `${name} normally runs at ${formatUtilization(normal.demandUtilization)} utilization.`;
}
