import { ascending, sum } from "#src/core/util/collections.ts";
import { createCaveat, varyingRateCaveat, varyingUsersCaveat } from "./caveats.ts";
import { firstKnown, type RawReading, type RawRun, sumBy } from "./raw-run.ts";

/** The load over time. Times are in milliseconds, in any order. */
export interface Timeline {
  readonly from: number;
  readonly to: number;
  readonly arrivals: readonly number[];
  /** The number of requests at each arrival time. The default is 1. */
  readonly counts?: readonly number[];
  readonly userTimes: readonly number[];
  readonly userCounts: readonly number[];
}

/** A range of bins, without `end`. */
interface Plateau {
  readonly start: number;
  readonly end: number;
  readonly level: number;
}

const maxBins = 300;
/** Loads that differ by less than this fraction are the same load. */
const tolerance = 0.1;

/** Estimates the ratio of variance to mean from neighboring counts, which is 1 for Poisson arrivals. */
function estimateDispersion(values: readonly number[]): number {
  const ratios = values
    .slice(1)
    .map((value, at) => (value - (values[at] ?? 0)) ** 2 / (value + (values[at] ?? 0) || 1));
  // The largest 10% include the steps. Without them, a chi-squared variable has a mean of 0.62.
  const kept = ratios.sort((a, b) => a - b).slice(0, 0.9 * ratios.length);
  return sum(kept) / kept.length / 0.62;
}

/**
 * Splits a series into straight lines by optimal partitioning (B. Jackson et al., IEEE Signal Processing Letters 12,
 * 2005), and returns the flat ones. A ramp becomes one sloped line, and not a series of short plateaus.
 */
function findFlatSegments(values: readonly number[]): readonly Plateau[] {
  // As in the Bayesian information criterion, each parameter has a cost, so noise doesn't justify a split or a slope.
  const penalty = 4 * Math.log(values.length);
  const dispersion = estimateDispersion(values);
  const best = [{ cost: 0, start: 0, level: 0, isFlat: false }];
  for (let end = 1; end <= values.length; end++) {
    let [sum, squares, products] = [0, 0, 0];
    for (let start = end - 1; start >= 0; start--) {
      const [value, count] = [values[start] ?? 0, end - start];
      sum += value;
      squares += value ** 2;
      products += value * (count - 1);
      const level = sum / count;
      const spread = (count ** 3 - count) / 12 || 1;
      const slope = (products - (sum * (count - 1)) / 2) / spread;
      // Evenly paced requests still have rounding and jitter.
      const variance = dispersion * level + 0.25 + (0.02 * level) ** 2;
      const slopeGain = Math.max(0, (slope ** 2 * spread) / variance - penalty);
      const cost = (best[start]?.cost ?? 0) + (squares - sum * level) / variance + penalty - slopeGain;
      if (cost < (best[end]?.cost ?? Number.POSITIVE_INFINITY))
        best[end] = { cost, start, level, isFlat: slopeGain === 0 || Math.abs(slope) * count < tolerance * level };
    }
  }
  const flat: Plateau[] = [];
  for (let end = values.length; end > 0; end = best[end]?.start ?? 0) {
    const { start = 0, level = 0, isFlat = false } = best[end] ?? {};
    if (isFlat) flat.unshift({ start, end, level });
  }
  return flat;
}

/** Joins neighbors that have the same level, such as those around a pause, and drops the short ones. */
function joinSegments(segments: readonly Plateau[], maxChange: number, maxGap: number, minBins: number): Plateau[] {
  const joined: Plateau[] = [];
  for (const segment of segments) {
    const last = joined.at(-1);
    const isSame = last && Math.abs(segment.level - last.level) <= maxChange * last.level;
    if (isSame && segment.start - last.end <= maxGap) joined.splice(-1, 1, { ...last, end: segment.end });
    else joined.push(segment);
  }
  return joined.filter(({ start, end, level }) => end - start >= minBins && level > 0);
}

const meanOf = (step: RawReading): number => firstKnown(step.successLatency?.mean, step.latency?.mean);

/** Unless the rate is set, a steady period completes about as many requests as it sends. */
const isBalanced = ({ requests = 0, rate = 0, seconds = 0, offered }: RawReading): boolean =>
  requests > 0 && (firstKnown(offered) > 0 || Math.abs((rate * seconds) / requests - 1) < 2 * tolerance);

/** Returns true if `other` is faster despite a higher rate, which means that the system changed and not the load. */
const isOutperformed = (step: RawReading, other: RawReading, factor: number): boolean =>
  firstKnown(other.rate) > firstKnown(step.rate) && meanOf(other) * factor < meanOf(step);

/**
 * Returns true if the requests in a fifth of a run differ from the mean by more than 20%, and by more than chance.
 * @param totals the running total of requests at each time, in order
 * @param users can send in lockstep, which moves one request each to another fifth
 */
