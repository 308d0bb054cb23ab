import { directCalls, type JourneySequence, type SequenceItem } from "#src/core/results/journey-sequence.ts";
import { addTo } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";

type Visits = Readonly<Record<"byNode" | "byEdge", ReadonlyMap<string, number>>>;

/** Counts the calls per request. It goes backward, so that a repeat adds to the call that it repeats. */
export const countVisits = memoize((sequence: JourneySequence): Visits => {
  const byEdge = new Map<string, number>();
  const [byNode, repeats] = [new Map<string, number>(), new Map<string, number>()];
  function count(siblings: readonly SequenceItem[], scale: number): void {
    for (const { edge, caller, target, operation, visits, omitted, items } of directCalls(siblings).toReversed()) {
      const key = `${operation} ${target}`;
      if (target !== caller) addTo(byNode, target, scale * visits);
      addTo(byEdge, edge, scale * visits);
      if (omitted === "repeat") addTo(repeats, key, scale * visits);
      if (items.length === 0 || visits === 0) continue;
      const repeated = repeats.get(key) ?? 0;
      repeats.delete(key);
      count(items, scale + repeated / visits);
    }
  }
  count(sequence.items, 1);
  return { byNode, byEdge };
});
