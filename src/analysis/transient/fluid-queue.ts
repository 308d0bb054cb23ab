import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import { maxOf, sum, sumBy } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { Damped } from "./damped.ts";

export interface QueueSettings {
  /** Identifies the queue in every stage. */
  readonly key: string;
  readonly node: string;
  readonly broker?: string;
  /** Instances with equal load: their fractions of the traffic and of the capacity. */
  readonly groups: readonly { readonly traffic: number; readonly capacity: number }[];
  readonly maxLength: number;
  readonly maxWaitSeconds: number;
  /** The mean time after which a queued request leaves. */
  readonly patienceSeconds?: number;
  /** Messages or requests per entry. 0 for a rate limit's burst allowance, which delays nothing. */
  readonly entrySize: number;
}

/** Capacity that arrives while a request waits: the seconds until then, and the amount as a multiple of the current one. */
export type Growth = readonly { readonly seconds: number; readonly added: number }[];

/** Returns the time to serve a backlog that takes `seconds` at the current capacity. `growth` is in time order. */
function waitWith(growth: Growth, seconds: number): number {
  let [wait, work, speed] = [seconds, seconds, 1];
  for (const step of growth) {
    work += step.added * step.seconds;
    speed += step.added;
    wait = Math.min(wait, work / speed);
  }
  return wait;
}

/** A backlog that changes at the arrival rate minus the capacity (Newell 1982, ch. 2). Rates are per second. */
export class FluidQueue {
  readonly settings: QueueSettings;
  readonly arrivals = new Damped();
  served = 0;
  rejected = 0;
  capacity = 0;
  /** The added arrival rate that would saturate the busiest group. */
  spare = 0;
  /** The busiest group's arrivals divided by its capacity. It's at least 1 while that group has a backlog. */
  load = 0;
  /** The part of `served` that comes from a backlog. */
  servedLate = 0;
  /** The fraction of its instances that are running. */
  #scale = 1;
  growth: Growth = [];
  /** Requests that count as rejected, but stay queued until their deadline. They delay no others. */
  expiring = 0;
  /** New messages that wait while the consumer repeats failed ones. `length` already covers their work. */
  displaced = 0;
  /** The first two moments of a new arrival's queueing delay. */
  waitMs = 0;
  waitMs2 = 0;
  /** Each group's backlog at the start of the time step. */
  #start: readonly number[] = [];
  #end: readonly Damped[] = [];
  #groups: QueueSettings["groups"] = [];
  #isThrottled = false;

  constructor(settings: QueueSettings) {
    this.settings = settings;
    this.#setGroups(settings.groups, []);
  }

