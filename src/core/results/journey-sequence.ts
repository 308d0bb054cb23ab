/** A call's time, without the calls that its target makes. */
interface CallLatency {
  /** The call's part of the journey's mean latency. It's 0 if it's async, or if a slower parallel call hides it. */
  readonly addedMs: number;
  /** The mean time of one round trip. */
  readonly eachMs: number;
}

export interface SequenceCall {
  readonly type: "call";
  /** IDs from the design. A database's own replicas appear as the database. */
  readonly edge: string;
  readonly caller: string;
  readonly target: string;
  /** The index in the list that the route has for the caller. Null if the route doesn't list the call. */
  readonly callIndex: number | null;
  /** The caller waits for a `sync` call, and for the broker's acknowledgment of a `publish` call. */
  readonly mode: "sync" | "publish" | "async" | "replication";
  readonly operation: "read" | "write";
  readonly condition: "always" | "hit" | "miss" | "fallback";
  /** Mean calls each time that the condition is met. */
  readonly calls: number;
  /** Mean round trips per request that isn't rejected, without retries. It's 0 for a listed call that never runs. */
  readonly visits: number;
  /** Null if the design isn't solved, or if the latency is unbounded. */
  readonly latency: CallLatency | null;
  /** The target's calls. Empty if they're omitted, and `latency` then includes them. */
  readonly items: readonly SequenceItem[];
  /** Why the target's calls are omitted: they appear earlier, they form a loop, or the sequence is too long. */
  readonly omitted?: "repeat" | "loop" | "limit";
}

/** Branches that all run at once, or of which a request takes one. */
export interface SequenceGroup {
  readonly type: "parallel" | "alternatives";
  /** The branches go to copies, shards, or replicas of one component. */
  readonly areCopies?: true;
  readonly branches: readonly {
    /** The fraction of requests that take an alternative. It's 1 for a parallel branch. */
    readonly share: number;
    readonly items: readonly SequenceItem[];
  }[];
}

export type SequenceItem = SequenceCall | SequenceGroup;

/** A journey's calls as a tree, in call order. Views read names and labels from the design. */
export interface JourneySequence {
  readonly journey: string;
  readonly source: string;
  readonly items: readonly SequenceItem[];
  /** The source's own part of the mean latency. Omitted if it has none, as is usual. */
  readonly sourceMs?: number;
  /** The sum of `sourceMs` and every call's `addedMs`. Null if the design isn't solved, or if the latency is unbounded. */
  readonly meanMs: number | null;
}

/** Returns one caller's calls, including those in groups. */
export function directCalls(items: readonly SequenceItem[]): readonly SequenceCall[] {
  return items.flatMap((item) =>
    item.type === "call" ? item : item.branches.flatMap(({ items }) => directCalls(items)),
  );
}

/** Returns all calls, each before the calls that its target makes. */
export function sequenceCalls(items: readonly SequenceItem[]): readonly SequenceCall[] {
  return directCalls(items).flatMap((call) => [call, ...sequenceCalls(call.items)]);
}

export function mapCalls(
  items: readonly SequenceItem[],
  changesOf: (call: SequenceCall) => Partial<SequenceCall>,
): readonly SequenceItem[] {
  return items.map((item) =>
    item.type === "call"
      ? { ...item, ...changesOf(item), items: mapCalls(item.items, changesOf) }
      : {
          ...item,
          branches: item.branches.map(({ share, items }) => ({ share, items: mapCalls(items, changesOf) })),
        },
  );
}