export function hasRateChange(totals: readonly (readonly [time: number, requests: number])[], users = 0): boolean {
  const [duration = 0, total = 0] = totals.at(-1) ?? [];
  const totalAt = (time: number) => {
    const index = totals.findIndex(([end]) => end >= time);
    const [[start, before], [end, after]] = [totals[index - 1] ?? [0, 0], totals[index] ?? [duration, total]];
    return before + ((after - before) * (time - start)) / (end - start || 1);
  };
  const mean = total / 5;
  const counts = [0, 1, 2, 3, 4].map((at) => totalAt((duration * (at + 1)) / 5) - totalAt((duration * at) / 5));
  return counts.some((count) => Math.abs(count - mean) > Math.max(0.2 * mean, 4 * Math.sqrt(mean), users));
}

/**
 * Finds the periods of steady load: by the number of users if it has steps, or else by the request rate.
 * @param measure returns the reading of a period
 */
export function findSteps(
  { from, to, arrivals, counts, userTimes, userCounts }: Timeline,
  measure: (from: number, to: number) => RawReading,
): Required<Pick<RawRun, "steps" | "caveats">> {
  const total = counts ? sum(counts) : arrivals.length;
  // Bins are whole seconds, as many timestamps are, and have at least 5 requests on average.
  const width = 1000 * Math.ceil((to - from) / 1000 / Math.min(maxBins, total / 5));
  const bins = Math.floor((to - from) / width);
  if (!(width > 0 && bins >= 6)) return { steps: [], caveats: [] };
  const binOf = (time: number) => Math.floor((time - from) / width);
  const rates = new Float64Array(bins);
  const users = new Float64Array(bins).fill(Number.NaN);
  arrivals.forEach((time, index) => {
    rates[binOf(time)] = (rates[binOf(time)] ?? 0) + (counts?.[index] ?? 1);
  });
  userTimes.forEach((time, index) => {
    users[binOf(time)] = Math.max(users[binOf(time)] || 0, userCounts[index] ?? 0);
  });
  // This finds a ramp in a run that's too short for steps, or whose number of users is constant.
  const checkTrend = () => {
    let sent = 0;
    // The first and last bins with requests can be partial.
    const totals = [...rates.slice(1, rates.findLastIndex(Boolean))].map((count, at) => {
      sent += count;
      return [at + 1, sent] as const;
    });
    const levels = [...users].filter(Boolean);
    const peak = Math.max(0, ...levels);
    const isRising = levels.every((level, at) => level >= (levels[at - 1] ?? 0));
    const isRamped = isRising && sumBy(levels, (level) => level + 1) < 0.8 * peak * levels.length;
    const byUsers = { steps: [], caveats: isRamped ? [varyingUsersCaveat] : [] };
    if (!hasRateChange(totals, peak)) return byUsers;
    // With constant users, a change in latency also changes the rate.
    const fifths = [0, 1, 2, 3, 4].map((at) =>
      measure(from + (at * (to - from)) / 5, from + ((at + 1) * (to - from)) / 5),
    );
    const [low = {}, , , , high = {}] = fifths.sort(ascending((item) => firstKnown(item.rate)));
    const isSlowdown = isOutperformed(low, high, Math.sqrt(firstKnown(high.rate) / firstKnown(low.rate)));
    return isSlowdown ? byUsers : { steps: [], caveats: [varyingRateCaveat] };
  };
  if (bins < 15) return checkTrend();
  const minBins = Math.max(5, 10_000 / width, 0.03 * bins);
  const coverageOf = (plateaus: readonly Plateau[]) => sumBy(plateaus, ({ start, end }) => end - start) / bins;
  const userBins = [...users].flatMap((level, start) => (level >= 0 ? { start, end: start + 1, level } : []));
  const byUsers = joinSegments(userBins, 0, bins, minBins);
  const flat = findFlatSegments([...rates]).filter(({ start, end }) => end - start > 3);
  const byRate = joinSegments(flat, tolerance, minBins, minBins);
  // The start of a step is still settling, and its last bin can include the next change.
  const measureAll = (plateaus: readonly Plateau[]) =>
    plateaus.map(({ start, end }) => {
      const [first, last] = [start + Math.ceil(0.1 * (end - start)), end - 1];
      const peak = Math.max(...users.slice(first, last).filter((count) => count > 0));
      return { ...measure(from + first * width, from + last * width), users: peak };
    });
  const rateSteps = measureAll(byRate);
  // With a constant number of users, a timer can still step the rate.
  const isPaced = byRate.length > 1 && !rateSteps.some((a) => rateSteps.some((b) => isOutperformed(a, b, 1.1)));
  const usesUsers = coverageOf(byUsers) >= 0.3 && (byUsers.length > Math.max(1, byRate.length - 1) || !isPaced);
  const plateaus = usesUsers ? byUsers : byRate;
  if (plateaus.length === 1 && coverageOf(plateaus) >= 0.9) return checkTrend();
  const steps = (usesUsers ? measureAll(byUsers) : rateSteps).filter(
    (step, index, all) => isBalanced(step) && !all.slice(index).some((later) => isOutperformed(step, later, 2)),
  );
  const message =
    steps.length > 0
      ? "The load changed during the test, so only its steady periods describe a single load."
      : "The load was never steady, so the totals mix many loads.";
  return { steps, caveats: [createCaveat("varying-load", message, "rate", "capacity")] };
}
