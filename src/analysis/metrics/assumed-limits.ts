import type { Design, DesignNode } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { calibrationStatusOf } from "#src/core/design/measurements.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { hasServicePercentiles } from "#src/core/design/service-percentiles.ts";
import type { HeadlineReport, NodeHeadline } from "#src/core/results/headline-report.ts";
import { findById } from "#src/core/util/collections.ts";

/** The settings that define a rate limit or a connection limit, by component type. */
const limitSettings: Readonly<Record<string, string>> = {
  "nat-gateway": "meanConnectionMs",
  "serverless-function": "requestsPerCopyPerSecond",
  "websocket-gateway": "messagesPerConnectionPerSecond",
};

/** Whether a rate limit or connection limit is reached before the capacity is. */
export function isRateLimited({ limitBasis }: Pick<NodeHeadline, "limitBasis">): boolean {
  return limitBasis !== undefined;
}

/**
 * Returns the setting that limits a component's throughput, if its value is only a default or a guess from a product
 * name. Returns null if the user set or confirmed it. A node without `guessed` counts as confirmed.
 */
export function assumedLimitOf(node: DesignNode, metrics: NodeHeadline): string | null {
  if (node.guessed === undefined) return null;
  const settings = userSettings(node);
  const isSet = (key: string): boolean => Object.hasOwn(settings, key);
  // A vendor documents its limits. Only the duration of a function is an assumption.
  const isManaged = (node.settings?.["managedService"] ?? "none") !== "none";
  if (isManaged && (node.kind !== "serverless-function" || isRateLimited(metrics))) return null;
  if (isManaged)
    return isSet("latencyMs") || isSet("capacityPerSecond") || hasServicePercentiles(settings) ? null : "latencyMs";
  if (isRateLimited(metrics)) {
    const key = limitSettings[node.kind] ?? "rateLimitPerSecond";
    return isSet(key) || isSet("tokensPerMinute") ? null : key;
  }
  const [capacity, slots] = ["capacityPerSecond", "concurrency"].map((key) => calibrationStatusOf(node, key));
  if (capacity === "estimated" || (slots === "estimated" && !isSet("capacityPerSecond"))) return "capacityPerSecond";
  const isTimeSet = isSet("latencyMs") || hasServicePercentiles(settings);
  const isCapacitySet = isSet("capacityPerSecond") || (isSet("concurrency") && isTimeSet) || isSet("cores");
  return isCapacitySet ? null : "capacityPerSecond";
}

export function hasAssumedLimit(design: Design, { nodes }: Pick<HeadlineReport, "nodes">, id: string): boolean {
  const node = design.nodes.get(ownerId(id));
  const metrics = node?.guessed === undefined ? undefined : findById(nodes, id);
  if (metrics?.limitBasis === "quota") return false;
  return node !== undefined && metrics !== undefined && assumedLimitOf(node, metrics) !== null;
}

/** Like `hasAssumedLimit`, but also true for a vendor's default quota, which the user's account may not have. */
export function hasDefaultLimit(design: Design, report: Pick<HeadlineReport, "nodes">, id: string): boolean {
  if (findById(report.nodes, id)?.limitBasis !== "quota") return hasAssumedLimit(design, report, id);
  const node = design.nodes.get(ownerId(id));
  return node?.guessed !== undefined && !Object.values(userSettings(node)).some((value) => typeof value === "number");
}
