/**
 * An approximate LRU cache with two generations. When the newer generation is full, it replaces the older one, which is
 * evicted. Reading an entry moves it to the newer generation. A key must fully determine its value.
 */
export class GenerationalCache<Value, Key = string> {
  private readonly maxWeight: number;
  private newer = new Map<Key, Value>();
  private older = new Map<Key, Value>();
  private weight = 0;
  private hasRounds = false;
  /** True if the cache has rotated its generations since `beginRound`. It rotates at most once per batch of work. */
  private startedThisRound = false;

  /** @param maxWeight the total entry size (at least 1) at which the cache starts a new generation */
  constructor(maxWeight: number) {
    this.maxWeight = maxWeight;
  }

  /** Returns the cached value without marking it as recently used. */
  peek(key: Key): Value | undefined {
    return this.newer.get(key) ?? this.older.get(key);
  }

  /** Returns the cached value, or creates it on a miss. `weightOf` gives an entry's size and defaults to 1. */
  getOrCreate(key: Key, create: () => Value, weightOf: (value: Value) => number = () => 1): Value {
    const cached = this.newer.get(key);
    if (cached !== undefined) return cached;
    const value = this.older.get(key) ?? create();
    this.set(key, value, weightOf(value));
    return value;
  }

  /** Caches a value. If the current generation of entries is full, starts a new one and evicts the oldest. */
  set(key: Key, value: Value, weight: number): void {
    if (this.newer.get(key) === value) return;
    if (this.weight >= this.maxWeight && !this.startedThisRound) {
      this.older = this.newer;
      this.newer = new Map();
      this.weight = 0;
      this.startedThisRound = this.hasRounds;
    }
    this.newer.set(key, value);
    this.weight += weight;
  }

  /**
   * Starts a batch of work, called a round. The entries that it uses stay cached through the next round, even if they
   * exceed `maxWeight`.
   */
  beginRound(): void {
    this.hasRounds = true;
    this.startedThisRound = false;
  }

  /** Increases the cache's tracked size, for entries that grew after they were cached. */
  addWeight(weight: number): void {
    this.weight += weight;
  }
}
