/**
 * Leaves of a decision diagram. If it represents a family of sets, false is the empty family, and true contains only
 * the empty set.
 */
export const falseNode = 0;
export const trueNode = 1;

/** Level of the true and false leaves, which sort below every variable in the decision diagram. */
const terminalLevel = 2 ** 31 - 1;

/** The initial capacity is small because each journey has its own tables, and most need only a few nodes. */
const initialCapacity = 64;

/**
 * Stores each distinct decision diagram node (level, low, high) once, in typed arrays with a chained hash table (Brace,
 * Rudell, and Bryant 1990). Children always have lower IDs than their parents. Beyond `maxNodes`, `make` returns
 * `falseNode` and sets `isFull`.
 */
export class NodeTable {
  private levels = new Int32Array(initialCapacity);
  private lows = new Int32Array(initialCapacity);
  private highs = new Int32Array(initialCapacity);
  /** Next node in the hash chain, or 0 at the end. */
  private nexts = new Int32Array(initialCapacity);
  private buckets = new Int32Array(initialCapacity);
  private count = 2;
  private overflowed = false;
  private readonly maxNodes: number;

  constructor(maxNodes: number) {
    this.maxNodes = maxNodes;
    this.levels[falseNode] = terminalLevel;
    this.levels[trueNode] = terminalLevel;
    this.highs[trueNode] = trueNode;
    this.lows[trueNode] = trueNode;
  }

  /** Number of nodes, including the terminals. */
  get size(): number {
    return this.count;
  }

  get isFull(): boolean {
    return this.overflowed;
  }

  level(node: number): number {
    return this.levels[node] ?? terminalLevel;
  }

  low(node: number): number {
    return this.lows[node] ?? falseNode;
  }

  high(node: number): number {
    return this.highs[node] ?? falseNode;
  }

  /** Returns the unique node with this level and these children. The caller must apply reduction rules. */
  make(level: number, low: number, high: number): number {
    const hash = hashOf(level, low, high);
    const bucket = hash & (this.buckets.length - 1);
    for (let node = this.buckets[bucket] ?? 0; node !== 0; node = this.nexts[node] ?? 0) {
      if (this.lows[node] === low && this.highs[node] === high && this.levels[node] === level) return node;
    }
    if (this.count >= this.maxNodes) {
      this.overflowed = true;
      return falseNode;
    }
    if (this.count === this.levels.length) this.grow();
    const node = this.count;
    this.count += 1;
    this.levels[node] = level;
    this.lows[node] = low;
    this.highs[node] = high;
    const index = hash & (this.buckets.length - 1);
    this.nexts[node] = this.buckets[index] ?? 0;
    this.buckets[index] = node;
    return node;
  }

  /** Returns the non-terminal nodes reachable from `root`, in ascending order. */
  reachableFrom(root: number): Int32Array {
    const isReached = new Uint8Array(root + 1);
    isReached[root] = 1;
    let found = 0;
    for (let node = root; node > trueNode; node--) {
      if (isReached[node] !== 1) continue;
      found += 1;
      isReached[this.low(node)] = 1;
      isReached[this.high(node)] = 1;
    }
    const reached = new Int32Array(found);
    let index = 0;
    for (let node = trueNode + 1; node <= root; node++) if (isReached[node] === 1) reached[index++] = node;
    return reached;
  }

  private grow(): void {
    const size = this.levels.length * 2;
    this.levels = resized(this.levels, size);
    this.lows = resized(this.lows, size);
    this.highs = resized(this.highs, size);
    this.nexts = new Int32Array(size);
    this.buckets = new Int32Array(size);
    for (let node = trueNode + 1; node < this.count; node++) {
      const index = hashOf(this.level(node), this.low(node), this.high(node)) & (size - 1);
      this.nexts[node] = this.buckets[index] ?? 0;
      this.buckets[index] = node;
    }
  }
}

/** Work limit for decision diagram operations, in average steps per node. */
export const stepsPerNode = 32;

/** Caches the results of operations on up to three decision diagram nodes. A collision overwrites the older entry. */
export class ResultCache {
  private keys = new Int32Array(0);
  private results = new Int32Array(0);
  private size = 0;

  constructor() {
    this.resize(1 << 8);
  }

  get(first: number, second: number, third: number): number | null {
    const index = this.slotOf(first, second, third);
    const offset = index * 3;
    if (this.keys[offset] !== first || this.keys[offset + 1] !== second || this.keys[offset + 2] !== third) return null;
    return this.results[index] ?? null;
  }

  set(first: number, second: number, third: number, result: number): void {
    const index = this.slotOf(first, second, third);
    const offset = index * 3;
    this.keys[offset] = first;
    this.keys[offset + 1] = second;
    this.keys[offset + 2] = third;
    this.results[index] = result;
  }

  /** Grows the cache to about one entry per node, up to 2²⁰. Growing clears it. */
  fit(nodes: number): void {
    if (nodes > initialCapacity && this.size < 1 << 12) this.resize(1 << 12);
    if (nodes > this.size && this.size < 1 << 20) this.resize(this.size * 4);
  }

  private resize(size: number): void {
    this.size = size;
    this.keys = new Int32Array(size * 3).fill(-1);
    this.results = new Int32Array(size);
  }

  private slotOf(first: number, second: number, third: number): number {
    return hashOf(first, second, third) & (this.size - 1);
  }
}

function hashOf(first: number, second: number, third: number): number {
  let hash = Math.imul(first, 0x9e3779b1) ^ Math.imul(second, 0x85ebca6b) ^ Math.imul(third, 0xc2b2ae35);
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  return hash ^ (hash >>> 13);
}

function resized(array: Int32Array<ArrayBuffer>, size: number): Int32Array<ArrayBuffer> {
  const larger = new Int32Array(size);
  larger.set(array);
  return larger;
}