  #setGroups(groups: QueueSettings["groups"], lengths: readonly number[]): void {
    this.#groups = groups;
    this.#start = groups.map((_, index) => lengths[index] ?? 0);
    this.#end = this.#start.map((length) => new Damped(length, 10));
  }

  /**
   * Sets the running fraction of instances that each have their own queue.
   * @param ignoresLoad true if the old instances keep their backlog and their share of the traffic
   */
  scaleTo(scale: number, ignoresLoad: boolean): void {
    const { groups } = this.settings;
    const old = this.#scale / scale;
    this.#scale = scale;
    if (this.length === 0 && this.#groups !== groups) this.#setGroups(groups, []);
    if (this.length === 0 || old >= 1 || !ignoresLoad) return;
    const times = (some: typeof groups, factor: number): typeof groups =>
      some.map(({ traffic, capacity }) => ({ traffic: traffic * factor, capacity: capacity * factor }));
    this.#setGroups([...times(this.#groups, old), ...times(groups, 1 - old)], this.#start);
  }

  get length(): number {
    return sum(this.#start);
  }

  /** Takes over the backlog of the same queue in the previous stage. */
  continueFrom(earlier: FluidQueue): void {
    const { groups } = this.settings;
    this.#scale = earlier.#scale;
    if (earlier.settings.groups.length !== groups.length)
      this.#setGroups(
        groups,
        groups.map(({ traffic }) => traffic * earlier.length),
      );
    else this.#setGroups(earlier.#groups.length > groups.length ? earlier.#groups : groups, earlier.#start);
  }

  /** Removes the entries beyond `length`, and returns their count. */
  trimTo(length: number): number {
    const before = this.length;
    if (before <= length) return 0;
    this.#start = this.#start.map((each) => (each * length) / before);
    return before - length;
  }

  restart(): void {
    this.arrivals.restart();
    for (const end of this.#end) end.restart();
  }

  /**
   * Iterates once on the rates for the next `seconds`. Returns the relative error before it.
   * @param backpressure how much the arrival rate falls for each queued request, because callers block
   */
  update(arriving: number, capacity: number, seconds: number, backpressure = 0): number {
    const groups = this.#groups;
    const { maxLength, maxWaitSeconds, patienceSeconds = Number.POSITIVE_INFINITY } = this.settings;
    const change = this.arrivals.moveTo(arriving);
    this.#isThrottled = backpressure > 0;
    if (this.#isThrottled) this.arrivals.value = arriving;
    const maxWork =
      maxWaitSeconds + sumBy(this.growth, (step) => step.added * Math.max(0, maxWaitSeconds - step.seconds));
    let error = 0;
    this.capacity = capacity;
    this.spare = capacity / maxOf(groups, (group) => group.traffic / group.capacity, 1) - arriving;
    this.served = this.rejected = this.waitMs = this.waitMs2 = 0;
    this.load = this.servedLate = 0;
    for (let index = 0; index < groups.length; index++) {
      const [group, end, start = 0] = [groups[index], this.#end[index], this.#start[index]];
      if (group === undefined || end === undefined) continue;
      const available = this.arrivals.value * group.traffic + start / seconds;
      const rate = Math.max(capacity * group.capacity, minRate);
      const served = Math.min(rate, available);
      const limit = Math.max(start, Math.min(maxLength * this.#scale * group.capacity, maxWork * rate));
      const unlimited = ((available - rate) * seconds) / (1 + seconds / patienceSeconds);
      const rateError = Math.abs(unlimited - end.value) / (rate * seconds);
      const gap = Math.abs(clamp(unlimited, 0, limit) - end.value) / (1 + end.value);
      // With backpressure, this is a Newton step.
      const next = end.value + (unlimited - end.value) / (1 + backpressure * group.traffic * seconds);
      end.moveTo(clamp(backpressure > 0 ? next : unlimited, 0, limit));
      if (this.settings.entrySize === 0) end.value = clamp(unlimited, 0, limit);
      if (gap > 0) error = Math.max(error, Math.min(gap, rateError || gap));
      if (start > 0 || Math.max(available, arriving * group.traffic) > rate) error = Math.max(error, change);
      const isFull = unlimited > limit && end.value >= 0.99 * limit;
      const waitMs = 1000 * waitWith(this.growth, end.value / rate);
      const hasBacklog = Math.max(start, end.value) > minRate && this.settings.entrySize > 0;
      const load = Math.max(
        (arriving * group.traffic) / rate,
        hasBacklog ? served / rate : 0,
        Number(hasBacklog && this.#isThrottled),
      );
      this.load = Math.max(this.load, load);
      // Blocked callers hold this queue at a steady length. The backlog is theirs.
      const isSteady = Math.abs(end.value - start) < maxHeldDrift * Math.min(start, rate * seconds);
      const isHeld = this.#isThrottled && isSteady && !isFull;
      if (!isHeld && (hasBacklog || saturates(load))) this.servedLate += served;
      this.served += served;
      this.rejected += isFull ? available - served - limit / seconds : end.value / patienceSeconds;
      this.waitMs += group.traffic * waitMs;
      this.waitMs2 += group.traffic * waitMs ** 2;
    }
    return error;
  }

  /** Returns a rate as a multiple of the arrival rate. The served rate's exceeds 1 while the backlog drains. */
  perArrival(rate: number, ifIdle: number): number {
    return this.arrivals.value > minRate ? rate / this.arrivals.value : ifIdle;
  }

  /** Ends the time step. Returns the seconds until a group is empty at these rates, or 0 if one just emptied. */
  commit(seconds: number): number {
    const { maxWaitSeconds } = this.settings;
    const isAtDeadline = this.waitMs2 > 990 * maxWaitSeconds * this.waitMs;
    this.expiring = isAtDeadline
      ? Math.min(this.expiring + this.rejected * seconds, this.rejected * maxWaitSeconds)
      : 0;
    let untilEmpty = Number.POSITIVE_INFINITY;
    this.#start = this.#end.map(({ value }, index) => {
      const [start, end] = [this.#start[index] ?? 0, value < minRate ? 0 : value];
      if (end < start && !this.#isThrottled) untilEmpty = Math.min(untilEmpty, (end * seconds) / (start - end));
      return end;
    });
    return untilEmpty;
  }
}

/** A queue is steady if a step changes it by less than this fraction of both its length and the requests served. */
const maxHeldDrift = 0.01;

/** Smaller rates and lengths are rounding errors. */
const minRate = 1e-6;
