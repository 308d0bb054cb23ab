import { arrivalCountDistribution } from "./arrival-count-distribution.ts";

/** A single server that processes up to `size` items per batch. Times are in ms. */
export interface BulkService {
  readonly size: number;
  readonly lingerMs: number;
  readonly fixedMs: number;
  readonly itemMs: number;
  /** Coefficient of variation of the batch service time. */
  readonly variability: number;
  readonly arrivalsPerMs: number;
}

interface BulkServiceMeans {
  readonly meanWaitMs: number;
  readonly meanBatchSize: number;
  /** Mean service time of the batch that contains a given item. */
  readonly itemBatchMs: number;
  /** Probability that at least one full batch is waiting when the server becomes idle. */
  readonly fullBatchWaits: number;
}

/** To bound the state space, a batch of more items than this is modeled as this many equal units. */
const MAX_UNITS = 16;
/**
 * Backlogs beyond this many extra batches share one state, because they all drain to the same distribution of leftover
 * items.
 */
const MAX_EXTRA_BATCHES = 3;
/** Minimum range of the arrival count modeled per batch, in units (see `MAX_UNITS`). */
const MIN_ARRIVAL_RANGE = 64;
/**
 * To save states, queue lengths below one batch are rounded to values that grow by this ratio. The smallest stay exact.
 */
const LEVEL_RATIO = 1.2;
const TOLERANCE = 1e-12;
const MAX_ITERATIONS = 400;

/**
 * Solves one server that takes up to B items per batch (M/G^[1,B]/1), with size-dependent batch times. Uses the Markov
 * chain of the queue length at batch completions (Bailey 1954; Chaudhry and Templeton 1983, section 3.3).
 *
 * With B or more items queued, the chain is a random walk that adds one batch time's arrivals and subtracts B.
 * Iteration finds its first state below B (Wiener–Hopf factorization). The states below B are solved as a separate
 * chain. Balancing the first two moments gives the mean queue length, and Little's law gives the delay.
 *
 * Exact for batch sizes up to 16 without a linger. Items left over from a batch linger for the time that remains for
 * the oldest one, on average.
 * @returns null if the queue is unstable
 */
export function solveBulkServiceChain(service: BulkService): BulkServiceMeans | null {
  const key = Object.values(service).join("|");
  const cached = solutionCache.get(key);
  if (cached !== undefined) return cached;
  const result = solveChain(service);
  if (solutionCache.size >= MAX_CACHE_SIZE) solutionCache.clear();
  solutionCache.set(key, result);
  return result;
}

/** Results are cached because fixed-point iterations solve the same queue repeatedly. */
const solutionCache = new Map<string, BulkServiceMeans | null>();
const MAX_CACHE_SIZE = 200;

function solveChain(service: BulkService): BulkServiceMeans | null {
  const { size, fixedMs, itemMs, variability, arrivalsPerMs, lingerMs } = service;
  const units = Math.min(size, MAX_UNITS);
  const itemsPerUnit = size / units;
  const timeOf = (items: number): number => fixedMs + items * itemMs;
  const drift = size - arrivalsPerMs * timeOf(size);
  if (drift <= 0) return null;
  const arrivalRange = Math.max(units * (MAX_EXTRA_BATCHES + 1), MIN_ARRIVAL_RANGE);
  const arrivals = (items: number): Float64Array =>
    arrivalCountDistribution(arrivalsPerMs * timeOf(items), variability, Math.ceil(arrivalRange * itemsPerUnit));
  const landing = firstPassageBelow(quantize(arrivals(size), itemsPerUnit, arrivalRange), units);
  const scv = variability * variability;
  const levels = levelsBelow(size);
  const gridPositionOf = createGridLookup(levels, size);
  const endsAbove = landing.map((ends) => {
    const row = new Float64Array(levels.length + 1);
    for (const [end, probability] of ends.entries()) addAt(row, gridPositionOf(end * itemsPerUnit), probability);
    return row;
  });
  const starts = levels.map((leftover) => collectBatch(service, leftover, lingerMs));
  /**
   * Returns the distribution of leftover items the next time that less than a batch is queued, after serving `items`.
   */
  const transitionsAfter = (items: number): Float64Array => {
    const row = new Float64Array(levels.length + 1);
    const counts = arrivals(items);
    for (let count = 0; count < counts.length; count++) {
      const weight = counts[count] ?? 0;
      if (weight === 0) continue;
      if (count < size) addAt(row, gridPositionOf(count), weight);
      else addRow(row, endsAbove[Math.min(endsAbove.length - 1, Math.round((count - size) / itemsPerUnit))], weight);
    }
    // Queue lengths that were rounded up to a full batch count as a backlog of that size.
    const full = row[levels.length] ?? 0;
    row[levels.length] = 0;
    addRow(row, endsAbove[0], full);
    return row;
  };
  const transitionCache = new Map<number, Float64Array>();
  const matrix = starts.map(({ taken }) => {
    const row = new Float64Array(levels.length);
    for (const { items, probability } of taken) {
      const ends = transitionCache.getOrInsertComputed(items, () => transitionsAfter(items));
      addRow(row, ends, probability);
    }
    return row;
  });
  const below = stationaryDistribution(matrix);

  let belowMass = 0;
  let firstBalance = 0;
  let secondBalance = 0;
  let lengthMs = 0;
  let area = 0;
  let itemTime = 0;
  let items = 0;
  below.forEach((weight, leftover) => {
    const start = starts[leftover];
    if (start === undefined) return;
    const present = levels[leftover] ?? 0;
    belowMass += weight;
    lengthMs += weight * (start.collectMs + (leftover === 0 ? 1 / arrivalsPerMs : 0));
    area += weight * start.collectArea;
    for (const { items: taken, probability } of start.taken) {
      const ms = timeOf(taken);
      const second = ms * ms * (1 + scv);
      const mean = arrivalsPerMs * ms;
      firstBalance += weight * probability * (mean - present);
      secondBalance += weight * probability * (mean + arrivalsPerMs * arrivalsPerMs * second - present * present);
      lengthMs += weight * probability * ms;
      area += (weight * probability * arrivalsPerMs * second) / 2;
      itemTime += weight * probability * taken * ms;
      items += weight * probability * taken;
    }
  });
  const fullMs = timeOf(size);
  const fullSecond = fullMs * fullMs * (1 + scv);
  const full = Math.max(0, firstBalance / drift);
  const stepSecond =
    arrivalsPerMs * fullMs + arrivalsPerMs * arrivalsPerMs * (fullSecond - fullMs * fullMs) + drift * drift;
  const fullWaiting = Math.max(full * size, (secondBalance + full * stepSecond) / (2 * drift));
  lengthMs += full * fullMs;
  area += (fullWaiting - full * size) * fullMs + (full * arrivalsPerMs * fullSecond) / 2;
  itemTime += full * size * fullMs;
  items += full * size;
  return {
    meanWaitMs: area / (arrivalsPerMs * lengthMs),
    meanBatchSize: (arrivalsPerMs * lengthMs) / (belowMass + full),
    itemBatchMs: itemTime / items,
    fullBatchWaits: full / (belowMass + full),
  };
}

