import type { Design, Journey } from "#src/core/design/document.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { always, conditionFor, dependsOnCacheOutcome, edgesForJourney, journeyCallOf } from "./call-conditions.ts";
import { meanCalls } from "./call-plan.ts";
import type { CallCondition, ResolvedEdge } from "./resolved-design.ts";

/**
 * Adjusts an edge whose caller's caches are down, so that every lookup is a miss. An on-miss call then runs once per
 * lookup, and at least once. Returns null for an on-hit call, which never runs. Writes and journeys that don't use these caches are
 * unchanged.
 * @param siblings All calls from the same caller.
 */
export function withoutCaches(
  design: Design,
  edge: ResolvedEdge,
  siblings: readonly ResolvedEdge[],
  downCacheIds: ReadonlySet<string>,
): ResolvedEdge | null {
  if (edge.journeyCalls !== undefined) {
    const callsOf = (id: string) =>
      edgesForJourney([edge], id).flatMap(
        (call) => withoutCaches(design, call, edgesForJourney(siblings, id), downCacheIds) ?? [],
      );
    const journeyCalls = new Map([...edge.journeyCalls.keys()].map((id) => [id, callsOf(id).map(journeyCallOf)]));
    const summary = withoutCaches(design, { ...edge, journeyCalls: undefined }, siblings, downCacheIds);
    return { ...(summary ?? edge), journeyCalls };
  }
  if (![...downCacheIds].some((id) => dependsOnCacheOutcome(edge, id))) return edge;
  const isCacheDown = ({ of }: CallCondition): boolean => of !== null && downCacheIds.has(of);
  if (edge.condition === "hit" && isCacheDown(edge)) return null;
  const calls = callsByJourney(design, ({ id, operation }) => {
    const condition = conditionFor(edge, id);
    if ((edge.operation ?? operation) === "write" || !isCacheDown(condition)) return meanCalls(edge, id);
    const lookups = siblings.filter(
      (other) => other.cache?.node.id === condition.of && (other.operation ?? other.condition) !== "write",
    );
    const count = sumBy(lookups, (lookup) => meanCalls(lookup, id));
    return meanCalls(edge, id) * Math.max(edge.countsPerLookup ? 0 : 1, count);
  });
  const lookupFor = ({ of }: CallCondition): ResolvedEdge | undefined =>
    siblings.find((other) => other.cache?.node.id === of && (other.operation ?? other.condition) !== "write");
  // A call takes the place of the failed lookup, so it still depends on an earlier tier.
  const withoutDown = (condition: CallCondition): CallCondition => {
    const chain = reachableFrom([condition], (each) => (isCacheDown(each) ? [lookupFor(each) ?? always] : []));
    return [...chain].find((each) => each.of !== null && !isCacheDown(each)) ?? always;
  };
  const defaultCondition = isCacheDown(edge) ? withoutDown(edge) : edge;
  const exceptions = [...edge.exceptions]
    .map(([id, condition]) => [id, isCacheDown(condition) ? withoutDown(condition) : condition] as const)
    .filter(([, { of }]) => of !== defaultCondition.of);
  return {
    ...edge,
    calls,
    condition: defaultCondition.condition,
    of: defaultCondition.of,
    exceptions: new Map(exceptions),
  };
}

/** Returns call counts per journey, or a single number if all journeys have the same count. */
export function callsByJourney(design: Design, callsOf: (journey: Journey) => number): ResolvedEdge["calls"] {
  const calls = [...design.journeys.values()].map((journey) => [journey.id, callsOf(journey)] as const);
  const [first] = calls;
  if (first === undefined) return 1;
  return calls.every(([, mean]) => mean === first[1]) ? first[1] : Object.fromEntries(calls);
}
