import { productTimeoutOf } from "#src/core/component-api/redelivery.ts";
import type { DeliveryPolicy } from "#src/core/engine/model/analysis-model.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { callerWaits } from "../resolve/caller-waits.ts";
import type { ResolvedDesign, ResolvedEdge } from "../resolve/resolved-design.ts";
import type { ScenarioState } from "../scenario.ts";

/** The delay before a failed message returns, if its broker has no visibility timeout. */
const defaultRedeliveryMs = 1000;

/**
 * Decides what happens to the failed messages of an edge. Returns undefined unless a broker delivers over it. The edge's
 * own retries and timeout take priority over the broker's settings.
 */
export function deliveryPolicyOf(
  { outgoing }: ResolvedDesign,
  { source, target, edge, mode, condition, retries, timeoutMs }: ResolvedEdge,
  { down, cutEdges, errorRatio, instancesLeft }: ScenarioState,
): DeliveryPolicy | undefined {
  if (source.kind.role !== "broker" || mode === "synchronous" || condition === "fallback") return undefined;
  const log = source.kind.messageLog(source.rawSettings);
  const maxAttempts = edge.settings?.["retries"] === undefined ? (log?.maxReceives ?? null) : retries + 1;
  const visibilityTimeoutMs = timeoutMs ?? log?.visibilityTimeoutMs ?? null;
  const { id } = target.node;
  // A consumer that's down receives nothing, so its messages use no attempts.
  const isAway = down.has(id) || cutEdges.has(edge.id) || (instancesLeft.has(id) && errorRatio.has(id));
  const awaited = (node: number) => outgoing[node]?.filter((call) => callerWaits(call)) ?? [];
  const isOut = ({ edge, target: { node } }: ResolvedEdge): boolean =>
    cutEdges.has(edge.id) || down.has(node.id) || (errorRatio.get(node.id) ?? Number(instancesLeft.has(node.id))) === 1;
  const reached = reachableFrom([target.index], (node) => awaited(node).map((call) => call.target.index));
  return {
    maxAttempts: isAway ? null : maxAttempts,
    discards: maxAttempts === 1 && !outgoing[source.index]?.some((other) => other.condition === "fallback"),
    redeliveryMs: visibilityTimeoutMs ?? productTimeoutOf(source.settings)?.redeliveryMs ?? defaultRedeliveryMs,
    visibilityTimeoutMs: source.settings["deliveryGuarantee"] === "at-most-once" ? null : visibilityTimeoutMs,
    repeatsFailures: isAway || [...reached].flatMap(awaited).some(isOut),
  };
}
