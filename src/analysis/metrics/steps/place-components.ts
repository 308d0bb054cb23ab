import type { JourneySequence, SequenceItem } from "#src/core/results/journey-sequence.ts";

export interface Placement {
  readonly startMs: number;
  readonly isSequential: boolean;
}

/**
 * Lays out a waterfall with one bar per component, in call order, at the first call that the response waits for.
 * Branches start together, and the next call starts after their sum, because each time is already weighted by the
 * requests that wait for it.
 * @param times The mean time per request of each component to place.
 */
export function placeComponents(
  sequence: JourneySequence,
  times: ReadonlyMap<string, number>,
): ReadonlyMap<string, Placement> {
  const placements = new Map<string, Placement>();

  /** These functions return the time at which the placed work ends. */
  function addBar(id: string, placement: Placement): number {
    const ms = placements.has(id) ? undefined : times.get(id);
    if (ms !== undefined) placements.set(id, placement);
    return placement.startMs + (ms ?? 0);
  }

  function placeAll(items: readonly SequenceItem[], first: Placement): number {
    return items.reduce((startMs, item) => placeItem(item, { ...first, startMs }), first.startMs);
  }

  function placeItem(item: SequenceItem, at: Placement): number {
    if (item.type === "call") {
      if (item.mode === "async" || item.mode === "replication") return at.startMs;
      return placeAll(item.items, { ...at, startMs: addBar(item.target, at) });
    }
    const branch = item.type === "parallel" ? { ...at, isSequential: false } : at;
    return item.branches.reduce((endMs, { items }) => endMs + placeAll(items, branch) - at.startMs, at.startMs);
  }

  const top = { isSequential: false };
  const startMs = addBar(sequence.source, { ...top, startMs: 0 });
  let endMs = placeAll(sequence.items, { ...top, startMs, isSequential: true });
  // A very long sequence omits some components.
  for (const id of times.keys()) endMs = addBar(id, { ...top, startMs: endMs });
  return placements;
}
