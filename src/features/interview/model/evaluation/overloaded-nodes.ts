import { bottleneckOf } from "#src/analysis/metrics/headline-metrics.ts";
import { isVendorScaled } from "#src/analysis/metrics/text/resource-text.ts";
import { nodeName } from "#src/core/design/names.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import type { AnalysisReport, JourneyReport, NodeReport } from "#src/core/results/analysis-report.ts";
import { formatMultiple } from "#src/core/util/format.ts";
import { digitsOfLimit } from "#src/core/util/format-limit.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import type { AnalyzedDesign } from "./analyzed-design.ts";
import type { CheckResult } from "./evaluate-test.ts";
import { categoryOf } from "./node-queries.ts";
import { hasSetting } from "./sketch/assume-settings.ts";

/** Uses the verdict's order, so that an interview blames the same component as the headline. */
function overloadedNodes({ nodes, verdict }: AnalysisReport): readonly NodeReport[] {
  return (verdict.overloads ?? []).flatMap(({ node }) => itemById(nodes, node) ?? []);
}

/** Returns the worst overload that a journey's requests wait for, if there is one. */
export function findOverloadedNode({ report, sketch }: AnalyzedDesign, journey: JourneyReport): NodeReport | undefined {
  // The breakdown ends at a call that always times out.
  const drawn = sketch?.reading.paths.find((path) => path.journey === journey.id)?.nodes ?? [];
  const visited = journey.breakdown.filter(({ visits }) => visits > 0);
  const pathIds = new Set([...drawn, ...visited.map(({ node }) => node)]);
  const onPath = report.nodes.filter(({ id }) => pathIds.has(id));
  const waitedFor = new Set(onPath.map(({ id, blockedBy }) => blockedBy ?? id));
  return overloadedNodes(report).find(({ id }) => pathIds.has(id) || waitedFor.has(id));
}

const maxListedNodes = 3;

/** Describes the nodes that lack capacity: "API needs 19× its capacity, Links 7.1×". Returns null if there are none. */
export function describeOverload({ design, report }: AnalyzedDesign): string | null {
  const overloaded = overloadedNodes(report).filter((node) => saturates(node.demandUtilization));
  const [first, ...others] = overloaded.slice(0, maxListedNodes).map(({ id, demandUtilization }) => ({
    name: nodeName(design, id),
    times: formatMultiple(demandUtilization, { digits: digitsOfLimit(demandUtilization, { loads: [1] }) }),
  }));
  if (first === undefined) return null;
  const more = others.map(({ name, times }) => `${name} ${times}`);
  return [`${first.name} needs ${first.times} its capacity`, ...more].join(", ");
}

/** Returns the fields that mark a failed condition as the result of an overload, by default of the worst one. */
export function overloadFailure(
  analyzed: AnalyzedDesign,
  id: string | null = overloadedNodes(analyzed.report)[0]?.id ?? bottleneckOf(analyzed.report),
): Pick<CheckResult, "isOfOverload" | "cause" | "advice"> {
  return {
    isOfOverload: true,
    cause: "overload",
    ...(id !== null && { advice: adviseOnOverload(analyzed, ownerId(id)) }),
  };
}

export function adviseOnOverload({ design, sketch }: AnalyzedDesign, id: string): string {
  const [node, name] = [design.nodes.get(id), nodeName(design, id)];
  const category = categoryOf(node);
  if (category === "external")
    return `Call ${name} from a queue at a rate that it accepts. You can't add capacity to a third party.`;
  if (isVendorScaled(node))
    return `${name} is a managed service, so it has no instances to add. Raise its limit or quota, or send it fewer requests.`;
  if (node?.kind === "relational-database")
    return `Take load off ${name}: add a cache or read replicas for reads, and shards for writes. One primary can only grow so far.`;
  if (sketch?.scaling.get(id) === "fixed")
    return `Run several instances of ${name} behind a load balancer. One server can't handle this load.`;
  if (node && hasSetting(node, "members"))
    return `Send ${name} fewer requests, for example by caching its answers. Every member applies every write, so more members don't help.`;
  return `Scale ${name} out${node && hasSetting(node, "maxInstances") ? ", turn on autoscaling" : ""}, or reduce its load with a cache or a queue.`;
}
