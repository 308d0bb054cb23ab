import type { ResolvedDesign, ResolvedNode } from "./resolved-design.ts";

/**
 * Whether the node's instances share one queue, from which the next idle instance takes the oldest message. False for
 * data stores and gateways, where a key or connection selects the instance. Also false if a caller sends requests
 * directly, because it can't tell which instance is idle.
 */
export function hasCompetingConsumers({ incoming }: ResolvedDesign, { index, kind }: ResolvedNode): boolean {
  const edges = incoming[index] ?? [];
  return kind.category === "compute" && edges.length > 0 && edges.every(({ source }) => servesIdleConsumers(source));
}

function servesIdleConsumers({ kind, rawSettings, expectations }: ResolvedNode): boolean {
  return expectations.assignsToIdleInstance ?? kind.messageLog(rawSettings)?.partitionShares === null;
}