/** Returns a grid of queue lengths from 0 to below `size`: every integer for small sizes, and geometric otherwise. */
function levelsBelow(size: number): readonly number[] {
  const ratio = size <= MAX_UNITS ? 1 : LEVEL_RATIO;
  const levels: number[] = [];
  for (let level = 0; level < size; level = Math.max(level + 1, Math.ceil(level * ratio))) levels.push(level);
  return levels;
}

interface GridPosition {
  readonly level: number;
  /**
   * A queue length between two modeled lengths counts as the longer one with this probability, which preserves the
   * mean.
   */
  readonly next: number;
}

/** Returns a function that locates a queue length between the modeled lengths: `levels`, then `size`. */
function createGridLookup(levels: readonly number[], size: number): (items: number) => GridPosition {
  const bounds = [...levels, size];
  const positions: GridPosition[] = [];
  let level = 0;
  for (let items = 0; items < size; items++) {
    while ((bounds[level + 1] ?? size) <= items) level += 1;
    const from = bounds[level] ?? 0;
    positions.push({ level, next: (items - from) / ((bounds[level + 1] ?? size) - from) });
  }
  return (items) => positions[Math.min(size - 1, Math.round(items))] ?? { level: 0, next: 0 };
}

function addAt(row: Float64Array, { level, next }: GridPosition, probability: number): void {
  row[level] = (row[level] ?? 0) + probability * (1 - next);
  if (next > 0) row[level + 1] = (row[level + 1] ?? 0) + probability * next;
}

function addRow(row: Float64Array, other: Float64Array | undefined, probability: number): void {
  for (let level = 0; level < row.length; level++) row[level] = (row[level] ?? 0) + probability * (other?.[level] ?? 0);
}

/**
 * Rounds a distribution of arrival counts to multiples of `itemsPerUnit`. The last element includes all larger counts.
 */
function quantize(counts: Float64Array, itemsPerUnit: number, arrivalRange: number): Float64Array {
  const units = new Float64Array(arrivalRange + 1);
  for (let count = 0; count < counts.length; count++) {
    const unit = Math.min(arrivalRange, Math.round(count / itemsPerUnit));
    units[unit] = (units[unit] ?? 0) + (counts[count] ?? 0);
  }
  return units;
}

/**
 * For each amount by which the queue exceeds one full batch, returns the distribution of its length when it first drops
 * below a batch. Lengths are in units (see `MAX_UNITS`). Each step of the random walk adds the arrivals and subtracts
 * `units`.
 */
