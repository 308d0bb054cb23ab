import type { ScenarioEffect } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import { isOverloaded } from "#src/core/results/loads-report.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { formatCount, formatDurationMs, formatRateOf, formatUtilization } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import type { AnalyzedDesign } from "../evaluation/analyzed-design.ts";
import type { JourneyImpact } from "../evaluation/failures/assess-impact.ts";
import { describeResizing } from "../evaluation/failures/describe-resizing.ts";
import { hasStandby } from "../evaluation/failures/find-targets.ts";
import { isWaitedFor } from "../evaluation/is-waited-for.ts";
import { isIn } from "../evaluation/node-queries.ts";
import { isShardedByCount } from "../evaluation/sketch/unclear-standby.ts";

/** Describes a failure in the candidate's own names. Returns null if only its author can. */
export function describeFailure(
  analyzed: AnalyzedDesign,
  { type, target = "", amount }: ScenarioEffect,
): string | null {
  const name = nodeName(analyzed.design, target);
  if (type === "slow") return `Now ${name} becomes ${amount ?? 10}× slower.`;
  const extent = amount || hasStandby(analyzed, target) ? "one instance of " : "";
  if (type === "cold") return `Now ${extent}${name} restarts and comes back empty.`;
  if (type === "partition" || (amount ?? 1) !== 1) return null;
  if (!extent && isIn(analyzed.design, target, "server"))
    return `Now ${name} goes down: every instance, in every zone.`;
  if (type === "errors") return `Now all of ${name} goes down.`;
  return `Now ${extent}${name} goes down.`;
}

/** States the values that decide a prediction, and that the diagram doesn't show. */
export function describeGivens(
  analyzed: AnalyzedDesign,
  { type, target = "" }: ScenarioEffect,
  { journey, busiest }: JourneyImpact,
): string {
  const { design, report } = analyzed;
  const { cache, residenceMs } = itemById(report.nodes, target) ?? {};
  const slo = itemById(report.journeys, journey)?.targets.at(-1);
  const normal = itemById(report.nodes, busiest?.node);
  const givens: string[] = [];
  if (type === "down" && isShardedByCount(analyzed.sketch?.drawn ?? design, target))
    givens.push("Its instances are modeled as shards, and the diagram doesn't show a standby.");
  if (type === "traffic") givens.push("Components are sized for normal peak load, and only autoscaling adds more.");
  if (type === "slow" && slo && isWaitedFor(analyzed, target))
    givens.push(
      `Its p99 is normally ${formatDurationMs(residenceMs?.p99)}, and the journey's SLO is ${formatDurationMs(slo.ms)}.`,
    );
  if (!busiest || !normal) return givens.join(" ");
  const name = nodeName(design, normal.id);
  const spare = Math.max(0, (normal.capacityPerSecond ?? 0) - normal.demandPerSecond);
  const instances = Number(design.nodes.get(normal.id)?.settings?.["instances"]);
  const size = instances > 1 ? ` on ${formatCount(instances)} instances` : "";
  if (isOverloaded(normal)) givens.push(`${name} is already overloaded.`);
  else if (cache?.readsPerSecond && normal.id !== target)
    givens.push(
      `It was serving ${formatRateOf(cache.readsPerSecond * cache.hitRatio, "hits")}, and ${name} can handle ${formatRateOf(spare)} more.`,
    );
  // A third party's capacity is only assumed, so it matters only if it runs out.
  else if (!isIn(design, normal.id, "external") || saturates(busiest.utilization))
    givens.push(`${name} normally runs at ${formatUtilization(normal.demandUtilization)} utilization${size}.`);
  return joinNonEmpty([...givens, describeResizing(analyzed, [normal.id])], " ");
}
