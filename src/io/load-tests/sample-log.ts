import { ascending, maxOf, sum, sumBy } from "#src/core/util/collections.ts";
import { formatCount } from "#src/core/util/format.ts";
import { ReadError } from "../import/read-error.ts";
import { createCaveat, roundedStampsCaveat } from "./caveats.ts";
import { cleanLabel } from "./clean-label.ts";
import { findSteps } from "./find-steps.ts";
import { type RawLatency, type RawReading, type RawRun, readLatency } from "./raw-run.ts";

const maxSamples = 2_000_000;
/** URLs that contain IDs would otherwise make an endpoint of each request. */
const maxLabels = 1000;

/** Uses the nearest rank. A percentile needs at least one sample above it, and the median needs five samples. */
function summarizeLatency(durations: readonly number[]): RawLatency {
  const sorted = Float64Array.from(durations).sort();
  const count = sorted.length;
  const at = (percent: number) =>
    percent % 100 > 0 && (count < 5 || count * (100 - percent) < 100)
      ? Number.NaN
      : (sorted[Math.max(0, Math.ceil((count * percent) / 100) - 1)] ?? Number.NaN);
  const mean = sum(sorted) / count;
  return readLatency("mean 0 50 90 95 99 100", (name) => (name === "mean" ? mean : at(Number(name))));
}

interface LogOptions {
  readonly isOpenLoop?: boolean;
  /** True if a timestamp is the time of the response, not of the request. */
  readonly stampsEnd?: boolean;
  /** True if the tool logs the number of users every second while it runs. */
  readonly hasHeartbeat?: boolean;
}

/** Collects one run's requests, in a few numbers each, and summarizes them. */
export class SampleLog {
  readonly #options: LogOptions;
  readonly #starts: number[] = [];
  readonly #durations: number[] = [];
  readonly #failed: boolean[] = [];
  readonly #userTimes: number[] = [];
  readonly #userCounts: number[] = [];
  readonly #byName = new Map<string, number[]>();
  readonly #names = new Map<string, string>();
  #unreadable = 0;
  /** Unreadable rows that may have failed. */
  #lostResults = 0;
  #isCutOff = false;
  #hasExactStamps = false;

  constructor(options: LogOptions = {}) {
    this.#options = options;
  }

  get size(): number {
    return this.#starts.length;
  }