function firstPassageBelow(step: Float64Array, units: number): readonly Float64Array[] {
  const heights = step.length - units;
  // Element d − 1 is the probability that the queue's first drop below its starting length is by d units.
  let first = new Float64Array(units).fill(1 / units);
  let landing: readonly Float64Array[] = [];
  for (let round = 0; round < MAX_ITERATIONS; round++) {
    landing = convolveDescents(first, heights, units);
    const next = new Float64Array(units);
    for (let arrived = 0; arrived < step.length; arrived++) {
      const probability = step[arrived] ?? 0;
      if (probability === 0) continue;
      const height = arrived - units;
      if (height < 0) next[-height - 1] = (next[-height - 1] ?? 0) + probability;
      else {
        const ends = landing[Math.min(height, heights - 1)];
        for (let depth = 0; depth < units; depth++)
          next[depth] = (next[depth] ?? 0) + probability * (ends?.[depth] ?? 0);
      }
    }
    const total = next.reduce((sum, value) => sum + value, 0);
    let maxChange = 0;
    for (let depth = 0; depth < units; depth++) {
      next[depth] = (next[depth] ?? 0) / total;
      maxChange = Math.max(maxChange, Math.abs((next[depth] ?? 0) - (first[depth] ?? 0)));
    }
    first = next;
    if (maxChange < TOLERANCE) break;
  }
  return convolveDescents(first, heights, units).map((ends) => ends.slice().reverse());
}

/**
 * Drains each backlog until less than one batch is left. `first` is the distribution of each drop to a new low
 * (descending ladder height).
 */
function convolveDescents(first: Float64Array, heights: number, units: number): readonly Float64Array[] {
  const landing: Float64Array[] = [];
  for (let height = 0; height < heights; height++) {
    const ends = new Float64Array(units);
    for (let depth = 1; depth <= units; depth++) {
      const probability = first[depth - 1] ?? 0;
      if (depth > height) ends[depth - height - 1] = (ends[depth - height - 1] ?? 0) + probability;
      else {
        const from = landing[height - depth];
        for (let end = 0; end < units; end++) ends[end] = (ends[end] ?? 0) + probability * (from?.[end] ?? 0);
      }
    }
    landing.push(ends);
  }
  return landing;
}

interface BatchStart {
  readonly taken: readonly { readonly items: number; readonly probability: number }[];
  /** Time from the first item at an idle server until the batch starts. */
  readonly collectMs: number;
  /** Total time that items spend queued during `collectMs`. */
  readonly collectArea: number;
}

const MAX_SIZE_BUCKETS = 16;

/** Returns the next batch's size distribution if the server becomes idle with `leftover` items, fewer than a batch. */
function collectBatch(service: BulkService, leftover: number, lingerMs: number): BatchStart {
  const { size, arrivalsPerMs, fixedMs, itemMs } = service;
  const present = Math.max(1, leftover);
  // The oldest of n items that arrived during a batch has waited for n/(n + 1) of the batch time.
  const age = leftover === 0 ? 0 : (fixedMs + size * itemMs) * (leftover / (leftover + 1));
  const remainingLingerMs = Math.max(0, lingerMs - age);
  if (remainingLingerMs === 0) return { taken: [{ items: present, probability: 1 }], collectMs: 0, collectArea: 0 };
  const freeSlots = size - present;
  const arrivalCounts = arrivalCountDistribution(arrivalsPerMs * remainingLingerMs, 0, freeSlots);
  const group = Math.max(1, Math.ceil((freeSlots + 1) / MAX_SIZE_BUCKETS));
  const groups: { sum: number; probability: number }[] = [];
  let tailProbability = 1;
  let time = 0;
  let totalWait = 0;
  for (let count = 0; count <= freeSlots; count++) {
    const probability = arrivalCounts[count] ?? 0;
    const bucketIndex = Math.floor(count / group);
    const bucket = groups[bucketIndex] ?? { sum: 0, probability: 0 };
    bucket.sum += (present + count) * probability;
    bucket.probability += probability;
    groups[bucketIndex] = bucket;
    tailProbability = Math.max(0, tailProbability - probability);
    if (count === freeSlots) continue;
    time += tailProbability;
    totalWait += (present + count) * tailProbability;
  }
  return {
    taken: groups.flatMap(({ sum, probability }) =>
      probability > 0 ? [{ items: Math.max(1, sum / probability), probability }] : [],
    ),
    collectMs: time / arrivalsPerMs,
    collectArea: totalWait / arrivalsPerMs,
  };
}

/**
 * Long-run state probabilities of a Markov chain, by subtraction-free GTH elimination (Grassmann, Taksar, and Heyman
 * 1985).
 */
function stationaryDistribution(matrix: readonly Float64Array[]): Float64Array {
  const count = matrix.length;
  for (let state = count - 1; state > 0; state--) {
    const row = matrix[state];
    let leaving = 0;
    for (let to = 0; to < state; to++) leaving += row?.[to] ?? 0;
    for (let from = 0; from < state; from++) {
      const other = matrix[from];
      if (other === undefined || row === undefined) continue;
      other[state] = (other[state] ?? 0) / leaving;
      for (let to = 0; to < state; to++) other[to] = (other[to] ?? 0) + (other[state] ?? 0) * (row[to] ?? 0);
    }
  }
  const weights = new Float64Array(count);
  weights[0] = 1;
  let total = 1;
  for (let state = 1; state < count; state++) {
    let sum = 0;
    for (let from = 0; from < state; from++) sum += (weights[from] ?? 0) * (matrix[from]?.[state] ?? 0);
    weights[state] = sum;
    total += sum;
  }
  return weights.map((weight) => weight / total);
}
