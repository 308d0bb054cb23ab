import type { ScenarioEffect } from "#src/core/design/document.ts";
import type { RiskTrigger } from "#src/core/results/finding.ts";
import { idsOf, mapValues, sumBy, totalsBy } from "#src/core/util/collections.ts";
import type { NodeFacts, Subject } from "../rule-facts.ts";

/** One cache, whether it's one component or a drawn set. */
export interface WholeCache extends Subject {
  readonly members: readonly NodeFacts[];
  readonly readsPerSecond: number;
  readonly hitRatio: number;
}

const readsOf = ({ metrics }: NodeFacts): number => metrics.cache?.readsPerSecond ?? 0;

export function readsOfWholeCache({ cacheSet }: NodeFacts): number {
  return sumBy(cacheSet.members, readsOf);
}

/** Returns the fraction of each journey's requests that reach any member. */
export function journeysOfWholeCache({ cacheSet }: NodeFacts): ReadonlyMap<string, number> {
  const visits = cacheSet.members.flatMap((member) => member.visits);
  const totals = totalsBy(
    visits,
    ({ journey }) => journey.id,
    ({ share }) => share,
  );
  return mapValues(totals, (share) => Math.min(1, share));
}

/** Returns null if the node isn't a cache. A set has each risk once, so only its first member in use gets a result. */
export function wholeCacheAt(node: NodeFacts): WholeCache | null {
  const { cache } = node.metrics;
  if (cache === undefined) return null;
  const { cacheSet } = node;
  const { members } = cacheSet;
  const isSet = members.length > 1;
  if (isSet && members.find((member) => readsOf(member) > 0) !== node) return null;
  const readsPerSecond = sumBy(members, readsOf);
  const hits = sumBy(members, (member) => readsOf(member) * (member.metrics.cache?.hitRatio ?? 0));
  const hitRatio = isSet ? hits / readsPerSecond : cache.hitRatio;
  return { ...cacheSet, readsPerSecond, hitRatio };
}

export function effectsOn({ members }: WholeCache, type: RiskTrigger["type"]): readonly ScenarioEffect[] {
  return members.map(({ id }) => ({ type, target: id }));
}

export function triggerOf({ members }: WholeCache, type: RiskTrigger["type"]): RiskTrigger {
  return members.length > 1 ? { type, targets: idsOf(members) } : { type };
}

export function hitRatioLabel({ name, count }: WholeCache): string {
  return count > 1 ? `Hit ratio of ${name}` : `${name} hit ratio`;
}
