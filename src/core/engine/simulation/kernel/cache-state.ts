import type { Frame } from "./frame.ts";
import { growList } from "./grow-arrays.ts";
import { KeyCache } from "./key-cache.ts";
import { KeyPopularity } from "./key-popularity.ts";
import { KeySlots } from "./key-slots.ts";
import type { PlanReader } from "./plan-reader.ts";
import { type Doubles, type Int32s, List } from "./typed-arrays.ts";

/** The runtime state of a cache that is simulated key by key. */
export class CacheState {
  readonly keys: KeyPopularity;
  readonly store: KeyCache;
  /** A hit on an entry older than this triggers a refresh. Infinity disables refresh. */
  readonly refreshAfterMs: number;
  /** True if hits are drawn at random from a fixed hit ratio. The first flush switches to tracking keys. */
  usesHitRatio: boolean;
  /** Whether a write updates the key or invalidates it. Both are false for write-around. */
  readonly updatesOnWrite: boolean;
  readonly invalidatesOnWrite: boolean;
  /** The edges to the other shards behind the cache's router, and each shard's fraction of the requests. */
  readonly shardEdges: Int32s;
  readonly shardFractions: Doubles;
  /** True if each key is stored on exactly one instance. */
  readonly isSharded: boolean;
  /** The keys that this cache has refetched after their own shard failed. Null if no shard has failed. */
  remappedKeys: KeySlots | null = null;
  /** Null if the cache doesn't coalesce concurrent misses. */
  readonly fetches: InFlightFetches | null;

  constructor(plan: PlanReader) {
    const keys = plan.double();
    const skew = plan.double();
    this.keys = new KeyPopularity(keys, skew);
    this.refreshAfterMs = plan.double();
    this.usesHitRatio = plan.flag();
    this.updatesOnWrite = plan.flag();
    this.invalidatesOnWrite = plan.flag();
    this.shardEdges = plan.int32Array();
    this.shardFractions = plan.float64Array();
    this.isSharded = plan.flag();
    this.fetches = plan.flag() ? new InFlightFetches() : null;
    const startsWarm = plan.flag();
    const eviction = plan.stream();
    this.store = new KeyCache(plan, eviction);
    if (startsWarm) this.store.prewarm(0);
  }

  keyOf(frame: Frame): number {
    return this.keys.keyAt(frame.key);
  }
}

/** The head of the list of requests that wait for one key to be fetched. */
class Fetch {
  first: Frame | null = null;
}

export class InFlightFetches {
  private readonly keys: KeySlots = new KeySlots();
  /** The waiting requests of each key, indexed by the key's slot in `keys`. */
  private fetches: List<Fetch> = new List<Fetch>(0);
  private allocated: i32 = 0;

  isInFlight(key: number): boolean {
    return this.keys.slotOf(key) >= 0;
  }

  begin(key: number): void {
    const slot = this.keys.add(key);
    if (slot === this.allocated) this.allocate();
    this.fetches[slot]!.first = null;
  }

  private allocate(): void {
    if (this.allocated === this.fetches.length) {
      this.fetches = growList(this.fetches, this.allocated, this.keys.capacity);
    }
    this.fetches[this.allocated++] = new Fetch();
  }

  firstWaiting(key: number): Frame | null {
    const slot = this.keys.slotOf(key);
    return slot < 0 ? null : this.fetches[slot]!.first;
  }

  wait(key: number, first: Frame | null): void {
    this.fetches[this.keys.slotOf(key)]!.first = first;
  }

  end(key: number): void {
    const slot = this.keys.slotOf(key);
    if (slot >= 0) this.keys.remove(slot);
  }
}