  /** Times are in milliseconds. `stamp` is NaN, and `hasFailed` is null, if it's unreadable. */
  add(stamp: number, duration: number, hasFailed: boolean | null, label = ""): void {
    this.#isCutOff = hasFailed === null;
    if (hasFailed === null || !(duration >= 0 && duration < 1e10)) {
      this.#unreadable += 1;
      if (hasFailed !== false) this.#lostResults += 1;
      return;
    }
    if (this.size === maxSamples)
      throw new ReadError("The file has over 2 million requests. Use the tool's summary, or a shorter run.");
    // A spreadsheet keeps six digits of a timestamp.
    this.#hasExactStamps ||= stamp < 1e11 || Math.round(stamp) % 1e6 > 0;
    let name = this.#names.get(label);
    if (name === undefined) {
      name = cleanLabel(label);
      if (this.#names.size < maxLabels) this.#names.set(label, name);
      if (name !== "" && this.#byName.size < maxLabels && !this.#byName.has(name)) this.#byName.set(name, []);
    }
    this.#byName.get(name)?.push(this.size);
    this.#starts.push(this.#options.stampsEnd ? stamp - duration : stamp);
    this.#durations.push(duration);
    this.#failed.push(hasFailed);
  }

  addUsers(time: number, count: number): void {
    if (!(count >= 0) || this.#userTimes.length === maxSamples) return;
    this.#userTimes.push(time);
    this.#userCounts.push(count);
  }

  summarize(): RawRun {
    const all = [...this.#starts.keys()];
    const timed = all.filter((index) => this.#startOf(index) >= 0).sort(ascending((item) => this.#startOf(item)));
    const hasTimes = this.#hasExactStamps && timed.length >= 0.99 * all.length;
    const periods = hasTimes ? this.#splitAtGaps(timed) : [];
    const found = periods.map((period) => this.#findSteps(period, periods.length > 1));
    const [only] = found.length === 1 ? found : [];
    const caveats = [...(only?.caveats ?? [])];
    if (periods.length > 1) {
      const message = `The file joins ${periods.length} runs with idle time between them, so it has no overall request rate.`;
      caveats.push(createCaveat("joined-runs", message, "rate", "capacity"));
    } else if (!this.#hasExactStamps && timed.length > 0) caveats.push(roundedStampsCaveat);
    if (this.#unreadable > 0) {
      const message = `Rows without a readable latency or result were skipped (${formatCount(this.#unreadable)}).`;
      caveats.push(createCaveat("skipped-rows", message));
    }
    const seconds = only?.seconds ?? Number.NaN;
    const sendingMs = this.#startOf(timed.at(-1)) - this.#startOf(timed[0]);
    return {
      ...this.#measure(all),
      seconds,
      ...(this.#options.isOpenLoop && only && { offered: (1000 * all.length) / sendingMs }),
      users: maxOf(this.#userCounts, (count) => count, 0),
      endpoints: [...this.#byName].map(([name, indexes]) => ({ ...this.#measure(indexes), name, seconds })),
      steps: found.flatMap(({ steps }) => steps),
      caveats,
    };
  }

  #startOf(index = -1): number {
    return this.#starts[index] ?? Number.NaN;
  }

  #endOf(index: number): number {
    return this.#startOf(index) + (this.#durations[index] ?? 0);
  }

  #measure(indexes: readonly number[]): RawReading {
    const latencyOf = (some: readonly number[]) => summarizeLatency(some.map((index) => this.#durations[index] ?? 0));
    const successes = indexes.filter((index) => !this.#failed[index]);
    const failures = indexes.length - successes.length;
    const latency = latencyOf(indexes);
    return {
      requests: indexes.length,
      failures,
      // An interrupted test cuts off its last row, whatever the result. Other damage is likelier in failed rows.
      ...(this.#lostResults > Number(this.#isCutOff) && { errorRate: null }),
      latency,
      ...(failures > 0 && { successLatency: latencyOf(successes) }),
    };
  }

  /** Think time also leaves gaps, but they're short, frequent, or not much longer than the usual one. */
  #splitAtGaps(sorted: readonly number[]): readonly (readonly number[])[] {
    const beats = this.#options.hasHeartbeat ? this.#userTimes : [];
    const usualGap = (this.#startOf(sorted.at(-1)) - this.#startOf(sorted[0])) / sorted.length;
    const minGap = beats.length > 0 ? 20_000 : Math.max(60_000, 20 * usualGap);
    const gaps: { readonly at: number; readonly idleFrom: number }[] = [];
    let idleFrom = Number.NaN;
    sorted.forEach((index, at) => {
      if (this.#startOf(index) - idleFrom > minGap) gaps.push({ at, idleFrom });
      idleFrom = Math.max(idleFrom || 0, this.#endOf(index));
    });
    const cuts = (gaps.length > 20 ? [] : gaps)
      .filter(({ idleFrom }) => !beats.some((time) => Math.abs(time - idleFrom - minGap / 2) < minGap / 4))
      .map(({ at }) => at);
    return [0, ...cuts].map((start, index) => sorted.slice(start, cuts[index]));
  }

  /** @param isJoined makes a step of a run that's steady throughout */
  #findSteps(period: readonly number[], isJoined: boolean) {
    const from = this.#startOf(period[0]);
    const to = maxOf(period, (index) => this.#endOf(index), from);
    const arrivals = period.map((index) => this.#startOf(index));
    const measure = (start: number, end: number): RawReading => {
      const isInside = (time: number) => time >= start && time < end;
      const sent = period.filter((index) => isInside(this.#startOf(index)));
      const completed = sumBy(period, (index) => Number(isInside(this.#endOf(index))));
      const seconds = (end - start) / 1000;
      const offered = this.#options.isOpenLoop ? sent.length / seconds : Number.NaN;
      return { ...this.#measure(sent), seconds, rate: completed / seconds, offered };
    };
    const timeline = { from, to, arrivals, userTimes: this.#userTimes, userCounts: this.#userCounts };
    const { steps, caveats } = findSteps(timeline, measure);
    const users = this.#userCounts.reduce((peak, count, index) => {
      const time = this.#userTimes[index] ?? Number.NaN;
      return time >= from && time <= to ? Math.max(peak, count) : peak;
    }, 0);
    const isOneStep = isJoined && caveats.length === 0 && period.length >= 20 && to - from >= 5000;
    return { seconds: (to - from) / 1000, steps: isOneStep ? [{ ...measure(from, to + 1), users }] : steps, caveats };
  }
}

export const maxRuns = 500;
export const tooManyRunsMessage = "The file has over 500 runs. Split it into smaller files.";

/** Returns the item for a run of a file, and creates it if the run is new. */
export function itemForRun<Item>(items: Item[], run: number, create: () => Item): Item {
  if (run >= maxRuns) throw new ReadError(tooManyRunsMessage);
  items[run] ??= create();
  return items[run];
}
